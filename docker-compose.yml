# Runs the observer and five agents on one host, each in its own container. See docs/deploy.md.
#
#   docker compose up --build      # prints the address of the web UI

x-container: &container
  image: ${ORRERY_IMAGE:-orrery}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  # Creates the cluster key on the first start. A Compose secret would keep the owner and the mode
  # that its file has on the host, so the containers' user might not be able to read it.
  key:
    <<: *container
    build: { context: ., target: cluster }
    entrypoint: [sh, -c, "cd /etc/orrery && test -s cluster.key || head -c 32 /dev/urandom | base64 > cluster.key"]
    network_mode: none
    volumes:
      - key:/etc/orrery

  observer:
    <<: *container
    command: [--host, 0.0.0.0, --port, "${ORRERY_PORT:-7400}", --no-open]
    environment:
      ORRERY_AGENTS: 0.0.0.0:7500
      ORRERY_CLUSTER_KEY_FILE: /etc/orrery/cluster.key
    ports:
      - "127.0.0.1:${ORRERY_PORT:-7400}:${ORRERY_PORT:-7400}"
    volumes:
      - key:/etc/orrery:ro
      - state:/var/lib/orrery
    tmpfs: [/tmp]
    restart: on-failure
    depends_on:
      key: { condition: service_completed_successfully }

  node:
    <<: *container
    command: [agent, --observer, "observer:7500"]
    environment:
      ORRERY_CLUSTER_KEY_FILE: /etc/orrery/cluster.key
    volumes:
      - key:/etc/orrery:ro
      - /var/lib/orrery # Anonymous, so that each replica has its own disk.
    restart: on-failure
    deploy:
      replicas: 5
    depends_on: [observer]

volumes:
  key:
  state:
