import type { GetResponse } from './go-client.ts';

/** A longer line is an error, so that a server can't fill the memory. */
const lineLengthMax = 32 * 1024 ** 2;

/** The lines of a body without their ends, as many at a time as have arrived. */
export async function* readLines(response: Pick<GetResponse, 'read'>): AsyncGenerator<readonly string[]> {
  const decoder = new TextDecoder();
  let rest = '';
  for (let chunk = await response.read(); chunk !== undefined; chunk = await response.read()) {
    for (let at = 0; at < chunk.length; at += 65_536) {
      const lines = decoder.decode(chunk.subarray(at, at + 65_536), { stream: true }).split('\n');
      lines[0] = rest + lines[0];
      rest = lines.pop() as string;
      if (rest.length > lineLengthMax) throw new Error('body size limit exceeded');
      if (lines.length > 0) yield lines;
    }
  }
  if (rest !== '') yield [rest];
}
