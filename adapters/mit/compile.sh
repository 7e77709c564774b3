# shellcheck shell=bash
# compile.sh FOLDER: builds the Raft in FOLDER with the adapter, and writes the program to stdout.
set -eu
here=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# `go run` caches the executable, which `go build` would link again. The copy keeps the builder's own exit code.
(cd "$here" && GOWORK=off GOFLAGS='' GOOS='' GOARCH='' go run -buildvcs=false -exec cp ./tool "$work/builder")
"$work/builder" "$here/adapter" "$(realpath -- "$1")" "$work"
