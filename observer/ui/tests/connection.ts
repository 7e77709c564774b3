// A run's Unix socket, which carries messages as [length, 4 bytes little-endian][message].
import { create, fromBinary, toBinary, type MessageInitShape } from '@bufbuild/protobuf';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { AskSchema, TellSchema, type Tell } from '../src/wire/gen/session_pb';

export class Connection {
    private asked = 0n;
    private received = Buffer.alloc(0);
    private readonly inbox: Tell[] = [];

    constructor(private readonly socket: Socket) {
        socket.on('data', (bytes: Buffer) => {
            let rest = Buffer.concat([this.received, bytes]);
            while (rest.length >= 4 && rest.length >= 4 + rest.readUInt32LE()) {
                const end = 4 + rest.readUInt32LE();
                this.inbox.push(fromBinary(TellSchema, new Uint8Array(rest.subarray(4, end))));
                rest = rest.subarray(end);
            }
            this.received = rest;
        });
    }

    send(kind: MessageInitShape<typeof AskSchema>['kind']): bigint {
        const bytes = toBinary(AskSchema, create(AskSchema, { id: ++this.asked, kind }));
        const length = Buffer.alloc(4);
        length.writeUInt32LE(bytes.length);
        this.socket.write(Buffer.concat([length, bytes]));
        return this.asked;
    }

    /** Removes the first message that `wanted` accepts. */
    async take(wanted: (tell: Tell) => boolean): Promise<Tell['kind']> {
        while (!this.inbox.some(wanted)) await once(this.socket, 'data');
        return this.inbox.splice(this.inbox.findIndex(wanted), 1)[0]!.kind;
    }

    ask(kind: MessageInitShape<typeof AskSchema>['kind']): Promise<Tell['kind']> {
        const id = this.send(kind);
        return this.take((tell) => tell.id === id);
    }
}
