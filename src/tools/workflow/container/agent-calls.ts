import { createDeferred, decodeBase64, encodeBase64, encodeText, messageOf } from '../../../base/index.ts';
import type { AgentMessage, RunnerMessage } from '../../../formats/messages/index.ts';
import { outputFrames, streamLines } from '../../docker/index.ts';
import type { ByteStream } from '../../shared/index.ts';

/** Takes what a program prints: 1 is its standard output, 2 its errors. */
export type Print = (descriptor: 1 | 2, data: Uint8Array | string) => Promise<void>;

/** One start of a program in the container, or of `git` or `docker`, which the runner plays. */
export interface Call {
  /** With the program's name first. */
  readonly args: readonly string[];
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly print: Print;
  readInput(): Promise<Uint8Array>;
}

const messageBytesMax = 12 * 1024;

/** Answers the calls of `git` and `docker` that the agent in a container passes on, until the container ends. */
export async function serveCalls(stream: ByteStream, answer: (call: Call) => Promise<number>): Promise<void> {
  const send = (message: RunnerMessage) => stream.write(encodeText(`${JSON.stringify(message)}\n`));
  const inputs = new Map<number, (input: Uint8Array) => void>();
  const play = async (started: Extract<AgentMessage, { args: unknown }>) => {
    const { id } = started;
    const print: Print = async (descriptor, data) => {
      const bytes = typeof data === 'string' ? encodeText(data) : data;
      for (let at = 0; at < bytes.length; at += messageBytesMax)
        await send({ id, descriptor, data: encodeBase64(bytes.subarray(at, at + messageBytesMax)) });
    };
    const readInput = async () => {
      const input = createDeferred<Uint8Array>();
      inputs.set(id, input.resolve);
      await send({ id, wantsInput: true });
      return input.promise.finally(() => inputs.delete(id));
    };
    const exitCode = await answer({ ...started, print, readInput }).catch(async (error: unknown) => {
      await print(2, `${messageOf(error)}\n`);
      return 1;
    });
    await send({ id, exitCode });
  };
  const bytes = async function* () {
    for await (const { data } of outputFrames(stream.chunks(), false)) yield data;
  };
  for await (const line of streamLines(bytes())) {
    if (!line.startsWith('{')) continue; // a step can write here too
    const message = JSON.parse(line) as AgentMessage;
    if ('args' in message) void play(message);
    else inputs.get(message.id)?.(decodeBase64(message.input) ?? new Uint8Array());
  }
}
