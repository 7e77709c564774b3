// Makes a folder of plain files in which the page and its observer are, for any web server and under any address:
// node site.mjs MODULES ORRERY SOURCES DATA NOTICES OUT. MODULES is the folder with the WebAssembly modules, ORRERY is the
// native program, SOURCES is the checkout, DATA holds texts that some labs read, and NOTICES is a file with
// the licenses of the modules' C libraries. It is run in the folder that the page was built in.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build, createServer } from 'vite';

const [modules, orrery, sources, data, notices, out] = process.argv.slice(2).map(path => resolve(path));
if (!out) throw new Error('usage: node site.mjs MODULES ORRERY SOURCES DATA NOTICES OUT');
const [module, labs, assignments] = [join(modules, 'orrery.wasm'), join(sources, 'labs'), join(sources, 'assignments')];

process.env.NODE_ENV = 'production'; // or a page that is built beside a server of vite is one for developers

const policy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; style-src 'self'; font-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'";
const single = 'single.html.gz'; // the page as one file, which an exported run is put into: embed.mjs has made it

const hashOf = bytes => createHash('sha256').update(bytes).digest('hex');
/** What a browser has kept of an older site has another address. */
const asOf = bytes => `?v=${hashOf(bytes).slice(0, 12)}`;

function labTexts(file) {
    const names = readdirSync(labs).filter(name => existsSync(join(labs, name, file))).sort();
    return Object.fromEntries(names.map(name => [name, readFileSync(join(labs, name, file), 'utf8')]));
}

/** The paths of the files in a subfolder of each lab. */
function partsOf(subfolder) {
    const folders = readdirSync(labs).map(name => join(name, subfolder)).filter(folder => existsSync(join(labs, folder))).sort();
    return folders.flatMap(folder => readdirSync(join(labs, folder)).sort().map(file => join(folder, file)));
}
const textOf = path => readFileSync(join(labs, path), 'utf8');

/** Only the keys that the list of tasks shows. */
function summaryOf(task) {
    const keys = task.match(/^(title|promise):.*\n( +\S.*\n)*/gm) ?? [];
    return `${keys.join('')}task: {kind: ${/^ +kind: (cause|tune|diagnose)\b/m.exec(task)?.[1] ?? 'cause'}}\n`;
}

const chapterTexts = () => Object.fromEntries([
    ...partsOf('chapters').map(path => [path, textOf(path)]),
    ...partsOf('tasks').map(path => [path.replace('/tasks/', '/summaries/'), summaryOf(textOf(path))]),
]);

/** What `read` returns for each assignment, by name. */
async function eachAssignment(read) {
    const all = {};
    for (const name of readdirSync(assignments).sort()) all[name] = await read(name, file => readFileSync(join(assignments, name, file), 'utf8'));
    return all;
}
const assignmentSummaries = await eachAssignment((_, text) => text('assignment.yaml').match(/^(title|summary|order|series|explainer):.*\n( +\S.*\n)*/gm).join(''));

/* A first visit needs no task, and at most one guide. */
const onDemand = [...Object.keys(labTexts('guide.md')).map(name => join(name, 'guide.md')), ...partsOf('tasks')]
    .map(name => ({ name, to: `data/${name.replaceAll('/', '.')}`, bytes: readFileSync(join(labs, name)) }));

/** By name: what it is, and where it will lie. One that a server takes for packed would reach the page unpacked. */
function dataFiles() {
    const files = readdirSync(data).filter(name => statSync(join(data, name)).isFile()).map(name => [name, join(data, name)]);
    if (existsSync(single)) files.push([single, single]);
    return files.map(([name, from]) => dataFile(name, readFileSync(from)));
}
const dataFile = (name, bytes) => ({ name, to: `data/${name.replace(/\.gz$/, '.packed')}`, bytes });

const remote = files => Object.fromEntries(files.map(({ name, to, bytes }) => [name, { size: bytes.length, url: to + asOf(bytes) }]));
const list = () => ({ mark, labs: labTexts('lab.yaml'), chapters: chapterTexts(), assignments: assignmentSummaries, onDemand: remote(onDemand), data: remote(texts) });

