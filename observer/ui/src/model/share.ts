// A simulated run as a link: some hundred letters that are the whole run.
import { create } from '@bufbuild/protobuf';
import { ShareAskSchema } from '../wire/gen/session_pb';
import type { Answer, Question } from '../wire/socket';
import { routeText, type Spot } from './route';

/** Where whoever shares it looks. */
export type Look = Spot & { instrument?: boolean };

/** One way to pass it on, and what to do with it. */
export interface Passed {
    text: string;
    name: string;
    say: string;
}

/** Rejects with the observer's sentence where the run fits into none. */
export async function shared(ask: (question: Question) => Promise<Answer>): Promise<string> {
    const answer = await ask({ case: 'share', value: create(ShareAskSchema) });
    return answer.case === 'shared' ? answer.value.link : '';
}

/** A page of plain files is the same for all, and its address is part of the link. That of an observer is of this machine,
 *  and lets in: it is never passed on. `page`: the address that is shown. */
export function ways(link: string, look: Look, inTab: boolean, page: string): Passed[] {
    const fragment = routeText({ page: 'link', link, ...look });
    const command = { text: `orrery open ${link}`, name: 'Command', say: 'for an installed copy of Orrery' };
    if (inTab) return [{ text: page.replace(/#.*$/s, '') + fragment, name: 'URL', say: 'for any browser' }, command];
    return [command, { text: fragment, name: 'URL fragment', say: 'to append to the URL of an Orrery website' }];
}
