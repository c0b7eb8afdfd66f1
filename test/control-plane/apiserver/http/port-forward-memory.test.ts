// @module-tag isolated
import { connect } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { createDeferred, encodeText } from '../../../../src/base/index.ts';
import type { Api } from '../../../../src/tools/kubectl/server/api.ts';
import { connectToPod } from '../../../../src/tools/kubectl/server/pod-connections.ts';
import { openWebSocket } from '../../../../src/tools/shared/node/web-socket.ts';
import { closureCount } from '../../../heap.ts';
import { openFakeDoor } from './harness.ts';

it("kubectl's port-forward leaves nothing behind of connections that the pod has closed", async () => {
  const door = await openFakeDoor();
  onTestFinished(() => door.server.close());
  const address = { host: '127.0.0.1', port: door.server.port };
  const options = { ...address, createConnection: () => connect({ ...(door.tls() as object), ...address }) };
  const socket: Api['socket'] = (path, protocols) => openWebSocket(options, path, protocols, {});
  const pod = await connectToPod({ socket } as Api, '/api/v1/namespaces/default/pods/web/portforward');
  let answers = 0;
  const request = () => {
    const ended = createDeferred<void>();
    async function* chunks() {
      yield encodeText('GET / HTTP/1.1\r\n\r\n');
      await ended.promise;
    }
    const write = async () => void answers++;
    return pod.forward({ remoteAddress: '', chunks, write, end: ended.resolve, destroy: ended.resolve }, 80);
  };
  const closuresAfter = async (count: number) => {
    await Promise.all(Array.from({ length: count }, request));
    await request(); // the server has now read the ends of the others
    return closureCount();
  };
  const before = await closuresAfter(5);
  const closuresEach = ((await closuresAfter(100)) - before) / 100;
  pod.close();
  expect(answers).toBe(107);
  expect(closuresEach).toBeLessThan(1);
});