const folder = mkdtempSync(join(tmpdir(), 'orrery-site-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

const vite = await createServer({ server: { middlewareMode: true, hmr: false, ws: false, watch: null }, optimizeDeps: { noDiscovery: true }, appType: 'custom', logLevel: 'warn' });
const { firstCalls, scenariosOf } = await vite.ssrLoadModule('/scripts/alone.ts').finally(() => vite.close());

/** What a first lab calls of the module, and the rest, which comes when something of it is called. */
async function split(whole) {
    const at = name => join(folder, name);
    const has = ['simd', 'bulk-memory', 'sign-ext', 'nontrapping-float-to-int', 'mutable-globals'].map(name => `--enable-${name}`);
    const wasmSplit = (...words) => execFileSync('wasm-split', [whole, ...has, ...words], { stdio: 'inherit' });
    wasmSplit('--instrument', '-o', at('told'));
    const module = new WebAssembly.Module(readFileSync(at('told')));
    writeFileSync(at('calls'), await firstCalls({ ...list(), module }, url => [...texts, ...onDemand].find(({ to }) => to === url).bytes));
    wasmSplit(`--profile=${at('calls')}`, '--export-prefix=%', '-o1', at('first'), '-o2', at('rest'));
    return [readFileSync(at('first')), readFileSync(at('rest'))];
}

/** The files that the workbench downloads when it opens: see src/workbench/course.ts. */
async function workbenchFiles() {
    const workbench = readFileSync(join(modules, 'workbench.wasm'));
    const module = new WebAssembly.Module(workbench);
    const course = {
        library: readFileSync(join(sources, 'starters/javascript/orrery.js'), 'utf8'),
        assignments: await eachAssignment(async (name, text) => {
            execFileSync(orrery, ['new', name, join(folder, name), '--language', 'javascript']);
            const [yaml, starter] = [text('assignment.yaml'), readFileSync(join(folder, name, 'node.js'), 'utf8')];
            return { yaml, starter, statement: text('statement.md'), scenarios: await scenariosOf(module, name, yaml) };
        }),
    };
    const files = { course: JSON.stringify(course), workbench, quickjs: readFileSync('node_modules/quickjs-wasi/quickjs.wasm') };
    return Object.fromEntries(Object.entries(files).map(([id, bytes]) => [id, { to: `data/${id}.packed`, bytes: gzipSync(bytes) }]));
}

/** The notices of everything from npm that the site contains, of its fonts and of its C libraries. */
function licenses() {
    const folders = [...bundledPackages].sort();
    // The package of protobuf-es has no license file, so its notices come from its sources.
    const protobuf = ['index.js', 'wire/varint.js'].map(file => `node_modules/@bufbuild/protobuf/dist/esm/${file}`);
    const files = folders.flatMap(path => readdirSync(path).filter(file => /^LICENSE/i.test(file)).map(file => join(path, file)));
    const notice = path => (protobuf.includes(path) ? /^(\/\/.*\n)+/.exec(readFileSync(path, 'utf8'))[0] : readFileSync(path, 'utf8'));
    const quickjs = 'The engine in quickjs-wasi is QuickJS-NG. It is licensed under the same MIT terms as quickjs-wasi, and is ' +
        'copyright Fabrice Bellard, Charlie Gordon, Ben Noordhuis and Saúl Ibarra Corretgé. Its Unicode tables ' +
        'are copyright Unicode, Inc., under the Unicode License v3 (https://www.unicode.org/license.txt).';
    const sections = [...files, ...protobuf, 'src/style/fonts/OFL.txt'].map(path => `== ${path.replace('node_modules/', '')} ==\n\n${notice(path)}`);
    return [`== Orrery ==\n\n${readFileSync(join(sources, 'LICENSE'), 'utf8')}`, ...sections, `== QuickJS ==\n\n${quickjs}\n`, readFileSync(notices, 'utf8')].join('\n');
}

const texts = dataFiles();
const mark = parseInt(hashOf(readFileSync(module)).slice(0, 10), 16);
const [code, rest] = await split(module);
texts.push(dataFile('rest.wasm', rest));

const beside = {
    name: 'beside',
    transformIndexHtml: {
        order: 'post',
        handler: html => html
            .replace('<meta charset="utf-8">', tag => `${tag}\n<meta http-equiv="Content-Security-Policy" content="${policy}">`)
            .replace('</title>', tag => `${tag}\n${wanted}`)
            .replace('a running cluster', 'a simulated cluster'),
    },
};
const begins = {
    name: 'begins',
    transformIndexHtml: { order: 'pre', handler: html => html.replace('/src/main.ts', '/src/tab/start.ts') },
};

const bundledPackages = new Set(['node_modules/quickjs-wasi']); // Its engine is copied instead of imported.
const notePackages = {
    name: 'note-packages',
    moduleParsed({ id }) {
        const folder = /node_modules\/(@[^/]+\/)?[^/]+/.exec(id)?.[0];
        if (folder) bundledPackages.add(folder);
    },
};

/** Zopfli writes ordinary gzip files, about 5% smaller than zlib's. It reads only from files. */
function pack(to, what) {
    writeFileSync(join(folder, to), what);
    return { to, bytes: execFileSync('zopfli', ['--i1', '-c', join(folder, to)], { maxBuffer: Infinity }) };
}
const first = { module: pack('orrery.packed', code), labs: pack('labs.packed', JSON.stringify(list())) };
const later = await workbenchFiles();
const links = (files, attributes) => Object.entries(files).map(([id, { to, bytes }]) => `<link id="${id}" ${attributes} href="./${to}${asOf(bytes)}">\n`).join('');
const wanted = links(first, 'rel="preload" as="fetch" crossorigin') + links(later, 'rel="related"');
await build({
    mode: 'tab', logLevel: 'warn', plugins: [begins, beside, notePackages], worker: { format: 'es', plugins: () => [notePackages] },
    build: { outDir: out, emptyOutDir: true, chunkSizeWarningLimit: 700 },
});
writeFileSync(join(out, 'licenses.txt'), licenses());
mkdirSync(join(out, 'data'));
for (const { to, bytes } of [...Object.values({ ...first, ...later }), ...texts, ...onDemand]) writeFileSync(join(out, to), bytes);
