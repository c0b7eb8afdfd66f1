import { once } from 'node:events';
import { ClientRequest } from 'node:http';
import { createServer } from 'node:https';
import type { Socket } from 'node:net';
import { duplexPair } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { createRoute } from '../../../src/platform/real/outbound/agent-route.ts';
import { newTestCertificate } from '../../control-plane/apiserver/http/outbound/tls-server.ts';

it('gives a request its socket only after the handshake, so that a quick server’s hello is no stray data', async () => {
  const { keyPem, certificatePem } = await newTestCertificate(['quick.test']);
  const server = createServer({ key: keyPem, cert: certificatePem }, (_, response) => response.end('hello'));
  const [near, far] = duplexPair();
  const dial = async () => near as Socket;
  const route = createRoute(new URL('https://quick.test'), { proxy: undefined, dial, authorities: () => [] });
  onTestFinished(() => route.dispose());

  const options = { protocol: 'https:', host: 'quick.test', agent: route.agent, ca: certificatePem };
  const request = new ClientRequest(options).end();
  await once(far, 'readable'); // the client's hello
  await setImmediate();
  expect(request.socket).toBeNull();

  server.emit('connection', far);
  const [response] = await once(request, 'response');
  expect(await text(response)).toBe('hello');
});
