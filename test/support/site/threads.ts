/** A Worker that tries what only a browser can show: threads on web Workers, jq without shared memory, and sibling bundles. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { JqAnswer, JqRequest } from '../../../src/lab/jq/messages.ts';
import { startJqThread } from '../../../src/lab/jq/thread.ts';
import { registerBundle } from '../../../src/platform/browser/bundles.ts';

/** Each chunk of input waits until jq has written a line for each before it. The reader leaves after `outputBytesMax`. */
async function runJq(args: readonly string[], chunks: readonly string[], outputBytesMax = 1024): Promise<string> {
  let output = '';
  let readCount = 0;
  let onWrite = (): void => {};
  const answer = async (request: JqRequest): Promise<JqAnswer> => {
    if (request.type === 'write') {
      output += Buffer.from(request.bytes);
      onWrite();
      if (output.length > outputBytesMax) throw new Error('EPIPE');
    }
    if (request.type !== 'read') return request.type === 'write' ? {} : { error: 'ENOENT' };
    while (output.split('\n').length <= readCount) await new Promise<void>((resolve) => (onWrite = resolve));
    const chunk = chunks[readCount++];
    return chunk === undefined ? {} : { bytes: Buffer.from(chunk) };
  };
  const start = { args: ['jq', ...args], environment: [], workingFolder: '/', isTerminal: [] };
  const { worker, ended, stop } = startJqThread(start, answer);
  worker.on('error', () => {}); // `ended` rejects too
  return ended.then(({ exitCode }) => `${output}exit ${exitCode}`, String).finally(stop);
}

const file = ['.', 'sibling.js'].join('/');
registerBundle('sibling.js', 'sibling');
const [missing] = await once(new Worker('/any/folder/missing.js'), 'error');

const result = {
  sibling: require(file),
  missing: /missing\.js/.test(String(missing)),
  stream: await runJq(['-c', '[., input_line_number]'], ['1\n', '"한"\n', '{}\n']),
  noFile: await runJq(['.', 'absent.json'], []),
  endless: await runJq(['-n', 'repeat("x" * 1000)'], [], 3 * 1024 ** 2),
};
(globalThis as unknown as { postMessage(result: unknown): void }).postMessage(result);
