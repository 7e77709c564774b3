#!/usr/bin/env node
// The same node as ids.py.
const assert = require('node:assert');
const node = require('../../starters/javascript/orrery');

let counter = 0;
let starts = 0;

node.on('init', async (request) => {
    node.after(0, assert.fail).cancel();
    await node.linKv.write(node.id, 1);
    await node.linKv.cas(node.id, 1, 2);
    assert.equal(await node.linKv.read(node.id), 2);
    node.event('started', { ts: await node.timestamp(), wall: node.wall(), random: node.random() });
    starts = (await node.disk.load()).length;
    if (!process.argv.includes('no-disk')) await node.disk.append('start');
    node.reply(request);
});

node.on('generate', (request) => node.after(1, () => node.reply(request, { id: [node.id, starts, counter++] })));
node.every(1000, () => node.state({ now: node.now() }));
node.run();
