// How a child process talks to the container. It does one thing at a time, so its reads and writes simply wait.
import { readSync, writeSync } from 'node:fs';
import { MessageQueue, type PostgresMessage } from '../client/postgres-messages.ts';
import { packEvent } from './engine-events.ts';

/** Long data goes through the pipes in parts of this size. */
export const partBytes = 64 * 1024;

/** Writes all bytes to standard output. */
export function writeToParent(bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length;) at += writeSync(1, bytes, at);
}

/** The messages on standard input, until it ends. */
export function* messagesOfParent(): Generator<PostgresMessage, undefined> {
  const queue = new MessageQueue();
  const buffer = new Uint8Array(partBytes);
  for (let count = readSync(0, buffer); count > 0; count = readSync(0, buffer))
    yield* queue.add(buffer.slice(0, count));
}

/**
 * Tells the exit code as an event. Node.js sometimes hangs while it exits, if a thread of its compiler waits for a
 * garbage collection.
 */
export function reportExit(): void {
  process.on('exit', (code) => writeToParent(packEvent({ type: 'exit', code })));
}
