#!/bin/sh
# Completes the extension. Zed takes a grammar only from a commit of a Git repository, so extension.toml names this copy and its commit.
set -eu
cd "$(dirname "$0")"
cp ../tree-sitter/queries/highlights.scm languages/dlk/
root=$(git rev-parse --show-toplevel)
commit=$(git rev-parse HEAD)
cat >extension.toml <<END
id = "dlock"
name = "dlock"
description = "Schedules of distributed locks"
version = "0.1.0"
schema_version = 1

[grammars.dlk]
repository = "file://$root"
rev = "$commit"
path = "editors/tree-sitter"
END
