// Each key has an owner that batches sends into one cas on the whole log. If the owner is silent, the asking
// node appends the record itself. A record is unique in its log, so an append first looks for it, and a
// second attempt changes nothing. A send is acknowledged only when lin-kv is known to hold its record. A
// commit that is not above an offset known to be stored needs no request, because the highest one is kept.
// With the argument "commits-behind", it wrongly acknowledges a commit before lin-kv has it.
// With "lease", every node appends by itself under a lock that expires, and it waits for any read.
const node = require('./orrery');

const commitsBehind = process.argv.includes('commits-behind');
const noTakeover = process.argv.includes('no-takeover');
const usesLease = process.argv.includes('lease');
const logs = {},
    queues = {},
    stored = {};
async function fetch(key, missing) {
    try {
        return (await node.rpc('lin-kv', { type: 'read', key }, usesLease ? Infinity : 1000)).value;
    } catch (error) {
        if (error.code === 20) return missing;
        throw error;
    }
}

const learn = (key, log) => {
    if (log.length > (logs[key]?.length ?? -1)) logs[key] = log;
    return logs[key];
};

// This mistake takes a lock that has been held for a minute, although its holder may only be paused.
async function writeUnderLease(key, log, next) {
    const tryLock = () => node.linKv.cas('lock/' + key, 'free', 'held', true).then(() => true, () => false);
    for (const deadline = Date.now() + 60000; !(await tryLock()) && Date.now() < deadline; )
        await new Promise((done) => setTimeout(done, 200));
    const isCurrent = (await fetch('log/' + key, [])).length === log.length;
    if (isCurrent) await node.linKv.write('log/' + key, next);
    await node.linKv.write('lock/' + key, 'free');
    if (!isCurrent) throw new Error('the log has grown');
}

async function drain(key) {
    const queue = queues[key];
    while (queue.length) {
        const log = logs[key] ?? [];
        for (const item of queue.splice(0)) {
            if (log.includes(item.msg)) item.done(log.indexOf(item.msg));
            else queue.push(item);
        }
        if (!queue.length) break;
        const next = [...log, ...new Set(queue.map((item) => item.msg))];
        try {
            await (usesLease ? writeUnderLease(key, log, next) : node.linKv.cas('log/' + key, log, next, true));
            learn(key, next);
        } catch {
            await fetch('log/' + key, []).then(
                (value) => learn(key, value),
                () => {},
            );
        }
    }
    delete queues[key];
}

const append = (key, msg) =>
    new Promise((done) => {
        if (queues[key]) return void queues[key].push({ msg, done });
        queues[key] = [{ msg, done }];
        drain(key);
    });

node.on('append', async (request) => node.reply(request, { offset: await append(request.body.key, request.body.msg) }));
node.on('send', async (request) => {
    const { key, msg } = request.body,
        owner = node.ids[[...key].reduce((sum, c) => sum + c.charCodeAt(0), 0) % node.ids.length];
    const offset =
        owner === node.id || usesLease
            ? await append(key, msg)
            : await node.rpc(owner, { type: 'append', key, msg }, 300).then(
                  (reply) => reply.offset,
                  (error) => (noTakeover ? Promise.reject(error) : append(key, msg)),
              );
    node.reply(request, { offset });
});

node.on('poll', async (request) => {
    const msgs = {};
    await Promise.all(
        Object.entries(request.body.offsets).map(async ([key, from]) => {
            msgs[key] = learn(key, await fetch('log/' + key, []))
                .map((msg, offset) => [offset, msg])
                .slice(from);
        }),
    );
    node.reply(request, { msgs });
});

node.on('commit_offsets', async (request) => {
    if (commitsBehind) node.reply(request);
    await Promise.all(
        Object.entries(request.body.offsets).map(async ([key, offset]) => {
            while ((stored[key] ?? -1) < offset) {
                let now = offset;
                try {
                    await node.linKv.cas('commit/' + key, stored[key] ?? -1, offset, true);
                } catch {
                    now = await fetch('commit/' + key, -1);
                }
                stored[key] = Math.max(stored[key] ?? -1, now);
            }
        }),
    );
    if (!commitsBehind) node.reply(request);
});

node.on('list_committed_offsets', async (request) => {
    const pairs = await Promise.all(request.body.keys.map(async (key) => [key, await fetch('commit/' + key, -1)]));
    node.reply(request, { offsets: Object.fromEntries(pairs.filter(([, offset]) => offset >= 0)) });
});

node.run();
