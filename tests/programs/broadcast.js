#!/usr/bin/env node
// A broadcast node that floods each new value to its neighbors and retries until they acknowledge it.
// With the argument "no-retry", it sends each value once, so a partition loses values.
const node = require('../../starters/javascript/orrery');

const values = new Set();
let neighbors = [];

function forward(dest, body) {
    if (process.argv.includes('no-retry')) node.send(dest, body);
    else node.rpc(dest, body, 500).catch(() => forward(dest, body));
}

node.on('topology', (request) => {
    neighbors = request.body.topology[node.id];
    node.reply(request);
});

node.on('broadcast', (request) => {
    const { message } = request.body;
    if (!values.has(message)) {
        values.add(message);
        node.state({ values: values.size, newest: message });
        for (const dest of neighbors) if (dest !== request.src) forward(dest, { type: 'broadcast', message });
    }
    node.reply(request);
});

node.on('read', (request) => node.reply(request, { messages: [...values] }));

node.run();
