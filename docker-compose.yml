# Runs the observer and N nodes on a single host. The observer has its own container, and so does
# each node, together with its agent. Create the key once, and then start the containers:
#
#   (umask 077; head -c 32 /dev/urandom | base64 > cluster.key)   # anyone with this key can join
#   docker-compose up --build --scale node=5                      # prints the address of the web UI
#   docker-compose exec observer orrery run heartbeat --headless
#   docker-compose exec observer orrery status
#
# The web UI is published only on this machine's loopback address. The key is passed as a file, so
# it never appears on a command line or in an environment variable.
version: "3.7"

services:
  observer:
    build: .
    image: ${ORRERY_IMAGE:-orrery}
    command: ["--host", "0.0.0.0", "--port", "${ORRERY_PORT:-7400}", "--no-open"]
    environment:
      ORRERY_AGENTS: 0.0.0.0:7500
      ORRERY_CLUSTER_KEY_FILE: /run/secrets/cluster_key
    ports:
      - "127.0.0.1:${ORRERY_PORT:-7400}:${ORRERY_PORT:-7400}"
    secrets: [cluster_key]
    security_opt: ["no-new-privileges:true"]
    volumes:
      - state:/var/lib/orrery

  node:
    image: ${ORRERY_IMAGE:-orrery}
    command: ["agent", "--observer", "observer:7500"]
    environment:
      ORRERY_CLUSTER_KEY_FILE: /run/secrets/cluster_key
    secrets: [cluster_key]
    security_opt: ["no-new-privileges:true"]
    depends_on: [observer]

volumes:
  state:

secrets:
  cluster_key:
    file: ${ORRERY_KEY:-./cluster.key}
