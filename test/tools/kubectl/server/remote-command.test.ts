import { expect, it } from 'vitest';
import { type MessageSocket, receiveOutput, sendStdin } from '../../../../src/tools/shared/index.ts';

function socketWith(received: readonly string[], sent: Uint8Array[] = []): MessageSocket {
  return {
    protocol: '',
    isClosed: false,
    send: async (message) => void sent.push(message),
    async *messages() {
      yield* received.map((message) => Buffer.from(message));
    },
    close: () => undefined,
  };
}

const failure = (reason: string): string =>
  JSON.stringify({ reason, message: 'failed', details: { causes: [{ reason: 'ExitCode', message: '3' }] } });

it.each([
  ['{"status":"Success"}', { message: undefined, exitCode: 0 }],
  [failure('NonZeroExitCode'), { message: 'failed', exitCode: 3 }],
  [failure('InternalError'), { message: 'failed', exitCode: undefined }],
  ['oops', { message: expect.stringMatching(/^error stream protocol error: .* in "oops"$/), exitCode: undefined }],
  ['', { message: 'the connection to the container broke off', exitCode: undefined }],
])('reads the status %j', async (status, exit) => {
  const output: string[] = [];
  const socket = socketWith(['\x01', '\x01a', '\x02b', `\x03${status}`]);
  const found = await receiveOutput(socket, (stream, bytes) => void output.push(`${stream} ${bytes}`));
  expect([output, found]).toEqual([['stdout a', 'stderr b'], exit]);
});

it('sends long input in pieces, before the input that follows', () => {
  const sent: Uint8Array[] = [];
  const socket = socketWith([], sent);
  void sendStdin(socket, new Uint8Array(40_000));
  void sendStdin(socket, new Uint8Array(1));
  expect(sent.map(({ length }) => length - 1)).toEqual([32_768, 7232, 1]);
});
