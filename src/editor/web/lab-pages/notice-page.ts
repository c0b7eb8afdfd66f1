import { escapeHtml, type Translate } from '../../../base/index.ts';

/** A heading, and what the user can do. */
export interface PageNotice {
  readonly title: string;
  readonly advice: string;
}

/** What a page of the lab says if no tab runs Drydock. */
export const describeClosedLab = (t: Translate): PageNotice => ({
  title: t('Drydock is not open'),
  advice: t('This page comes from the lab in Drydock’s tab. Open Drydock in this browser, and then reload this page.'),
});

/** What a page of the lab says if Drydock's tab is open, but does not answer. */
export const describePausedLab = (t: Translate): PageNotice => ({
  title: t('Drydock’s tab does not answer'),
  advice: t(
    'The browser may have paused it, as an iPad does with a tab that is out of sight. Put both tabs side by side, and then reload this page.',
  ),
});

/** What the host says for a file that it lacks. The lab's pages end here in a browser that has no lab. */
export const describeMissingPage = (t: Translate): PageNotice => ({
  title: t('This site has no such page'),
  advice: t('Check the address. A page of a lab opens only in the browser in which that lab runs.'),
});

/** The page that stands in for one that the lab can't give. Each notice is the same one in another language. */
export function formatNoticePage(notices: readonly PageNotice[]): string {
  const sections = notices.map(({ title, advice }) => `<h1>${escapeHtml(title)}</h1>\n<p>${escapeHtml(advice)}</p>`);
  return `<!DOCTYPE html>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>${escapeHtml(notices[0]?.title ?? '')}</title>
<style>
html { color-scheme: light dark; font: 16px/1.6 system-ui, sans-serif; word-break: keep-all; }
body { max-width: 34em; margin: 18vh auto; padding: 0 24px; }
h1 { font-size: 24px; }
</style>
${sections.join('\n')}
`;
}
