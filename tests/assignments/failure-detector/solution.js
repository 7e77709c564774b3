// Each node sends heartbeats to its peers, and suspects a peer that has been silent for too long.
const node = require('./orrery');

const INTERVAL_MS = 100;
const TIMEOUT_MS = 1200;
const lastHeard = new Map();

node.on('init', (request) => {
    for (const peer of node.peers) lastHeard.set(peer, node.now());
    node.reply(request);
});

node.every(INTERVAL_MS, () => {
    for (const peer of node.peers) node.send(peer, { type: 'heartbeat' });
});

node.on('heartbeat', (request) => lastHeard.set(request.src, node.now()));

node.on('suspects', (request) => {
    const suspects = node.peers.filter((peer) => node.now() - lastHeard.get(peer) > TIMEOUT_MS);
    node.reply(request, { suspects });
});

node.run();
