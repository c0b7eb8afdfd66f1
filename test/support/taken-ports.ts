// Other programs on the computer's ports, for as long as a test runs.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, Server } from 'node:net';
import { expect, onTestFinished, vi } from 'vitest';
import { allChecksOf, type Lesson } from '../../src/editor/lessons/index.ts';

/** Serves a page that would pass each `http` check of a lesson. The test fails if it gets a request. 0: any port. */
export async function takePort(port: number, host: string, { steps }: Lesson): Promise<number> {
  const page = steps.flatMap(allChecksOf).flatMap((check) => (check.kind === 'http' && check.contains) || []);
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(`${request.headers.host}${request.url}`);
    response.end(page.join('\n'));
  });
  await once(server.listen(port, host), 'listening');
  onTestFinished(() => {
    server.close().closeAllConnections();
    expect(requests, 'requests to the other program').toEqual([]);
  });
  return (server.address() as AddressInfo).port;
}

/** Refuses the block of 100 around each port as Windows does, but only to this process. */
export function reservePorts(ports: readonly number[]): void {
  const { listen } = Server.prototype;
  const spy = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...args: unknown[]) {
    const wanted = Number((args[0] as { port?: number } | undefined)?.port ?? args[0]);
    if (wanted === 0 || !ports.some((port) => wanted >= port - 50 && wanted < port + 50))
      return Reflect.apply(listen, this, args);
    process.nextTick(() => this.emit('error', Object.assign(new Error('listen EACCES'), { code: 'EACCES' })));
    return this;
  });
  onTestFinished(() => spy.mockRestore());
}
