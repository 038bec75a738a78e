# Makes the archives of a release: goreleaser release --clean --config packaging/goreleaser.yaml
version: 2
project_name: dlock
before:
  hooks:
    - env SOURCE_DATE_EPOCH={{ .CommitTimestamp }} go run ./cmd/dlock-man -o packaging/man
builds:
  - main: ./cmd/dlock
    binary: dlock
    env: [CGO_ENABLED=0]
    flags: [-trimpath, -buildvcs=true] # `dlock version` has the tag from Git, whatever GOFLAGS says
    ldflags: ["-s -w"]
    mod_timestamp: "{{ .CommitTimestamp }}"
    goos: [linux, darwin, windows]
    goarch: [amd64, arm64]
archives:
  - formats: [tar.gz]
    format_overrides:
      - goos: windows
        formats: [zip]
    files: [README.md, LICENSE, docs/*.md, packaging/man/*]
checksum:
  name_template: checksums.txt
release:
  draft: true
