// Orrery's simulator preloads this file through NODE_OPTIONS. It uses only old syntax, so that an
// unsupported version of Node.js gets a clear message instead of a syntax error.
'use strict';

const { writeSync } = require('fs');

function refuse(reason) {
    writeSync(1, JSON.stringify({ unsupported: reason }) + '\n');
    process.exit(2);
}

// `node inspect` is itself a Node.js program, which starts the user's program.
if (process.argv[1] === 'inspect') {
    require('./inspect.cjs');
} else if (process.env.ORRERY_STEP) {
    const version = process.versions.node;
    if (parseInt(version, 10) < 18) refuse(`The simulator needs Node.js 18 or later, but this is ${version}.`);
    try {
        if (!/\/launchers\/wasi\.cjs$/.test(process.argv[1])) require('./launcher.cjs');
    } catch (error) {
        refuse(`Orrery's launcher does not work with Node.js ${version} (${error.message}).`);
    }
}
