// Relates the places in a running Node.js program to the user's source files, for a replay.
'use strict';

const { existsSync, readFileSync, realpathSync } = require('node:fs');
const { SourceMap } = require('node:module');
const { dirname, resolve } = require('node:path');
const { fileURLToPath, pathToFileURL } = require('node:url');

const FRAMES_MAX = 3;
const launchers = realpathSync(__dirname) + '/';
const maps = new Map();

const toPath = (name) => (name?.startsWith('file:') ? fileURLToPath(name) : (name ?? ''));
const isOwn = (path) => path[0] === '/' && !path.startsWith(launchers) && !/\/node_modules\/|\/orrery\.js$/.test(path);

// Node's --enable-source-maps would also change error.stack, which a recorded message may contain.
function readSourceMap(path) {
    try {
        const link = /^\/\/# sourceMappingURL=(.+)/m.exec(readFileSync(path, 'utf8'))[1];
        const inline = link.startsWith('data:');
        const file = inline ? path : fileURLToPath(new URL(link, pathToFileURL(path)));
        const payload = JSON.parse(inline ? Buffer.from(link.split(',')[1], 'base64') : readFileSync(file));
        const sources = payload.sources.map((source) => resolve(dirname(file), payload.sourceRoot ?? '', source));
        return sources.some(existsSync) ? new SourceMap({ ...payload, sources }) : null;
    } catch {
        return null; // The file has no usable map.
    }
}

// Returns the path and line from which a place was compiled. Lines and columns count from 1.
function originalPlace(path, line, column) {
    if (!maps.has(path)) maps.set(path, isOwn(path) ? readSourceMap(path) : null);
    const entry = maps.get(path)?.findEntry(line - 1, column - 1);
    return entry?.originalSource ? [entry.originalSource, entry.originalLine + 1] : [path, line];
}

const translateStackTrace = (text) =>
    text.replace(
        /^( +at (?:.*? \()?)((?:file:)?\/.*):(\d+):(\d+)/gm,
        (_, start, file, line, column) => `${start}${originalPlace(toPath(file), line, column).join(':')}:${column}`,
    );

// Returns the start of a line for observer/course/replay.c. Each call is [file, line, column, function], innermost first.
function stackNote(calls) {
    const frames = calls
        .map(([file, line, column, name]) => [...originalPlace(toPath(file), line, column), name || '<anonymous>'])
        .filter(([path]) => isOwn(path));
    return `@stack ${JSON.stringify(frames.slice(0, FRAMES_MAX).reverse())}\t`;
}

function programFolder() {
    const main = existsSync(process.argv[1] ?? '') ? realpathSync(process.argv[1]) : '';
    return dirname(originalPlace(main, Infinity, 1)[0]) + '/';
}

module.exports = { isOwn, originalPlace, programFolder, stackNote, toPath, translateStackTrace };
