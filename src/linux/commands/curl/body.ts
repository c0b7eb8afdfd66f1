import { decodeText, encodeText } from '../../../base/index.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import { beforeRead } from '../../kernel/process/before-read.ts';
import { isDescriptorPath } from '../../kernel/process/open-path.ts';
import type { Process } from '../../kernel/process/process.ts';
import { readBytes } from '../../lib/input.ts';
import { joinChunks, partsOfBytes } from '../../lib/long-bytes.ts';
import { flag, type Flag, type FlagUse } from '../../lib/command/index.ts';
import { type Work, doWork } from '../../lib/cpu-and-memory.ts';
import { CurlError } from './error.ts';

/** What a request sends, with its Content-Type. */
export interface Body {
  readonly bytes: Uint8Array;
  readonly type: string;
}

/** One use of -d or of a relative. */
export type BodyPart = FlagUse<'form' | 'binary' | 'raw' | 'encoded' | 'json'>;

export const jsonFlag = flag.texts('--json DATA', 'Like --data-binary, with the headers for JSON');

export const bodyFlags: Flag<readonly BodyPart[]> = flag.inOrder({
  form: flag.texts('-d --data DATA', 'Send DATA with POST. @FILE reads a file, without its line ends'),
  binary: flag.texts('--data-binary DATA', 'Like -d, but a file keeps its line ends'),
  raw: flag.texts('--data-raw DATA', 'Like -d, but @ is plain text'),
  encoded: flag.texts('--data-urlencode DATA', 'Like -d, and percent-encode the value'),
  json: jsonFlag,
});

/** Joins the values of -d and its relatives. Undefined if there are none. Throws CurlError. */
export async function readBody(process: Process, given: readonly BodyPart[]): Promise<Body | undefined> {
  const parts: Uint8Array[] = [];
  const type = given.some(({ name }) => name === 'json') ? 'application/json' : 'application/x-www-form-urlencoded';
  const load = async (value: string, keepsLines: boolean): Promise<Uint8Array> => {
    if (!value.startsWith('@')) return encodeText(value);
    const path = value.slice(1);
    await beforeRead(process, path);
    try {
      const bytes =
        path === '-' || isDescriptorPath(path)
          ? await readBytes(process, path)
          : process.system.files.readFile(process.path(path));
      return keepsLines ? bytes : await doWork(process, withoutLineEnds(bytes));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new CurlError(26, `Failed to open ${path}`);
    }
  };
  for (const { name, value } of given) {
    if (name === 'raw') parts.push(encodeText(value));
    else if (name !== 'encoded') parts.push(await load(value, name !== 'form'));
    else {
      const at = value.indexOf(value.includes('=') ? '=' : '@');
      const content = value[at] === '@' ? decodeText(await load(value.slice(at), true)) : value.slice(at + 1);
      parts.push(encodeText((at > 0 ? `${value.slice(0, at)}=` : '') + encodeURIComponent(content)));
    }
  }
  if (parts.length === 0) return undefined;
  const separator = encodeText(type === 'application/json' ? '' : '&');
  const chunks = parts.flatMap((part) => [separator, ...partsOfBytes(part)]).slice(1);
  return { bytes: await doWork(process, joinChunks(chunks)), type };
}

function* withoutLineEnds(bytes: Uint8Array): Work<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for (const part of partsOfBytes(bytes)) {
    chunks.push(part.filter((byte) => byte !== 10 && byte !== 13));
    yield;
  }
  return yield* joinChunks(chunks);
}
