// The first node serves every request. With the argument "in-files", it saves its state in an ordinary file.
// With "on-disk", it uses the disk service.
const fs = require('node:fs');
const node = require('./orrery');

const state = fs.existsSync('state') ? JSON.parse(fs.readFileSync('state', 'utf8')) : { logs: {}, committed: {} };

node.on('init', async (request) => {
    Object.assign(state, ...(await node.disk.load()));
    node.reply(request);
});

async function save() {
    if (process.argv.includes('on-disk')) await node.disk.replace(state);
    if (!process.argv.includes('in-files')) return;
    fs.writeFileSync('state.new', JSON.stringify(state));
    fs.renameSync('state.new', 'state');
}

const handlers = {
    send({ key, msg }) {
        const log = (state.logs[key] ??= []);
        if (!log.includes(msg)) log.push(msg);
        return { offset: log.indexOf(msg) };
    },
    poll({ offsets }) {
        const records = (key) => [...(state.logs[key] ?? []).entries()].slice(offsets[key]);
        return { msgs: Object.fromEntries(Object.keys(offsets).map((key) => [key, records(key)])) };
    },
    commit_offsets({ offsets }) {
        for (const key in offsets) state.committed[key] = Math.max(state.committed[key] ?? 0, offsets[key]);
        return {};
    },
    list_committed_offsets({ keys }) {
        return { offsets: Object.fromEntries(keys.map((key) => [key, state.committed[key]])) };
    },
};

for (const [type, handle] of Object.entries(handlers))
    node.on(type, async (request) => {
        const server = node.ids[0];
        if (node.id !== server) return node.reply(request, await node.rpc(server, request.body));
        const reply = handle(request.body);
        await save();
        node.reply(request, reply);
    });

node.run();
