// Runs inside `node inspect`. The inspector's address contains a secret, with which anybody can run
// code as the user. By default, the program's inspector gives that address to every local client,
// and `node inspect` relies on that. This file makes it take the address from stderr instead.
'use strict';

const processes = require('node:child_process');
const { EventEmitter } = require('node:events');
const http = require('node:http');
const { Readable } = require('node:stream');

const { spawn } = processes;
let address;

processes.spawn = (node, words, ...rest) => {
    const child = spawn(node, ['--inspect-publish-uid=stderr', ...words], ...rest);
    address = new Promise((resolve) => {
        let text = '';
        child.stderr.on('data', function find(chunk) {
            text += chunk;
            const found = /(ws:\/\/\S+)\s/.exec(text);
            if (!found) return;
            child.stderr.off('data', find);
            resolve(found[1]);
        });
    });
    return child;
};

// The only use of this function is to request the list of addresses.
http.get = () => {
    const request = new EventEmitter();
    address.then((webSocketDebuggerUrl) => {
        const response = Readable.from([Buffer.from(JSON.stringify([{ webSocketDebuggerUrl }]))]);
        request.emit('response', Object.assign(response, { statusCode: 200 }));
    });
    return request;
};
