import { expect, it } from 'vitest';
import { encodeText } from '../../../../../src/base/index.ts';
import { openExec } from '../../../../../src/editor/extension/cluster/connection/exec-channel.ts';

/** What the sink is told when the socket closes after these messages. Each starts with the number of its stream. */
function endAfter(...messages: readonly string[]): Promise<unknown> {
  const socket = {
    protocol: 'v5.channel.k8s.io',
    isClosed: false,
    send: async () => undefined,
    close: () => undefined,
    async *messages() {
      yield* messages.map((message) => encodeText(message));
    },
  };
  return new Promise((resolve) => {
    const sink = { onOutput: () => undefined, onClose: (...told: unknown[]) => resolve(told) };
    void openExec({ openSocket: async () => socket }, '/exec', sink);
  });
}

it('reports success if the server says so', async () => {
  expect(await endAfter('\x01hello', '\x03{"status":"Success"}')).toEqual([undefined, 0]);
});

it('reports a failure if the connection ends before the server has said how the process ended', async () => {
  expect(await endAfter('\x01hello')).toEqual(['the connection to the container broke off', undefined]);
});
