<!-- Draws what each node of a SWIM cluster believes, below the messages that led to those beliefs. -->
<script module lang="ts">
    export const parts = [
        // These parts choose the messages. By default, they are those that spread claims about the selected member.
        ...['healthy', 'accused', 'accuser', 'seat'],
        // The subjects of captions.
        ...['pings', 'suspected', 'dead', 'alive', 'refutation', 'lost-claim', 'sales', 'sellers', 'peers', 'member'],
    ];
</script>

<script lang="ts">
    import { isDead } from '../../../model/processes';
    import type { PictureProps } from '../../../walk/picture';
    import { Rank } from '../../../wire/gen/gossip_pb';
    import { processLabel } from '../../shared/cluster';
    import { fitText } from '../../shared/labels';
    import { pictureScale } from '../../shared/scale';
    import type { Column } from '../../shared/sequence';
    import SequenceDiagram from '../../shared/SequenceDiagram.svelte';
    import { memberList, type Gossip, type Member } from '../gossip';
    import { statusLabels } from '../membership-table';
    import { accusedRows, accuserRows, claimLabel, healthyRows, spreadRows, toneOf, updateRows } from './swim';

    type Heading = Omit<Column, 'node' | 'name' | 'life'>;

    let { state: s, at, width, height, show, nameOf }: PictureProps<Gossip> = $props();
    const { font, page } = $derived(pictureScale(width, height));
    const members = $derived(memberList(s));
    const about = $derived(members.find(({ node }) => show.has(`n${node}`))?.node ?? 0);
    const label = $derived(claimLabel(nameOf, show.has('incarnation')));

    function ownHeading(member: Member): Heading {
        const isDeaf = members.every(({ node }) => node === about || s.cuts.has(`${node}>${about}`));
        const number =
            show.has('incarnation') && member.node === about ? `#${Math.max(1, member.announcement.incarnation)}` : '';
        return {
            status: isDeaf ? ['cannot', 'hear peers'] : [processLabel(member) || 'running', number],
            tone: 'plain',
            subject: member.node === about ? 'member' : '',
        };
    }

    function beliefHeading(node: number, member: number): Heading {
        const change = s.changes.findLast((one) => one.node === node && one.about === member);
        const { rank = Rank.ALIVE, incarnation = 1 } = change ?? {};
        const heading = { tone: toneOf(rank), subject: 'peers' };
        const word = statusLabels[rank] ?? '';
        const status = fitText(page.w / members.length, font * 0.92, `“${nameOf(member)} ${word}”`, word);
        const number = show.has('incarnation') ? `#${incarnation}` : '';
        if (change?.rank !== Rank.SUSPECTED) return { ...heading, status: [status, number] };
        const left = Math.max(0, change.at + change.timeout - at);
        const seconds = `${(left / 1e9).toFixed(1)} s`;
        return {
            ...heading,
            status: [status, number ? `${number}, ${seconds}` : `${seconds} left`],
            timer: left / change.timeout,
        };
    }

    function sellerHeading({ node, records }: Member): Heading {
        const alive = members.map((other) => other.node).filter((other) => records[other]?.rank !== Rank.DEAD);
        const status: Heading['status'] = [alive.map(nameOf).join(' '), `seller: ${nameOf(alive[0] ?? node)}`];
        return alive[0] === node ? { status, tone: 'request', subject: 'sellers' } : { status, tone: 'plain' };
    }

    function heading(member: Member): Heading {
        if (show.has('seat')) return sellerHeading(member);
        if (member.node === about || isDead(member.life)) return ownHeading(member);
        if (show.has('accuser')) return beliefHeading(about, member.node);
        return { ...beliefHeading(member.node, about), initialTone: 'good' };
    }

    const columns = $derived(
        members.map((member) => ({
            node: member.node,
            name: nameOf(member.node),
            life: member.life,
            ...heading(member),
        })),
    );
    const scene = $derived.by(() => {
        const title = `What each node believes about ${nameOf(about)}`;
        if (show.has('seat'))
            return { title: 'The nodes that each node lists as alive', rows: updateRows(s), expectedRows: 6 };
        if (show.has('accuser'))
            return {
                title: `What ${nameOf(about)} believes about each node`,
                rows: accuserRows(s, about, label),
                expectedRows: 10,
            };
        if (show.has('healthy') && s.cuts.size === 0) return { title, rows: healthyRows(s), expectedRows: 6 };
        if (show.has('accused')) return { title, rows: accusedRows(s, about, label), expectedRows: 12 };
        return { title, rows: spreadRows(s, about, label), expectedRows: 10 };
    });
</script>

<svg class="picture" {width} {height}><SequenceDiagram {...scene} {columns} {at} box={page} {font} /></svg>
