/** About 1 MiB of output, which takes some tens of milliseconds at most. */
const chunksPerTurn = 64;

/** Hands on the chunks, and lets other tasks run in between. Node.js has a thread for this work, and a tab has none. */
export async function* takeTurns(chunks: Iterable<Buffer>): AsyncGenerator<Buffer, void> {
  let count = 0;
  for (const chunk of chunks) {
    yield chunk;
    count++;
    if (count % chunksPerTurn === 0) await new Promise((resolve) => setImmediate(resolve));
  }
}
