// Extends the Node.js launcher for a replay of saved steps. `orrery debug` first checks the program's
// output, and the launcher reports the stack behind each line. It then starts the program again
// under `node inspect`, with the steps in a file.
'use strict';

const { readFileSync, realpathSync } = require('node:fs');
const { fileURLToPath } = require('node:url');
const { link, world } = require('./world.cjs');

const FRAMES_MAX = 3;
const launchers = realpathSync(__dirname) + '/';
const { write } = link;

const toPath = (name) => (name?.startsWith('file:') ? fileURLToPath(name) : (name ?? ''));
const isOwn = (path) => path[0] === '/' && !path.startsWith(launchers) && !/\/node_modules\/|\/orrery\.js$/.test(path);

function ownFrames() {
    const { prepareStackTrace, stackTraceLimit } = Error;
    Object.assign(Error, { prepareStackTrace: (_, calls) => calls, stackTraceLimit: 30 });
    const calls = new Error().stack;
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
    return calls
        .map((call) => [toPath(call.getFileName()), call.getLineNumber(), call.getFunctionName() || '<anonymous>'])
        .filter(([path]) => isOwn(path));
}

function reportStacks() {
    const unfinished = ['', '', ''];
    let notes = '';
    link.observe = (fd, text) => {
        const lines = (unfinished[fd] + text).split('\n');
        unfinished[fd] = lines.pop();
        for (const line of lines) notes += `@stack ${JSON.stringify(ownFrames().slice(0, FRAMES_MAX).reverse())}\t${line}\n`;
    };
    link.write = (fd, text) => {
        write(fd, fd === 1 ? notes + text : text);
        if (fd === 1) notes = '';
    };
    const { read } = link;
    link.read = () => {
        const line = read();
        write(1, '@launcher node\n');
        link.read = read;
        return line;
    };
}

// Sets a breakpoint at every place in the user's files, and removes them all when one is reached.
function stopInOwnCode(onStop) {
    const session = new (require('node:inspector').Session)();
    const breakpoints = [];
    const breakFrom = (start) =>
        session.post('Debugger.getPossibleBreakpoints', { start }, (_, { locations = [] } = {}) => {
            for (const location of locations)
                session.post('Debugger.setBreakpoint', { location }, (_, set) => set && breakpoints.push(set));
            if (locations.length >= 1000) breakFrom(locations.at(-1)); // V8 lists no more at a time.
        });
    const breakInScript = ({ params: { url, scriptId } }) => isOwn(toPath(url)) && breakFrom({ scriptId, lineNumber: 0 });
    const loaded = [];
    session.connect();
    session.on('Debugger.scriptParsed', (script) => loaded.push(script));
    session.post('Debugger.enable');
    session.removeAllListeners().on('Debugger.scriptParsed', breakInScript);
    loaded.forEach(breakInScript);
    session.once('Debugger.paused', () => {
        session.removeAllListeners();
        for (const { breakpointId } of breakpoints) session.post('Debugger.removeBreakpoint', { breakpointId });
        onStop();
    });
}

function debug(path, target) {
    const steps = readFileSync(path, 'utf8').split(/(?<=\n)/);
    let step = -1;
    const explainDelay = () => {
        const seconds = (world.nowUs / 1e6).toFixed(3);
        if (step > target) write(1, `That step ran none of your code. It runs next at ${seconds} s.\n`);
    };
    link.read = () => {
        if (++step === target) stopInOwnCode(explainDelay);
        if (step === steps.length) write(1, 'The replay has reached its last step.\n');
        return steps[step] ?? '';
    };
    // The first replay has already shown the output of the earlier steps.
    link.write = (fd, text) => step >= target && write(fd, text.replace(/^\{"done".*\n/m, ''));
}

const { ORRERY_DEBUG_STEPS, ORRERY_DEBUG_STOP } = process.env;
if (ORRERY_DEBUG_STEPS) debug(ORRERY_DEBUG_STEPS, Number(ORRERY_DEBUG_STOP));
else reportStacks();
