# Git for Windows converts line endings by default. That must change no file, because WSL and Docker use the same clone.
set -eu -o pipefail
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# shellcheck source=tests/launcher/checks.sh
. "$ORRERY_ROOT/tests/launcher/checks.sh"

cd "$ORRERY_ROOT"
if ! git ls-files --error-unmatch orrery >/dev/null 2>&1; then
    echo "skip line endings: this folder is not a Git checkout"
    exit
fi
git -c core.autocrlf=true checkout-index --all --prefix="$scratch/windows/"
git -c core.autocrlf=false checkout-index --all --prefix="$scratch/linux/"
tried "a checkout on Windows has the same bytes" diff -rq "$scratch/linux" "$scratch/windows"
