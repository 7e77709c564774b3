// Extends the Node.js launcher for a replay of saved steps. `orrery debug` first checks the program's
// output, and the launcher reports the stack behind each line. It then starts the program again
// under `node inspect`, with the steps in a file. With --trace, it writes the records that
// observer/cli/programs/debug_trace.h describes instead.
'use strict';

const { existsSync, readFileSync } = require('node:fs');
const { basename } = require('node:path');
const { inspect } = require('node:util');
const { Worker } = require('node:worker_threads');
const { isOwn, originalPlace, programFolder, stackNote, toPath, translateStackTrace } = require('./sources.cjs');
const { link, world } = require('./world.cjs');

const VALUE_MAX = 120;
const folder = programFolder();
const { write } = link;

function currentCalls() {
    const { prepareStackTrace, stackTraceLimit } = Error;
    Object.assign(Error, { prepareStackTrace: (_, calls) => calls, stackTraceLimit: 30 });
    const calls = new Error().stack;
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
    return calls.map((call) => [
        call.getFileName(),
        call.getLineNumber(),
        call.getColumnNumber(),
        call.getFunctionName(),
    ]);
}

function sampleStacks(fromUs) {
    const { read } = link;
    let sampler;
    link.read = () => {
        const line = read();
        if (!sampler && line.startsWith(`{"now":${fromUs},`)) {
            sampler = new Worker(`${__dirname}/sampler.cjs`, { stdout: true, stderr: true });
            sampler.unref();
        }
        return line;
    };
}

function reportStacks() {
    const unfinished = ['', '', ''];
    let notes = '';
    link.observe = (fd, text) => {
        const lines = (unfinished[fd] + text).split('\n');
        unfinished[fd] = lines.pop();
        for (const line of lines) notes += `${stackNote(currentCalls())}${line}\n`;
    };
    link.write = (fd, text) => {
        write(fd, fd === 1 ? notes + text : translateStackTrace(text));
        if (fd === 1) notes = '';
    };
    process.on('uncaughtExceptionMonitor', (error) => {
        const fatal = process.listenerCount('uncaughtException') === 0;
        if (fatal && error instanceof Error) error.stack = translateStackTrace(error.stack);
    });
    if (process.env.ORRERY_REPLAY_STUCK) sampleStacks(process.env.ORRERY_REPLAY_STUCK);
    const { read } = link;
    link.read = () => {
        const line = read();
        write(1, `@launcher node\n@folder ${folder}\n`);
        link.read = read;
        return line;
    };
}

// Sets a breakpoint at every place in the user's files.
function breakEverywhere() {
    const session = new (require('node:inspector').Session)();
    const files = new Map();
    const breakpoints = [];
    const breakFrom = (start) =>
        session.post('Debugger.getPossibleBreakpoints', { start }, (_, { locations = [] } = {}) => {
            for (const location of locations)
                session.post('Debugger.setBreakpoint', { location }, (_, set) => set && breakpoints.push(set));
            if (locations.length >= 1000) breakFrom(locations.at(-1)); // V8 lists no more at a time.
        });
    const breakInScript = ({ params: { url, scriptId } }) => {
        if (!isOwn(toPath(url))) return;
        files.set(scriptId, toPath(url));
        breakFrom({ scriptId, lineNumber: 0 });
    };
    const loaded = [];
    session.connect();
    session.on('Debugger.scriptParsed', (script) => loaded.push(script));
    session.post('Debugger.enable');
    session.removeAllListeners().on('Debugger.scriptParsed', breakInScript);
    loaded.forEach(breakInScript);
    return { session, breakpoints, files };
}

function stopInOwnCode(onStop) {
    const { session, breakpoints } = breakEverywhere();
    session.once('Debugger.paused', () => {
        session.removeAllListeners();
        for (const { breakpointId } of breakpoints) session.post('Debugger.removeBreakpoint', { breakpointId });
        onStop();
    });
}

function describe(value) {
    const text = inspect(value, { breakLength: Infinity, compact: true, depth: 3, customInspect: false });
    return text.slice(0, VALUE_MAX).replaceAll('\n', ' ') + (text.length > VALUE_MAX ? '...' : '');
}

