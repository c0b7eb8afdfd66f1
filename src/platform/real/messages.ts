import type { Readable, Writable } from 'node:stream';

/** The longest message of a program, in characters. A longer one closes the channel. */
const lengthMax = 1024 * 1024;
/** Lets other work run after this time. */
const sliceMs = 4;

/**
 * Reads lines of JSON from a program that may be hostile. Node.js's own message channel is not safe here: one line of
 * invalid JSON ends the process that reads it. A program has to wait if it sends too much or does not read its answers.
 * Resolves after the last message.
 */
export async function readMessages(
  messages: Readable,
  answers: Writable,
  listener: (message: unknown) => void,
): Promise<void> {
  let partial = '';
  try {
    for await (const text of messages.setEncoding('utf8')) {
      const lines = (partial + text).split('\n');
      partial = lines.pop() ?? '';
      let endMs = performance.now() + sliceMs;
      for (const line of lines) {
        const message = parse(line);
        if (message !== undefined) listener(message);
        await undefined; // also counts the time of work that the message started
        if (answers.writableNeedDrain) await drainedOrClosed(answers);
        else if (performance.now() < endMs) continue;
        else await new Promise((resolve) => setImmediate(resolve));
        endMs = performance.now() + sliceMs;
      }
      if (partial.length > lengthMax) break;
    }
  } catch {
    // the program has ended, or has sent something that its listener refuses
  }
  answers.destroy();
}

function drainedOrClosed(stream: Writable): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      stream.off('drain', done).off('close', done);
      resolve();
    };
    stream.on('drain', done).on('close', done);
  });
}

function parse(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
