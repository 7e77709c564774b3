# shellcheck shell=bash
# compile.sh FOLDER: builds the Raft in FOLDER with the adapter, and writes a WASI module to stdout.
set -eu
here=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
(cd "$here" && GOWORK=off GOFLAGS='' GOOS='' GOARCH='' go build -buildvcs=false -o "$work/builder" ./tool)
"$work/builder" "$here/adapter" "$(realpath -- "$1")" "$work"
