// A minimal static web server. It serves gzipped files under a subpath, and knows only a few content types.
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

const types: Record<string, string> = {
    '.html': 'text/html',
    '.js': 'text/javascript',
    '.css': 'text/css',
    '.svg': 'image/svg+xml',
};
const packed = new Set(['.woff2']);
const isWeights = (file: string): boolean => /distilbert-\w+\.bin$/.test(file); // They hardly compress.
const under = '/some/where/';

export interface Served {
    address: string;
    sent: { path: string; bytes: number }[]; // The sizes are after compression.
    end: () => void;
}

const kept = new Map<string, Buffer>(); // This cache keeps compression time out of the measurements.
function zipped(file: string): Buffer {
    const bytes = kept.get(file) ?? gzipSync(readFileSync(file));
    kept.set(file, bytes);
    return bytes;
}

export async function serve(folder: string): Promise<Served> {
    const sent: Served['sent'] = [];
    const server = createServer((request, answer) => {
        const { pathname } = new URL(request.url ?? '', 'http://plain');
        const path = pathname.endsWith('/') ? `${pathname}index.html` : pathname;
        const file = join(folder, path.slice(under.length));
        if (!path.startsWith(under) || !existsSync(file)) {
            sent.push({ path, bytes: 0 });
            answer.writeHead(404).end();
            return;
        }
        const zips = !packed.has(extname(file)) && !isWeights(file);
        const bytes = zips ? zipped(file) : readFileSync(file);
        sent.push({ path: path.slice(under.length), bytes: bytes.length });
        answer
            .writeHead(200, {
                'content-type': types[extname(file)] ?? 'application/octet-stream',
                ...(zips ? { 'content-encoding': 'gzip' } : {}),
            })
            .end(bytes);
    });
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
    const { port } = server.address() as AddressInfo;
    return { address: `http://127.0.0.1:${port}${under}`, sent, end: () => void server.close() };
}
