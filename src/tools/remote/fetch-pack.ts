/** The requests of a partial clone. Git: gitprotocol-pack. */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { HttpClient } from 'isomorphic-git';

/** What a server must offer, so that it leaves files out and gives them later. */
export const partialCapabilities: readonly string[] = [
  'filter',
  'shallow',
  'side-band-64k',
  'allow-reachable-sha1-in-want',
];

/** Most manifests are smaller, and most pictures larger. */
const eagerFileBytesMax = 128 * 1024;
const lengthDigits = 4;
const packBand = 1;

/** Downloads the pack of one file, or of a commit without its history and its large files. */
export async function fetchPack(
  { url, http }: { readonly url: string; readonly http: HttpClient },
  type: 'commit' | 'blob',
  hash: string,
): Promise<Buffer> {
  const limits = type === 'commit' ? ['deepen 1', `filter blob:limit=${eagerFileBytesMax}`] : [];
  const lines = [`want ${hash} side-band-64k filter`, ...limits].map(toPacket);
  const { body = [] } = await http.request({
    url,
    headers: {
      'content-type': 'application/x-git-upload-pack-request',
      accept: 'application/x-git-upload-pack-result',
    },
    body: Readable.from([Buffer.from(`${lines.join('')}0000${toPacket('done')}`)]).iterator(),
  });

  const pack = packIn(await buffer(Readable.from(body)));
  if (pack.length === 0) throw new Error(`${url} does not give the ${type} ${hash}`);
  return pack;
}

/** The pack in an answer of git-upload-pack. Empty if there is none. */
export function packIn(answer: Buffer): Buffer {
  const pieces: Buffer[] = [];
  for (let start = 0; start < answer.length;) {
    const content = start + lengthDigits;
    const end = Math.max(content, start + Number.parseInt(answer.toString('latin1', start, content), 16));
    if (answer[content] === packBand) pieces.push(answer.subarray(content + 1, end));
    start = end;
  }
  return Buffer.concat(pieces);
}

const toPacket = (line: string): string =>
  `${(lengthDigits + line.length + 1).toString(16).padStart(lengthDigits, '0')}${line}\n`;
