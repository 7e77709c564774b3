// Turns the relative links in a guide's Markdown into addresses within the page.
import { routeText, toRun } from '../model/route';

/** Returns the address of the guide or the chapter that a link in the guide `own` names, if it names one. */
export function linkHref(link: string, own: string): string | undefined {
    const [, lab = own, chapter] = /^(?:\.\.\/([a-z0-9-]+)\/|\.\/)?chapters\/([a-z0-9-]+)\.yaml$/.exec(link) ?? [];
    if (chapter) return toRun('lab', `${lab}/${chapter}`);
    const [isGuide, name = own, section] = /^(?:(?:\.\.\/([a-z0-9-]+)\/|\.\/)?guide\.md)?(?:#(.+))?$/.exec(link) ?? [];
    return isGuide ? routeText({ page: 'guide', name, ...(section ? { section } : {}) }) : undefined;
}
