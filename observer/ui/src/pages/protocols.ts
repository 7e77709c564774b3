// The protocols' titles, in the order in which the sandbox form lists them.
const titles = new Map([
    ['heartbeat', 'Heartbeat'],
    ['kv', 'Write-Ahead Log'],
    ['quorum', 'Majority Quorum'],
    ['raft', 'Raft'],
    ['twopc', 'Two-Phase Commit'],
    ['cap', 'CAP Theorem'],
    ['lamport', 'Lamport Clock'],
    ['eventual', 'Eventual Consistency'],
    ['gossip', 'Gossip'],
    ['hashing', 'Consistent Hashing'],
    ['limiter', 'Rate Limiting'],
    ['breaker', 'Circuit Breaker'],
    ['kafka', 'Kafka'],
    ['tokenization', 'Tokenization'],
    ['attention', 'Attention'],
    ['distilbert', 'DistilBERT'],
    ['backpropagation', 'Backpropagation'],
    ['producer', 'Kafka Producer'],
    ['consumer', 'Kafka Consumer'],
    ['worker', 'Kafka Stream Processor'],
    ['caller', 'Register Client'],
    ['teller', 'Bank Client'],
]);

// Client protocols. They only send requests to another protocol's servers, so they cannot run alone.
const clients = new Set(['producer', 'consumer', 'worker', 'caller', 'teller']);

export const protocolTitle = (name: string): string => titles.get(name) ?? name;

/** Sorts protocols in the order of `titles`, with unlisted protocols last. Client protocols are left out. */
export function inFormOrder<T extends { name: string }>(protocols: readonly T[]): T[] {
    const titled = [...titles.keys()].flatMap((name) => protocols.filter((p) => p.name === name));
    return [...titled.filter((p) => !clients.has(p.name)), ...protocols.filter((p) => !titles.has(p.name))];
}
