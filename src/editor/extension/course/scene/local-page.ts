import { ClientRequest, type IncomingMessage } from 'node:http';
import { checkUserAgent } from '../../../../formats/index.ts';
import type { World } from '../../../../platform/index.ts';
import { toNodeDuplex } from '../../../../platform/real/index.ts';

/** A slower response counts as none, and the check asks again. */
const responseMsMax = 2000;
const redirectsMax = 20;

/** Reads the start of a page on this machine, and follows its redirects. Rejects if nothing answers. */
export async function readLocalPage(
  { clock, sockets }: Pick<World, 'clock' | 'sockets'>,
  address: string,
  bytesMax: number,
): Promise<string> {
  let url = new URL(address);
  for (let redirects = 0; redirects <= redirectsMax; redirects++) {
    if (!['localhost', '127.0.0.1'].includes(url.hostname)) throw new Error(`${url.hostname} is another machine`);
    const socket = toNodeDuplex(await sockets.connect(Number(url.port || 80)));
    const timer = clock.schedule(responseMsMax, () => socket.destroy(new Error(`${url.host} does not answer`)));
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        const headers = { host: url.host, accept: '*/*', 'user-agent': checkUserAgent };
        // VS Code patches http.get with its own agent, which would ignore this socket.
        new ClientRequest({ path: url.pathname + url.search, headers, createConnection: () => socket }, resolve)
          .on('error', reject)
          .end();
      });
      const { statusCode = 0, headers } = response;
      if (Math.floor(statusCode / 100) !== 3 || headers.location === undefined)
        return await readStart(response, bytesMax);
      url = new URL(headers.location, url);
    } finally {
      timer.dispose();
      socket.destroy();
    }
  }
  throw new Error(`${address} redirects more than ${redirectsMax} times`);
}

async function readStart(body: AsyncIterable<Uint8Array>, bytesMax: number): Promise<string> {
  const start: Uint8Array[] = [];
  let length = 0;
  for await (const bytes of body) {
    start.push(bytes);
    length += bytes.length;
    if (length > bytesMax) break;
  }
  return Buffer.concat(start).toString('utf8');
}
