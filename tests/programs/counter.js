// counter.js MODE [PATH]: a unique-ids node that keeps a counter in a file. It syncs if MODE is "fsync".
const fs = require('node:fs');
const [mode, path = 'counter'] = process.argv.slice(2);

async function count() {
    const file = await fs.promises.open(path, fs.constants.O_RDWR | fs.constants.O_CREAT);
    const number = Number(await file.readFile('utf8')) + 1;
    await file.write(String(number), 0);
    if (mode === 'fsync') await file.sync();
    await file.close();
    return number;
}

require('node:readline')
    .createInterface(process.stdin)
    .on('line', async (line) => {
        const { src, dest, body } = JSON.parse(line);
        const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
        if (body.type === 'generate') reply.id = [dest, await count()];
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });
