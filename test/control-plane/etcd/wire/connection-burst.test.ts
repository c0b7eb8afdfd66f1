import { once } from 'node:events';
import { connect } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { serveEtcd } from './served-etcd.ts';

/** Opens connections at once. Returns in how many different turns of the event loop their handshakes have ended. */
async function turnsOfBurst(count: number): Promise<number> {
  const { endpoint, ...tls } = (await serveEtcd()).address();
  const open = () => {
    const socket = connect({ ...tls, host: '127.0.0.1', port: Number(new URL(endpoint).port), ALPNProtocols: ['h2'] });
    onTestFinished(() => void socket.destroy());
    return once(socket, 'secureConnect');
  };
  await open(); // loads the server
  let turn = 0;
  let next = setImmediate(function step() {
    turn++;
    next = setImmediate(step);
  });
  onTestFinished(() => clearImmediate(next));
  return new Set(await Promise.all(Array.from({ length: count }, () => open().then(() => turn)))).size;
}

it('takes a burst of connections together, so that the last does not wait for 50 turns of other work', async () => {
  expect(await turnsOfBurst(50)).toBeLessThan(10);
});
