import { type ByteDuplex, createDeferred, decodeText, joinDuplexes } from '../../base/index.ts';
import { checkUserAgent } from '../../formats/index.ts';
import type { Clock } from '../../platform/index.ts';

/** A client that waits for the server's greeting is connected after this time. */
const firstBytesMsMax = 100;
const headBytesMax = 1024;

/**
 * Joins a connection of the real machine with one inside the lab. `connect` learns from the client's first bytes whether
 * it is a lesson's check. Never rejects.
 */
export async function forwardConnection(
  { reader, writer }: ByteDuplex,
  clock: Clock,
  connect: (isCheck: boolean) => Promise<ByteDuplex>,
): Promise<void> {
  const unread = [reader.read()];
  const silence = createDeferred<undefined>();
  const timer = clock.schedule(firstBytesMsMax, () => silence.resolve(undefined));
  try {
    const first = await Promise.race([...unread, silence.promise]).finally(() => timer.dispose());
    const head = first === undefined ? '' : decodeText(first.subarray(0, headBytesMax));
    const inside = await connect(head.includes(`\r\nuser-agent: ${checkUserAgent}\r\n`));
    const fromStart = { read: () => unread.pop() ?? reader.read(), cancel: () => reader.cancel() };
    await joinDuplexes({ reader: fromStart, writer }, inside);
  } catch (error) {
    // The machine has already accepted the connection, so the client sees a refusal as a reset.
    reader.cancel();
    writer.abort(error instanceof Error ? error : new Error(String(error)));
  }
}
