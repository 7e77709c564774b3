// A correct register whose messages carry only the sender's newest state, so a write that has been
// overtaken may never send its own value. A read skips its second round if a majority agrees.
// With the argument "encoded", the messages do not show the values.
const node = require('./orrery');

const encoding = process.argv.includes('encoded') ? 'base64' : 'utf8';
const encode = (state) => Buffer.from(JSON.stringify(state)).toString(encoding);
const decode = (text) => JSON.parse(Buffer.from(text, encoding));
const newer = (a, b) => ((b.version - a.version || b.value - a.value) > 0 ? b : a);
let replica = { version: 0, value: null };

async function merge(state) {
  if (newer(replica, state) !== replica) await node.disk.append(state);
  replica = newer(replica, state);
}

function exchange() {
  const states = [replica];
  return new Promise((resolve) => {
    const collect = (reply) => {
      states.push(decode(reply.state));
      if (2 * states.length > node.ids.length) resolve([...states]);
    };
    for (const peer of node.peers) node.rpc(peer, { type: 'exchange', state: encode(replica) }).then(collect, () => {});
  });
}

node.on('init', async (request) => {
  replica = (await node.disk.load()).reduce(newer, replica);
  node.reply(request);
});
node.on('exchange', async (request) => {
  await merge(decode(request.body.state));
  node.reply(request, { state: encode(replica) });
});
node.on('write', async (request) => {
  const { version } = (await exchange()).reduce(newer);
  await merge({ version: version + 1, value: request.body.value });
  await exchange();
  node.reply(request);
});
node.on('read', async (request) => {
  const states = await exchange();
  const newest = states.reduce(newer);
  if (states.some((state) => state.value !== newest.value)) await merge(newest).then(exchange);
  node.reply(request, { value: newest.value });
});
node.run();
