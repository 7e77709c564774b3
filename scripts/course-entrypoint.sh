# Starts a command in the course image. If the container starts as root, the command runs as the owner of
# the mounted folder, so that new files belong to the student, whatever their user ID is on the host.
set -eu
[ "$(id -u)" = 0 ] || exec "$@"

user=$(stat -c %u /course)
as_owner=(setpriv --reuid "$user" --regid "$(stat -c %g /course)" --clear-groups)
export USER=student HOME=/home/$user
"${as_owner[@]}" mkdir -p "$HOME"
exec "${as_owner[@]}" "$@"
