#!/bin/sh
# port-forward.sh [STACK]: forwards port 7400 on this machine's loopback address to the stack's web UI,
# until you press Ctrl-C. Run it on the observer's machine, so that the traffic crosses no network.
exec docker run --rm --read-only --cap-drop ALL --network "${1:-orrery}_default" --publish 127.0.0.1:7400:7400 \
    --entrypoint socat "${ORRERY_IMAGE:-orrery}" TCP-LISTEN:7400,fork,reuseaddr,nodelay TCP:observer:7400,nodelay
