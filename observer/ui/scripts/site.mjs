// Makes a folder of plain files in which the page and its observer are, for any web server and under any address:
// node site.mjs MODULE LABS DATA OUT. The module is the observer as WebAssembly; DATA holds texts that some labs read.
// It is run in the folder that the page was built in.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { build, createServer } from 'vite';

const [module, labs, data, out] = process.argv.slice(2).map(path => resolve(path));
if (!out) throw new Error('usage: node site.mjs MODULE LABS DATA OUT');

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
const list = () => ({ mark, labs: labTexts('lab.yaml'), chapters: chapterTexts(), onDemand: remote(onDemand), data: remote(texts) });

/** What a first lab calls of the module, and the rest, which comes when something of it is called. */
async function split(whole) {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-site-'));
    const at = name => join(folder, name);
    const has = ['simd', 'bulk-memory', 'sign-ext', 'nontrapping-float-to-int', 'mutable-globals'].map(name => `--enable-${name}`);
    const wasmSplit = (...words) => execFileSync('wasm-split', [whole, ...has, ...words], { stdio: 'inherit' });
    const vite = await createServer({ server: { middlewareMode: true, hmr: false, ws: false, watch: null }, optimizeDeps: { noDiscovery: true }, appType: 'custom', logLevel: 'warn' });
    try {
        wasmSplit('--instrument', '-o', at('told'));
        const { firstCalls } = await vite.ssrLoadModule('/scripts/alone.ts');
        const module = new WebAssembly.Module(readFileSync(at('told')));
        writeFileSync(at('calls'), await firstCalls({ ...list(), module }, url => [...texts, ...onDemand].find(({ to }) => to === url).bytes));
        wasmSplit(`--profile=${at('calls')}`, '--export-prefix=%', '-o1', at('first'), '-o2', at('rest'));
        return [readFileSync(at('first')), readFileSync(at('rest'))];
    } finally {
        await vite.close();
        rmSync(folder, { recursive: true });
    }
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

/** Zopfli writes ordinary gzip files, about 5% smaller than zlib's. It reads only from files. */
function pack(to, what) {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-site-'));
    try {
        writeFileSync(join(folder, to), what);
        return { to, bytes: execFileSync('zopfli', ['--i1', '-c', join(folder, to)], { maxBuffer: Infinity }) };
    } finally {
        rmSync(folder, { recursive: true });
    }
}
const first = { module: pack('orrery.packed', code), labs: pack('labs.packed', JSON.stringify(list())) };
const wanted = Object.entries(first).map(([id, { to, bytes }]) => `<link id="${id}" rel="preload" as="fetch" crossorigin href="./${to}${asOf(bytes)}">\n`).join('');
await build({
    mode: 'tab', logLevel: 'warn', plugins: [begins, beside], worker: { format: 'es' },
    build: { outDir: out, emptyOutDir: true },
});
mkdirSync(join(out, 'data'));
for (const { to, bytes } of [...Object.values(first), ...texts, ...onDemand]) writeFileSync(join(out, to), bytes);
