// Tests the URLs and commands that carry a share link.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { parseRoute, routeText } from '../src/model/route';
import { incidentOfEvent, shareOptions } from '../src/model/share';
import { IncidentSchema } from '../src/wire/gen/incident_pb';

const link = '2Fv06I-NiNdAz1DMQquLKFmCVSud_Kz';

describe('a share link', () => {
    it('preserves the time, event and view in its route', () => {
        const all = [{}, { at: 2.500000499 }, { at: 2.5, event: 1323, instrument: true }, { instrument: true }];
        for (const look of all)
            expect(parseRoute(routeText({ page: 'link', link, ...look }))).toEqual({ page: 'link', link, ...look });
        expect(parseRoute('#/link/')).toEqual({ page: 'catalogue' });
    });
    it('names an incident by its root, by one of its steps or by the command that led to it', () => {
        const incidents = [
            { id: 1, event: 10, steps: [{ event: 10 }, { event: 40 }, { event: 60 }] },
            { id: 2, event: 21, background: true },
            { id: 3, event: 23 },
            { id: 4, event: 60 },
        ].map((incident) => create(IncidentSchema, incident));
        const found = [10, 40, 20, 60, 99].map((event) => incidentOfEvent(incidents, event)?.id);
        expect(found).toEqual([1, 1, 3, 4, undefined]);
    });
    it('includes the URL of a static site, but never the URL of an installed observer', () => {
        const [address, command] = shareOptions(link, { at: 1 }, true, 'https://example.org/orrery/?x#/lab/heartbeat');
        expect(address?.text).toBe(`https://example.org/orrery/?x#/link/${link}?at=1`);
        expect(command?.text).toBe(`orrery open ${link}`);
        const own = shareOptions(link, {}, false, 'http://127.0.0.1:7400/#token=secret&run=calm-otter').map(
            (w) => w.text,
        );
        expect(own).toEqual([`orrery open ${link}`, `#/link/${link}`]);
    });
});
