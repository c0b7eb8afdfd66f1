import { concatBytes } from '../../../base/index.ts';
import { CommandError } from '../errors.ts';
import type { HttpAnswer, Machine } from '../../shared/index.ts';

/** Go: defaultCheckRedirect in net/http. */
const requestsMax = 10;
const redirectStatuses = [301, 302, 303, 307, 308];
/** The largest manifests of add-ons have a few MiB. */
const downloadBytesMax = 32 * 1024 ** 2;

/** The text at a URL of -f. It follows redirects, because most links in tutorials are one. */
export async function download(machine: Machine, url: string): Promise<Uint8Array> {
  let address = new URL(url);
  for (let requests = 1; ; requests++) {
    const http = machine.connect({ url: address.origin });
    try {
      const path = address.pathname + address.search;
      const answer = await http.send({ method: 'GET', path, headers: {}, timeoutMs: 30_000 });
      const { location } = answer.headers;
      if (!redirectStatuses.includes(answer.status) || !location) return await bytesOf(answer, url);
      if (requests === requestsMax) throw getError(location, `stopped after ${requestsMax} redirects`);
      address = nextAddress(address, location);
    } finally {
      http.dispose();
    }
  }
}

const getError = (url: string, reason: string) => new CommandError(`Get ${JSON.stringify(url)}: ${reason}`);

function nextAddress(address: URL, location: string): URL {
  if (!URL.canParse(location, address.href))
    throw getError(address.href, `failed to parse Location header ${JSON.stringify(location)}`);
  const next = new URL(location, address);
  const scheme = next.protocol.slice(0, -1);
  if (scheme !== 'http' && scheme !== 'https') throw getError(location, `unsupported protocol scheme "${scheme}"`);
  return next;
}

async function bytesOf({ status, statusText, body }: HttpAnswer, url: string): Promise<Uint8Array> {
  const problem = `unable to read URL ${JSON.stringify(url)}`;
  if (status !== 200) throw new CommandError(`${problem}, server reported ${statusText}, status code=${status}`);
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.length;
    if (bytes > downloadBytesMax)
      throw new CommandError(`${problem}: the lab's kubectl reads at most ${downloadBytesMax / 1024 ** 2} MiB`);
    chunks.push(chunk);
  }
  return concatBytes(chunks);
}
