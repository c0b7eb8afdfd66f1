import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createTranslate, inEnglish } from '../../src/base/index.ts';
import { korean } from '../../src/base/korean.ts';
import { linksFile, workerFile } from '../../src/editor/web/lab-pages/addresses.ts';
import {
  describeClosedLab,
  describeMissingPage,
  describePausedLab,
  formatNoticePage,
} from '../../src/editor/web/lab-pages/notice-page.ts';

/** Copies the scripts for the lab's pages from a folder of bundles into the site, and writes the page for a missing one. */
export function writePageScripts(bundles: string, site: string): void {
  const translators = [inEnglish, createTranslate(korean)];
  const pages = {
    closedPage: formatNoticePage(translators.map(describeClosedLab)),
    pausedPage: formatNoticePage(translators.map(describePausedLab)),
  };
  const worker = readFileSync(path.join(bundles, workerFile), 'utf8');
  writeFileSync(path.join(site, workerFile), `Object.assign(self,${JSON.stringify(pages)});\n${worker}`);
  // Without it, Cloudflare Pages answers each missing file with index.html.
  writeFileSync(path.join(site, '404.html'), formatNoticePage(translators.map(describeMissingPage)));
  cpSync(path.join(bundles, linksFile), path.join(site, linksFile));
}
