import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createHttpClient } from '../../../src/tools/shared/node/http-client.ts';
import { runKubectl } from '../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine } from './fake-machine.ts';

const files = createServer(({ url }, response) => {
  if (url === '/pod.yaml?key=1') response.end('apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n');
  else if (url === '/endless') {
    const more = (error?: Error | null): unknown => error ?? response.write(Buffer.alloc(1024 ** 2, '#'), more);
    more();
  } else response.writeHead(404).end();
});
/** Sends the client to the address in the query, or in a circle. */
const links = createServer(({ url = '' }, response) =>
  response.writeHead(301, { location: /\?(.*)/.exec(url)?.[1] ?? url }).end(),
);
const addressOf = (server: typeof files) => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

async function read(path: string): Promise<string> {
  const machine = { ...createFakeMachine(), connect: createHttpClient };
  await runKubectl(machine, ['label', '--local', '-o', 'name', '-f', addressOf(links) + path, 'a=b']);
  const { output, errors } = machine.printed;
  return (output + errors).replaceAll(addressOf(links), 'LINKS').replaceAll(addressOf(files), 'FILES');
}

describe('kubectl -f URL', () => {
  beforeAll(async () => {
    for (const server of [files, links]) await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  });
  afterAll(() => {
    for (const server of [files, links]) server.close();
  });

  it('follows redirects, also to another server, as the examples at k8s.io need', async () => {
    expect(await read(`/a?/b?${addressOf(files)}/pod.yaml?key=1`)).toBe('pod/web\n');
  });

  it('says why it gets no file', async () => {
    expect(await read(`/a?${addressOf(files)}/x`)).toBe(
      'error: unable to read URL "LINKS/a?FILES/x", server reported 404 Not Found, status code=404\n',
    );
    expect(await read('/circle')).toBe('error: Get "/circle": stopped after 10 redirects\n');
    expect(await read('/a?file:///etc/passwd')).toBe(
      'error: Get "file:///etc/passwd": unsupported protocol scheme "file"\n',
    );
    expect(await read(`/a?${addressOf(files)}/endless`)).toBe(
      'error: unable to read URL "LINKS/a?FILES/endless": the lab\'s kubectl reads at most 32 MiB\n',
    );
  });
});
