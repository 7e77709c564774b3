set -euo pipefail
list | head -n 1