// Returns the value behind one of the inspector's handles.
function resolve(session, { objectId, value, unserializableValue }) {
    if (!objectId) return unserializableValue ? parseFloat(unserializableValue) : value;
    const functionDeclaration = "function () { process[Symbol.for('orrery.value')] = this; }";
    session.post('Runtime.callFunctionOn', { objectId, functionDeclaration });
    return process[Symbol.for('orrery.value')];
}

// Lists the local variables that differ from those in `known`, and updates it.
function changedVariables(session, frame, known) {
    const scopes = frame.scopeChain.slice(0, frame.scopeChain.findIndex(({ type }) => type === 'local') + 1);
    const variables = Object.assign({}, ...scopes.reverse().map(({ object }) => resolve(session, object)));
    const changes = [];
    for (const [name, value] of Object.entries(variables)) {
        if (typeof value === 'function' || value === undefined) continue;
        const text = describe(value);
        if (known.get(name) !== text) changes.push(`${name} = ${text}`);
        known.set(name, text);
    }
    return changes.join(', ');
}

// `calls` holds the state of each of the user's functions on the stack.
function traceLines(calls) {
    const { session, files } = breakEverywhere();
    const sources = {};
    const linesOf = (path) => (sources[path] ??= existsSync(path) ? readFileSync(path, 'utf8').split('\n') : []);
    session.on('Debugger.paused', ({ params: { callFrames } }) => {
        const [frame, ...callers] = callFrames.filter(({ location }) => files.has(location.scriptId));
        if (frame !== callFrames[0]) return;
        const { location, functionLocation, functionName, returnValue } = frame;
        const script = files.get(location.scriptId);
        const [path, line] = originalPlace(script, location.lineNumber + 1, location.columnNumber + 1);
        if (!isOwn(path)) return; // A bundle also contains libraries.
        const place = `${path.startsWith(folder) ? path.slice(folder.length) : basename(path)}:${line}`;
        // A callback within one line, as in filter(), would only repeat that line.
        if (!functionName && calls[callers.length - 1]?.place === place) return;
        const source = linesOf(path)[line - 1] ?? '';
        const depth = callers.length;
        const record = (kind, at, text) => write(1, `@trace ${kind} ${depth}\t${at}\t${text}\n`);
        const id = JSON.stringify(functionLocation);
        const call = calls[depth]?.id === id ? calls[depth] : { id, known: new Map() };
        const changes = changedVariables(session, frame, call.known);
        const start = functionLocation?.lineNumber ?? 0;
        const type = /\.on\((['"])(\w+)\1, *(async *)?$/.exec(
            linesOf(script)[start]?.slice(0, functionLocation?.columnNumber),
        );
        const name =
            functionName ||
            (type ? `the ${type[2]} handler` : `the function at line ${originalPlace(script, start + 1, Infinity)[1]}`);
        if (!call.place) record('call', place, name + (changes && `, with ${changes}`));
        else if (changes) record('value', call.place, changes);
        if (call.place !== place && /\w/.test(source)) record('line', place, source);
        if (returnValue && returnValue.type !== 'undefined' && returnValue.subtype !== 'promise')
            record('return', place, `returns ${describe(resolve(session, returnValue))}`);
        calls.length = depth;
        if (!returnValue) calls.push(Object.assign(call, { place }));
    });
}

function trace(path, first) {
    const steps = readFileSync(path, 'utf8').split(/(?<=\n)/);
    const calls = [];
    let step = -1;
    link.read = () => {
        if (++step === first) traceLines(calls);
        if (step >= first && step < steps.length) write(1, '@trace step\n');
        calls.length = 0;
        return steps[step] ?? '';
    };
    link.write = () => {};
}

function debug(path, target) {
    const steps = readFileSync(path, 'utf8').split(/(?<=\n)/);
    let step = -1;
    const explainDelay = () => {
        const seconds = ((world.nowUs - Number(process.env.ORRERY_DEBUG_CLOCK_OFFSET ?? 0)) / 1e6).toFixed(3);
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

const { ORRERY_DEBUG_STEPS, ORRERY_DEBUG_STOP, ORRERY_DEBUG_TRACE } = process.env;
if (ORRERY_DEBUG_STEPS) (ORRERY_DEBUG_TRACE ? trace : debug)(ORRERY_DEBUG_STEPS, Number(ORRERY_DEBUG_STOP));
else reportStacks();
