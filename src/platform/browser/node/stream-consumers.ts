type Chunks = AsyncIterable<Uint8Array | string>;

/** All bytes of a stream. */
export async function buffer(stream: Chunks): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of stream) chunks.push(typeof chunk === 'string' ? Buffer.from(chunk) : chunk);
  return Buffer.concat(chunks);
}

/** A whole stream, read as UTF-8. */
export async function text(stream: Chunks): Promise<string> {
  return new TextDecoder().decode(await buffer(stream));
}

/** A whole stream, read as JSON. */
export async function json(stream: Chunks): Promise<unknown> {
  return JSON.parse(await text(stream));
}
