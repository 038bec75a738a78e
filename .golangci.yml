# golangci-lint v2. `.ci/run` installs the pinned version and runs it over everything.
version: "2"

run:
  timeout: 10m
  modules-download-mode: readonly

linters:
  default: none
  enable:
    - asciicheck
    - bidichk
    - containedctx
    - contextcheck
    - copyloopvar
    - depguard
    - dupword
    - errcheck
    - errname
    - errorlint
    - forbidigo
    - gocheckcompilerdirectives
    - gochecknoinits
    - gocritic
    - godox
    - govet
    - ineffassign
    - intrange
    - makezero
    - misspell
    - nakedret
    - nilerr
    - noctx
    - nolintlint
    - predeclared
    - reassign
    - revive
    - staticcheck
    - thelper
    - unconvert
    - unparam
    - unused
    - usestdlibvars
    - usetesting
    - wastedassign
    - whitespace
  settings:
    # The layers of docs/architecture.md: imports point down. Tests may use more.
    depguard:
      rules:
        model:
          list-mode: strict
          files: ["**/engine/**.go", "**/audit/*.go", "!$test"]
          allow: [cmp, container/heap, encoding/binary, errors, iter, math$, math/bits, slices, sort, strconv, strings, dlock/engine$, dlock/internal/sim]
        language:
          list-mode: strict
          files: ["**/dsl/**.go", "**/internal/{source,sim}/**.go", "!$test"]
          allow: [$gostd, github.com/alecthomas/participle/v2, dlock/dsl, dlock/engine, dlock/audit, dlock/internal/source, dlock/internal/sim]
        study:
          list-mode: strict
          files: ["**/internal/{study,trace}/**.go", "!$test"]
          allow: [$gostd, dlock/dsl, dlock/engine, dlock/audit, dlock/internal/source, dlock/internal/sim, dlock/internal/study, dlock/internal/trace]
        report:
          list-mode: lax
          files: ["**/internal/report/**.go", "!$test"]
          deny:
            - {pkg: dlock/internal/analysis, desc: renderers only render}
            - {pkg: dlock/internal/scripttest, desc: renderers only render}
            - {pkg: dlock/internal/web, desc: renderers only render}
            - {pkg: dlock/internal/lsp, desc: renderers only render}
            - {pkg: dlock/internal/disk, desc: renderers only render}
        command-line:
          list-mode: lax
          files: ["!**/internal/cli/*.go", "!**/cmd/**.go", "!$test"]
          deny:
            - {pkg: github.com/spf13, desc: only the command line knows flags}
            - {pkg: dlock/internal/cli, desc: only the command line knows flags}
        replay:
          list-mode: lax
          files: ["!**/internal/cli/*.go", "!**/internal/replay/**.go", "!$test"]
          deny:
            - {pkg: dlock/internal/replay, desc: only the command line's --on starts programs}
        processes:
          list-mode: strict
          files: ["**/internal/replay/{adapter,proxy}/*.go", "!$test"]
          allow: [$gostd]
        # These packages also run as WASM, and print the same bytes everywhere. `.ci/run` checks their indirect imports.
        pure:
          list-mode: lax
          files: ["**/{dsl,engine,audit}/**.go", "**/internal/{source,sim,study,trace,report}/**.go", "!$test"]
          deny:
            - {pkg: os, desc: the core has no side effects}
            - {pkg: net$, desc: the core has no side effects}
            - {pkg: net/http, desc: the core has no side effects}
            - {pkg: time, desc: the core has no side effects}
            - {pkg: math/rand, desc: the core has no side effects}
    errcheck:
      check-type-assertions: true
      exclude-functions:
        # They keep their first error, and the command line asks for it at the end.
        - fmt.Fprintf(*dlock/internal/cli.sink)
        - fmt.Fprint(*dlock/internal/cli.sink)
        - fmt.Fprintf(*bufio.Writer)
        # They never fail.
        - (*strings.Builder).WriteByte
        - (*strings.Builder).WriteRune
        - (*strings.Builder).WriteString
        - (*bytes.Buffer).WriteByte
        - (*bytes.Buffer).WriteRune
        - (*bytes.Buffer).WriteString
        - fmt.Fprint(*strings.Builder)
        - fmt.Fprintf(*strings.Builder)
        - fmt.Fprintln(*strings.Builder)
        - fmt.Fprint(*bytes.Buffer)
        - fmt.Fprintf(*bytes.Buffer)
        - fmt.Fprintln(*bytes.Buffer)
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^(print|println)$
          msg: write to the stream that you were given
        - pattern: ^fmt\.Print(|f|ln)$
          msg: write to the stream that you were given
        - pattern: ^os\.(Stdin|Stdout|Stderr|Exit|Args|Getenv|LookupEnv|Environ)$
          msg: main hands the process to internal/cli, which asks it once
        - pattern: ^os\.(Create|CreateTemp|WriteFile|OpenFile|Rename|Remove|RemoveAll|Mkdir|MkdirAll|Link|Symlink|Truncate|Chmod)$
          msg: internal/disk is the one place that writes
        - pattern: ^time\.(Now|Since|Until|Sleep|After|Tick|NewTimer|NewTicker)$
          msg: nothing in the core reads a clock
        - pattern: ^engine\.World$
          msg: the world lies open for engine/walk, internal/sim and internal/replay alone; others run a program with a Machine
    gocritic:
      disabled-checks:
        - ifElseChain
        - singleCaseSwitch
    govet:
      enable-all: true
      disable:
        - fieldalignment # order of fields is for readers; where layout matters a benchmark says so
        - shadow # err in an inner scope is the language's own idiom
    misspell:
      locale: UK
      ignore-rules: [aquire, color, colors, prioritized, signaled] # the first is what people type; pages and tests show it
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: dot-imports
        - name: empty-lines
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: exported
          arguments: [checkPrivateReceivers]
        - name: import-shadowing
          disabled: true
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: redefines-builtin-id
        - name: superfluous-else
        - name: time-naming
        - name: unexported-return
        - name: unreachable-code
        - name: unused-parameter
        - name: var-declaration
    staticcheck:
      checks: [all, -ST1000, -ST1003, -QF1001, -QF1008] # revive looks after package comments and names
    thelper:
      tb:
        name: false # what is both a test's and a benchmark's may well be a t
  exclusions:
    rules:
      # Only the command line, the server and replays may know a clock, and only main the process.
      - linters: [forbidigo]
        path: _test\.go$
      - linters: [forbidigo]
        path: ^cmd/[a-z-]+/main\.go$
      - linters: [forbidigo]
        path: ^internal/testutil/
      - linters: [forbidigo]
        path: ^(engine|internal/sim)/
        text: lies open
      - linters: [forbidigo]
        path: ^internal/disk/
        text: 'os\.'
      - linters: [forbidigo]
        path: ^internal/(cli|web/serve)/
        text: 'time\.'
      # A replay drives the engine's clients in real time, and its adapters need processes and temporary folders.
      - linters: [forbidigo]
        path: ^internal/replay/
        text: 'time\.|lies open'
      - linters: [forbidigo]
        path: ^internal/replay/adapter/
        text: 'os\.'
      # Schedules in tests repeat words on purpose: `acquire ttl ttl`.
      - linters: [dupword]
        path: _test\.go$
      # A test that ranges over cases by index or ignores a parameter of a table's function reads well enough.
      - linters: [revive]
        path: _test\.go$
        text: unused-parameter

formatters:
  enable:
    - gofmt

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
