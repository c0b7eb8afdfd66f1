/** The teacher's lessons beside index.html. Their address is fixed, so no link can make the site load others. */
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { messageOf } from '../../base/index.ts';
import { decodeTextFile } from '../../formats/index.ts';
import { tabFiles } from '../../platform/browser/files/tab-files.ts';
import { realClock } from '../../platform/real/clock.ts';
import type { PublishedLessons } from '../extension/runtime/runtime.ts';
import { t } from '../extension/ui/l10n.ts';
import { showWarning } from '../extension/ui/notifications.ts';
import { type ExportedFile, lessonsFileBytesMax, lessonsFileName, parseLessonsFile } from '../lessons/index.ts';
import { extensionPath } from './files/own-files.ts';
import { isHtml } from './offline/download.ts';

/** It is not stored, so it has only what the host or the copy has at this start. */
const publishedFolder = path.join(extensionPath, 'published-lessons');
/** The course map waits for the host, and a Wi-Fi without a connection gives no error. A first visit waits longer. */
const answerMsMax = 4000;
const downloadMsMax = 30_000;

type Fetched = { readonly type: 'bytes'; readonly bytes: Uint8Array } | { readonly type: 'missing' | 'unreachable' };

/**
 * Fetches and unpacks the site's lessons. If the host is gone, or its file is broken, it takes the copy of the last good
 * one. An empty copy means that the host had no file. Never rejects.
 */
export async function loadPublishedLessons(site: string): Promise<PublishedLessons> {
  // Several sites on one host share the stored files.
  const copy = path.join(homedir(), '.drydock', 'published', `${encodeURIComponent(new URL(site).pathname)}.json`);
  const report = (error: unknown) =>
    void showWarning(
      t(
        'This site’s {0} can’t be used. {1} The course works without it. Please tell your teacher.',
        lessonsFileName,
        messageOf(error),
      ),
      t('Close'),
    );
  try {
    const hasCopy = existsSync(copy);
    const fetched = await fetchLessons(site, hasCopy ? answerMsMax : downloadMsMax, hasCopy && statSync(copy).size > 0);
    if (fetched.type === 'bytes') unpack(parse(fetched.bytes));
    if (fetched.type !== 'unreachable') {
      storeCopy(copy, fetched.type === 'bytes' ? fetched.bytes : new Uint8Array());
      return { folder: publishedFolder, isCurrent: true };
    }
  } catch (error) {
    report(error);
  }
  try {
    if (existsSync(copy) && statSync(copy).size > 0) unpack(parse(readFileSync(copy)));
  } catch (error) {
    report(error); // a newer Drydock has stored it
  }
  return { folder: publishedFolder, isCurrent: false };
}

/** The site's `HostingSite.fetchPublishedFiles`. The lessons of this tab stay as they are. */
export async function fetchPublishedFiles(site: string): Promise<readonly ExportedFile[] | undefined> {
  const fetched = await fetchLessons(site, downloadMsMax, true);
  if (fetched.type !== 'bytes') return fetched.type === 'missing' ? [] : undefined;
  try {
    return parse(fetched.bytes);
  } catch {
    return undefined;
  }
}

/** mayHaveLessons: a missing file is believed only if the host still has the site. */
async function fetchLessons(site: string, waitMsMax: number, mayHaveLessons: boolean): Promise<Fetched> {
  const stopping = new AbortController();
  const options = { cache: 'no-cache', signal: stopping.signal } as const;
  let deadline = realClock.schedule(waitMsMax, () => stopping.abort());
  try {
    const answer = await fetch(site + lessonsFileName, options);
    if (answer.status >= 500) return { type: 'unreachable' };
    // Some hosts answer a missing file with 200 and index.html. One that has lost the whole site lacks that too.
    if (!answer.ok || isHtml(answer))
      return { type: !mayHaveLessons || (await fetch(site, options)).ok ? 'missing' : 'unreachable' };

    deadline.dispose();
    deadline = realClock.schedule(downloadMsMax, () => stopping.abort());
    return { type: 'bytes', bytes: await readStart(answer) };
  } catch {
    return { type: 'unreachable' };
  } finally {
    deadline.dispose();
    stopping.abort();
  }
}

/** Reads no further than just beyond the limit. */
async function readStart({ body }: Response): Promise<Uint8Array> {
  const reader = body?.getReader();
  const chunks: Uint8Array[] = [];
  for (let sizeBytes = 0; reader !== undefined && sizeBytes <= lessonsFileBytesMax;) {
    const { value } = await reader.read();
    if (value === undefined) break;
    chunks.push(value);
    sizeBytes += value.length;
  }
  return Buffer.concat(chunks);
}

/** Throws a sentence for the user. */
function parse(bytes: Uint8Array): readonly ExportedFile[] {
  if (bytes.length > lessonsFileBytesMax)
    throw new Error(t('It is larger than {0} MiB.', lessonsFileBytesMax / 2 ** 20));
  const parsed = parseLessonsFile(decodeTextFile(bytes));
  if (parsed.type === 'files') return parsed.files;
  if (parsed.type === 'refusedPath') throw new Error(t('It names a path that is not allowed: {0}.', parsed.path));
  throw new Error(
    parsed.type === 'newer' ? t('A newer Drydock has made it.') : t('It is damaged, or is not a file of lessons.'),
  );
}

function unpack(files: readonly ExportedFile[]): void {
  tabFiles.addBeyondLimit(() => {
    for (const { folder, path: name, content } of files) {
      const file = path.join(publishedFolder, folder, name);
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, content);
    }
  });
}

function storeCopy(copy: string, bytes: Uint8Array): void {
  if (existsSync(copy) && readFileSync(copy).equals(bytes)) return;
  tabFiles.addBeyondLimit(() => {
    mkdirSync(path.dirname(copy), { recursive: true });
    writeFileSync(copy, bytes);
  });
}
