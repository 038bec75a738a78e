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
    # The arrows of the house: who may import whom. Each list names all that a folder may use beside the standard
    # library; engine and audit name even that. Tests may use more, but no test turns an arrow round.
    depguard:
      rules:
        engine:
          list-mode: strict
          files: ["**/engine/*.go", "!$test"]
          allow: [cmp, errors, iter, math, math/bits, slices, strconv, strings]
        walk:
          list-mode: strict
          files: ["**/engine/walk/*.go", "!$test"]
          allow: [cmp, math/bits, slices, dlock/engine$]
        audit:
          list-mode: strict
          files: ["**/audit/*.go", "!$test"]
          allow: [cmp, errors, math, slices, sort, strconv, strings, container/heap, dlock/engine$]
        dsl:
          list-mode: strict
          files: ["**/dsl/*.go", "!$test"]
          allow: [$gostd, github.com/alecthomas/participle/v2]
        compile:
          list-mode: strict
          files: ["**/dsl/compile/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/engine$]
        study:
          list-mode: strict
          files: ["**/internal/study/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/dsl/compile$, dlock/engine$, dlock/internal/study/search$]
        search:
          list-mode: strict
          files: ["**/internal/study/search/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/engine$, dlock/engine/walk$]
        promela:
          list-mode: strict
          files: ["**/internal/study/promela/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl/compile$, dlock/engine$]
        page:
          list-mode: strict
          files: ["**/internal/report/page/*.go", "!$test"]
          allow: [$gostd, github.com/fatih/color, github.com/rivo/uniseg]
        picture:
          list-mode: strict
          files: ["**/internal/report/picture/*.go", "**/internal/share/enclosure/*.go", "!$test"]
          allow: [$gostd, dlock/internal/report/page$]
        facts:
          list-mode: strict
          files: ["**/internal/trace/facts/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/engine$]
        words:
          list-mode: strict
          files: ["**/internal/report/words/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/engine$, dlock/internal/report/page$, dlock/internal/study$]
        words-of-run:
          list-mode: strict
          files: ["**/internal/report/run/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/engine$, dlock/internal/trace/facts$, dlock/internal/report/page$, dlock/internal/report/picture$, dlock/internal/report/words$, dlock/internal/study$]
        shown:
          list-mode: strict
          files: ["**/internal/report/show/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/engine$, dlock/internal/trace/facts$, dlock/internal/report/page$, dlock/internal/report/picture$, dlock/internal/report/family$, dlock/internal/report/run$, dlock/internal/report/words$, dlock/internal/study$]
        words-of-family:
          list-mode: strict
          files: ["**/internal/report/family/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/engine$, dlock/internal/report/page$, dlock/internal/report/run$, dlock/internal/report/words$, dlock/internal/study$]
        words-of-why:
          list-mode: strict
          files: ["**/internal/analysis/why/report/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/engine$, dlock/internal/trace/facts$, dlock/internal/report/page$, dlock/internal/report/run$, dlock/internal/report/words$, dlock/internal/study$, dlock/internal/analysis/why$]
        words-of-margin:
          list-mode: strict
          files: ["**/internal/analysis/margin/report/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/engine$, dlock/internal/analysis/margin$, dlock/internal/source/numbers$, dlock/internal/report/page$, dlock/internal/report/words$]
        export:
          list-mode: strict
          files: ["**/internal/report/export/*.go", "!$test"]
          allow: [$gostd, dlock/engine$, dlock/internal/report/page$, dlock/internal/report/run$, dlock/internal/report/words$, dlock/internal/study$]
        words-of-grade:
          list-mode: strict
          files: ["**/internal/analysis/grade/report/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/engine$, dlock/internal/analysis/grade$, dlock/internal/report/page$, dlock/internal/report/run$, dlock/internal/report/words$]
        words-of-mutate:
          list-mode: strict
          files: ["**/internal/analysis/mutate/report/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/internal/analysis/mutate$, dlock/internal/report/page$, dlock/internal/report/words$]
        report:
          list-mode: strict
          files: ["**/internal/report/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/internal/report/page$, dlock/internal/report/family$, dlock/internal/report/run$, dlock/internal/report/words$, dlock/internal/study$]
        words-of-ci:
          list-mode: strict
          files: ["**/internal/report/ci/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/internal/share/link$, dlock/internal/report/page$, dlock/internal/report$]
        samples:
          list-mode: strict
          files: ["**/internal/testutil/reporttest/*.go"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/dsl/compile$, dlock/engine$, dlock/internal/study$]
        why:
          list-mode: strict
          files: ["**/internal/analysis/why/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/dsl/compile$, dlock/engine$, dlock/internal/study$]
        numbers:
          list-mode: strict
          files: ["**/internal/source/numbers/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/dsl/compile$, dlock/engine$]
        margin:
          list-mode: strict
          files: ["**/internal/analysis/margin/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/dsl/compile$, dlock/engine$, dlock/internal/source/numbers$]
        shrink:
          list-mode: strict
          files: ["**/internal/analysis/shrink/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/dsl/compile$, dlock/engine$, dlock/internal/source/numbers$, dlock/internal/study$]
        mutate:
          list-mode: strict
          files: ["**/internal/analysis/mutate/*.go", "!$test"]
          allow: [$gostd, dlock/audit$, dlock/dsl$, dlock/dsl/compile$, dlock/engine$, dlock/internal/study$]
        web:
          list-mode: strict
          files: ["**/internal/web/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/internal/report/page$, dlock/internal/report/picture$, dlock/internal/report/show$, dlock/scenarios$]
        play:
          list-mode: strict
          files: ["**/internal/web/play/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/dsl/compile$, dlock/internal/source/numbers$, dlock/internal/report$, dlock/internal/report/family$, dlock/internal/report/show$, dlock/internal/report/words$, dlock/internal/study$]
        serve:
          list-mode: strict
          files: ["**/internal/web/serve/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/internal/web/play$, dlock/internal/study$, dlock/internal/web$]
        wasm:
          list-mode: strict
          files: ["**/cmd/dlock-wasm/*.go"]
          allow: [$gostd, dlock/internal/web/play$, dlock/internal/study$]
        site:
          list-mode: strict
          files: ["**/cmd/dlock-site/*.go", "!$test"]
          allow: [$gostd, dlock/internal/disk$, dlock/internal/web/play$, dlock/internal/web$]
        scripttest:
          list-mode: strict
          files: ["**/internal/scripttest/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/engine$, dlock/internal/scripttest/golden$, dlock/internal/report/page$, dlock/internal/report$, dlock/internal/report/family$, dlock/internal/report/run$, dlock/internal/report/words$, dlock/internal/study$]
        dlocktest:
          list-mode: strict
          files: ["**/dlocktest/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/dsl/compile$, dlock/internal/scripttest/golden$, dlock/internal/report/page$, dlock/internal/report$, dlock/internal/scripttest$, dlock/internal/study$]
        lsp:
          list-mode: strict
          files: ["**/internal/lsp/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/dsl/compile$, dlock/engine$, dlock/internal/report/run$, dlock/internal/study$, github.com/sourcegraph/jsonrpc2$]
        document:
          list-mode: strict
          files: ["**/internal/scripttest/doctest/*.go", "!$test"]
          allow: [$gostd]
        golden:
          list-mode: strict
          files: ["**/internal/scripttest/golden/*.go", "!$test"]
          allow: [$gostd, github.com/rogpeppe/go-internal/diff$]
        grade:
          list-mode: strict
          files: ["**/internal/analysis/grade/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$, dlock/dsl/compile$, dlock/engine$, dlock/internal/study$]
        link:
          list-mode: strict
          files: ["**/internal/share/link/*.go", "!$test"]
          allow: [$gostd, dlock/dsl$]
        disk:
          list-mode: strict
          files: ["**/internal/disk/*.go", "!$test"]
          allow: [$gostd]
        cli:
          list-mode: strict
          files: ["**/internal/cli/*.go", "!$test"]
          allow:
            - $gostd
            - dlock/dsl
            - dlock/audit$ # the names of the laws
            - dlock/engine$
            - dlock/internal/disk$
            - dlock/internal/scripttest/doctest$
            - dlock/internal/share/enclosure$
            - dlock/internal/scripttest/golden$
            - dlock/internal/analysis/grade$
            - dlock/internal/share/link$
            - dlock/internal/lsp$
            - dlock/internal/analysis/margin$
            - dlock/internal/analysis/mutate$
            - dlock/internal/report/page$
            - dlock/internal/report/picture$
            - dlock/internal/study/promela$
            - dlock/internal/report # with the words of each command
            - dlock/internal/scripttest$
            - dlock/internal/web/serve$
            - dlock/internal/analysis/shrink$
            - dlock/internal/study$
            - dlock/internal/web$
            - dlock/internal/analysis/why$
            - dlock/scenarios$ # the examples, embedded
            - github.com/rogpeppe/go-internal/diff$
            - github.com/spf13/cobra
            - github.com/spf13/pflag
            - golang.org/x/term
        main:
          list-mode: strict
          files: ["**/cmd/dlock/*.go", "!$test"]
          allow: [$gostd, dlock/internal/cli$]
        colour:
          list-mode: lax
          files: ["!**/internal/report/page/palette.go", "!$test"]
          deny:
            - pkg: github.com/fatih/color
              desc: only the palette knows colours
        # A page will carry the core as WASM: it stays small and silent. `.ci/run` checks the indirect imports too.
        core:
          list-mode: lax
          files: ["**/dsl/**/*.go", "**/engine/*.go", "**/engine/walk/*.go", "**/audit/*.go", "**/internal/study/*.go", "**/internal/study/search/*.go", "**/internal/report/page/*.go", "**/internal/trace/facts/*.go", "**/internal/share/link/*.go", "**/internal/report/**/*.go", "!**/reporttest/*.go", "!$test"]
          deny:
            - pkg: github.com/spf13
              desc: the command line is internal/cli's
            - pkg: html/template
              desc: too heavy for a page
            - pkg: math/rand
              desc: nothing here is random
            - pkg: net
              desc: the core talks to nobody
            - pkg: os
              desc: files, streams and the environment belong to internal/cli
            - pkg: text/template
              desc: too heavy for a page
            - pkg: time
              desc: time is engine.Tick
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
          msg: the world lies open for engine/walk alone; others run a program with a Machine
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
      ignore-rules: [aquire, color, colors] # the first is what people type; pages and tests show it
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
      # Only the command line and the server may know a clock, and only main the process.
      - linters: [forbidigo]
        path: _test\.go$
      - linters: [forbidigo]
        path: ^internal/testutil/reporttest/
      - linters: [forbidigo]
        path: ^cmd/[a-z-]+/main\.go$
      - linters: [forbidigo]
        path: ^internal/(effort|web/webtest)/
      - linters: [forbidigo]
        path: ^engine/
        text: lies open
      - linters: [forbidigo]
        path: ^internal/disk/
        text: 'os\.'
      - linters: [forbidigo]
        path: ^internal/(cli|serve)/
        text: 'time\.'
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
