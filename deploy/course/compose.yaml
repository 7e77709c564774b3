# Runs Orrery, Python, Node.js and a C compiler on the folder that contains this file.
#
#   docker compose run --rm --service-ports course orrery try broadcast -- python3 broadcast/node.py
#   docker compose run --rm --service-ports --name orrery-course course   # opens a shell
#   docker exec -it orrery-course as-student                              # opens a second shell beside it

name: orrery-course # Compose would derive a name from the folder's, which may have no Latin letters.

services:
  course:
    image: orrery-course
    init: true
    user: root # The image immediately switches to the user who owns this folder.
    cap_drop: [ALL]
    cap_add: [KILL, SETGID, SETUID]
    security_opt: ["no-new-privileges:true"]
    environment:
      ORRERY_HOST: 0.0.0.0
      ORRERY_FIRST_PORT: ${ORRERY_PORT:-7400}
    ports:
      - "127.0.0.1:${ORRERY_PORT:-7400}:${ORRERY_PORT:-7400}"
    volumes:
      - .:/course
      - home:/home

volumes:
  home:
    name: orrery-course # The notebook and the recordings remain available if you rename the folder.
