// The labels of slow and lossy links must fit their space and stay clear of each other.
import { describe, expect, it } from 'vitest';
import { clusterReducer, type ClusterState } from '../src/stages/shared/cluster';
import { linkLabel, ringLinks } from '../src/stages/shared/link-labels';

const withLoss = (from: number): ClusterState => ({
    ...clusterReducer.initial,
    rules: [{ from, to: 0, fault: 'loss', value: 0.2 }],
});
const labeledLinks = (nodes: number[], cluster: ClusterState): string[] =>
    ringLinks(nodes, cluster)
        .filter(({ labeled }) => labeled)
        .map(({ a, b }) => `${a}-${b}`);

describe('link labels', () => {
    it('drops the numbers, and then the whole label, as the room shrinks', () => {
        const link = { cut: false, delayNs: 500e6, loss: 0.2 };
        expect(linkLabel(link)).toMatch(/^\+500\sms, 20% loss$/);
        expect(linkLabel(link, 70)).toBe('slow, lossy');
        expect(linkLabel(link, 40)).toBe('');
    });

    it('labels every link of one faulty node', () => {
        expect(labeledLinks([1, 2, 3, 4, 5], withLoss(3))).toEqual(['1-3', '2-3', '3-4', '3-5']);
    });

    it('labels only one of two links that cross', () => {
        expect(labeledLinks([1, 2, 3, 4], withLoss(0))).toEqual(['1-2', '1-3', '1-4', '2-3', '3-4']);
    });
});
