// Display labels for menu choices. Each key is the raw value, or SETTING=VALUE if the label applies to only one
// setting.
const labels = new Map(
    Object.entries({
        true: 'On',
        false: 'Off',
        on: 'On',
        off: 'Off',
        "''": 'Not set',
        'cut=0': 'None',
        'cut=1': 'Layer 1',
        'grain=multiply': 'One multiplication',
        'grain=phase': 'One layer',
        'grain=example': 'One example',
        'grain=step': 'One training step',
        relu: 'ReLU',
        xor: 'XOR',
        sgd: 'SGD',
        crc32: 'CRC32',
        'by-chain': 'At the database',
        'in-edge': 'In the frontend',
        'in-orders': 'In the orders service',
        'in-stock': 'In the inventory service',
        'role=load': 'clients',
        'role=edge': 'frontend',
        'role=stock': 'inventory',
        'way=ring': 'Hash ring',
        'way=remainder': 'Hash mod N',
        'way=jump': 'Jump hash',
        'way=bounded': 'Bounded loads',
        'push-pull': 'Push-pull',
        'way=basic': 'Basic 2PC',
        'exchange=whole': 'Full state',
        'exchange=tree': 'Merkle tree',
        'clock=hybrid': 'Hybrid clock',
        'clock=lamport': 'Lamport clock',
        'clock=wall': 'Wall clock',
        'detector=fixed': 'Fixed timeout',
        'detector=adaptive': 'Adaptive timeout',
        'draw=zipf': 'Skewed (Zipf)',
        'acks=0': '0 (no wait)',
        'acks=1': '1 (leader)',
        'acks=all': 'all (ISR)',
        'shape=uneven': 'Random gaps',
        'shape=boundary': 'Boundary bursts',
        'shape=tenants': 'Two tenants',
        'shape=silent': 'Off',
        'share=alone': 'Not shared',
        'share=exact': 'One owner per key',
        'share=local': 'Periodic sync',
        'list=r50k': 'r50k (GPT-2)',
        'list=cl100k': 'cl100k (GPT-4)',
        'list=o200k': 'o200k (GPT-4o)',
        'list=own': 'Learned in this run',
        'sync=group': 'Group commit',
        'sync=each': 'Every write',
        'sync=never': 'No fsync',
        'lose=all': 'All unsynced data',
        'lose=random': 'Some unsynced data',
        'full=full': 'On',
        'full=well': 'Off',
        'twopc.Logging record=PREPARED': 'Writing its prepare record',
        'twopc.Voted vote=YES': 'Voting yes',
        'send Ack': 'Acknowledging the decision',
        'twopc.Logging record=COMMIT': 'Writing the commit record',
        'twopc.Decided outcome=COMMITTED': 'The commit point',
        'twopc.Logging record=END': 'Writing the end record',
        'append log=wal': 'Appending to the log',
        'written log=wal': 'The write, before fsync',
        'durable log=wal': 'The end of fsync',
        'kv.PageFlush': 'Flushing a page',
        'kafka.Appended': 'Appending a record',
        'kafka.Confirmed': 'Acknowledging a record',
    }),
);

/** Returns the name that the pictures use for a node's role. */
export const roleLabel = (role: string): string => labels.get(`role=${role}`) ?? role;

/** Returns the display label for a menu choice. Omit `setting` if the choice is a command argument, such as a key, so
 * that it is not capitalized. */
export function choiceLabel(choice: string, unit: string, setting = ''): string {
    if (unit === 'interval') return choice === '0' ? 'Off' : `Every ${choice} ms`;
    const label = labels.get(`${setting}=${choice}`) ?? labels.get(choice);
    if (label) return label;
    if (!setting) return choice.replace(/^send (?=[A-Z])/, 'Sending ').replace(/^receive (?=[A-Z])/, 'Receiving ');
    return choice.replace(/^[a-z]/, (first) => first.toUpperCase()).replace(/\b-/g, ' ');
}
