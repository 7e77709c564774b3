// A worker thread that reports where the main thread is during a step that never ends.
'use strict';

const { writeSync } = require('node:fs');
const { Session } = require('node:inspector');
const { stackNote } = require('./sources.cjs');

const SAMPLE_MS = 300;
const files = new Map();
const session = new Session();

session.connectToMainThread();
session.on('Debugger.scriptParsed', ({ params }) => files.set(params.scriptId, params.url));
session.on('Debugger.paused', ({ params }) => {
    const calls = params.callFrames.map(({ location, functionName }) => {
        return [files.get(location.scriptId), location.lineNumber + 1, location.columnNumber + 1, functionName];
    });
    writeSync(1, stackNote(calls) + '\n');
    session.post('Debugger.resume');
});
session.post('Debugger.enable');
setInterval(() => session.post('Debugger.pause'), SAMPLE_MS);
