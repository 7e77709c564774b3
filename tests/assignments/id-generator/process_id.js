// A rebooted machine reuses process IDs and clock readings, so these IDs repeat.
const node = require('./orrery');

const start = Date.now();
let counter = 0;
node.on('generate', (request) => node.reply(request, { id: [node.id, process.pid, start, counter++] }));
node.run();
