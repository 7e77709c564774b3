# Runs the observer on a manager, and three agents on every machine of a swarm. See docs/deploy.md.
#
#   docker secret create orrery-cluster-key cluster.key
#   docker stack deploy -c deploy/swarm/stack.yml orrery
#
# No port is published, because Swarm would publish it on every interface. Use port-forward.sh.
version: "3.8"

x-container: &container
  image: ${ORRERY_IMAGE:-orrery}
  read_only: true
  cap_drop: [ALL]
  secrets:
    - { source: orrery-cluster-key, target: cluster.key, uid: "1000", gid: "1000", mode: 0400 }

# The observer recognizes an agent by its disk, and a volume exists on one machine only. Swarm may
# restart a replicated task elsewhere, but it always restarts a global task on the same machine.
x-agent: &agent
  <<: *container
  command: [agent, --observer, "observer:7500"]
  environment:
    ORRERY_CLUSTER_KEY_FILE: /run/secrets/cluster.key
  deploy:
    mode: global
    endpoint_mode: dnsrr
    restart_policy: { delay: 3s }

services:
  observer:
    <<: *container
    command: [--host, 0.0.0.0, --port, "7400", --no-open]
    environment:
      ORRERY_AGENTS: 0.0.0.0:7500
      ORRERY_CLUSTER_KEY_FILE: /run/secrets/cluster.key
    volumes:
      - state:/var/lib/orrery
      - { type: tmpfs, target: /tmp }
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]

  agent-a:
    <<: *agent
    hostname: "{{.Node.Hostname}}-a"
    volumes: ["disk-a:/var/lib/orrery"]

  agent-b:
    <<: *agent
    hostname: "{{.Node.Hostname}}-b"
    volumes: ["disk-b:/var/lib/orrery"]

  agent-c:
    <<: *agent
    hostname: "{{.Node.Hostname}}-c"
    volumes: ["disk-c:/var/lib/orrery"]

networks:
  default:
    attachable: true # For port-forward.sh, and for clients started with `docker run`.

volumes:
  state:
  disk-a:
  disk-b:
  disk-c:

secrets:
  orrery-cluster-key:
    external: true
