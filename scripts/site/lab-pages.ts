import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createTranslate, inEnglish } from '../../src/base/index.ts';
import { korean } from '../../src/base/korean.ts';
import { linksFile, workerFile } from '../../src/editor/web/lab-pages/addresses.ts';
import { describeClosedLab, formatNoticePage } from '../../src/editor/web/lab-pages/notice-page.ts';

/** Copies the scripts for the lab's pages from a folder of bundles into the site. */
export function writePageScripts(bundles: string, site: string): void {
  const closedPage = formatNoticePage([inEnglish, createTranslate(korean)].map(describeClosedLab));
  const worker = readFileSync(path.join(bundles, workerFile), 'utf8');
  writeFileSync(path.join(site, workerFile), `self.closedPage=${JSON.stringify(closedPage)};\n${worker}`);
  cpSync(path.join(bundles, linksFile), path.join(site, linksFile));
}
