#!/bin/bash
# Starts a command or a shell in the course image, where this script is called as-student. If it starts as
# root, the command runs as the owner of the mounted folder, so that new files belong to the student, whatever
# their user ID is on the host. `docker exec` skips the entry point, so a second terminal calls it by name.
set -eu
[ $# != 0 ] || set -- bash
[ "$(id -u)" = 0 ] || exec "$@"

user=$(stat -c %u /course)
as_owner=(setpriv --reuid "$user" --regid "$(stat -c %g /course)" --clear-groups)
export USER=student HOME=/home/$user
"${as_owner[@]}" mkdir -p "$HOME"
exec "${as_owner[@]}" "$@"
