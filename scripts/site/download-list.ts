import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { linksFile } from '../../src/editor/web/lab-pages/addresses.ts';
import { type DownloadList, largeFileName, packedEnding } from '../../src/editor/web/offline/protocol.ts';
import { handbookFileOf } from './index-page.ts';

/** CloudFront compresses no larger file. */
const compressedBytesMax = 10_000_000;

/** The paths of all files below a folder, with slashes. */
export function listFilesBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/'))
    .sort();
}

/** Adds the packed copy of the large file. Throws if another file is too large for a host to compress it. */
export function packLargeFile(folder: string): void {
  for (const name of listFilesBelow(folder)) {
    const file = path.join(folder, name);
    if (path.basename(file) === largeFileName) writeFileSync(file + packedEnding, gzipSync(readFileSync(file)));
    else if (statSync(file).size > compressedBytesMax) throw new Error(`${name} is too large for some hosts`);
  }
}

/** Lists what a site needs without its host. `start` has paths below the site, and each must be a file of `folders`. */
export function listDownloads(site: string, folders: readonly string[], start: readonly string[]): DownloadList {
  const files = folders.flatMap((folder) => listFilesBelow(path.join(site, folder)).map((file) => `${folder}/${file}`));
  const lacking = start.find((file) => !files.includes(file));
  if (lacking !== undefined) throw new Error(`the site has no ${lacking}`);
  return {
    start,
    rest: files.filter((file) => !start.includes(file) && !file.endsWith(packedEnding)),
    pages: [linksFile, handbookFileOf('en'), handbookFileOf('ko'), 'NOTICE.txt'],
  };
}
