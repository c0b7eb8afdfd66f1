import type { Process } from '../../linux/kernel/index.ts';
import { giveWay } from '../../linux/lib/index.ts';
import { RedisError, type Reply, fromBytes, redisValueBytesMax, splitLine } from './resp.ts';

const lineBytesMax = 64 * 1024;
const commandWordsMax = 10_000;
const commandBytesMax = 4 * 1024 * 1024;
const replyDepthMax = 16;
const partBytes = 4096;

/** The other end has closed, or the file has ended. */
export class EndOfInput extends Error {
  override message = 'Server closed the connection';
}

const protocolError = (text: string) => new RedisError(`ERR Protocol error: ${text}`);

/** Reads commands or answers. Its methods reject with EndOfInput or RedisError. */
export class RespReader {
  private readonly process: Process;
  private readonly read: () => Promise<Uint8Array | undefined>;
  private text = '';
  private bytes: Uint8Array = new Uint8Array(0);

  constructor(process: Process, read: () => Promise<Uint8Array | undefined>) {
    this.process = process;
    this.read = read;
  }

  /** True if bytes have arrived that are not read yet. */
  get hasMore(): boolean {
    return this.text !== '' || this.bytes.length > 0;
  }

  /** Reads an array of strings, or a line that somebody typed. */
  async command(): Promise<string[]> {
    await giveWay(this.process); // a few bytes may have thousands of commands
    const line = await this.line();
    if (!line.startsWith('*')) {
      const typed = splitLine(line);
      if (typed === undefined) throw protocolError('unbalanced quotes in request');
      return typed;
    }
    const count = Number(line.slice(1));
    if (!Number.isInteger(count) || count > commandWordsMax) throw protocolError('invalid multibulk length');
    const words: string[] = [];
    for (let bytes = 0; words.length < count;) {
      const head = await this.line();
      if (!head.startsWith('$')) throw protocolError(`expected '$', got '${head.slice(0, 1)}'`);
      const length = Number(head.slice(1));
      bytes += length;
      if (bytes > commandBytesMax) throw protocolError('invalid bulk length');
      words.push(await this.bulk(length));
    }
    return words;
  }

  /** Reads an answer. Maps and sets become arrays. */
  async reply(depth = 0): Promise<Reply> {
    const line = await this.line();
    const [type = ' ', text] = [line[0], line.slice(1)];
    if (type === '+' || type === '-') return { kind: type === '+' ? 'status' : 'error', text };
    if (type === ':' && /^-?\d{1,20}$/.test(text)) return BigInt(text);
    if (type === ',') return text;
    if (type === '_' || text === '-1') return null;
    if (type === '$') return this.bulk(Number(text));
    if (!'*%~>'.includes(type) || depth > replyDepthMax) throw protocolError(`got "${type}" as reply type byte`);
    const items: Reply[] = [];
    while (items.length < Number(text) * (type === '%' ? 2 : 1)) items.push(await this.reply(depth + 1));
    return items;
  }

  private async bulk(length: number): Promise<string> {
    if (!Number.isInteger(length) || length < 0 || length > redisValueBytesMax)
      throw protocolError('invalid bulk length');
    while (this.text.length < length + 2) await this.fill();
    return this.take(length, 2);
  }

  private async line(): Promise<string> {
    while (!this.text.includes('\n')) {
      if (this.text.length > lineBytesMax) throw protocolError('too big inline request');
      await this.fill();
    }
    return this.take(this.text.indexOf('\n'), 1).replace(/\r$/, '');
  }

  private take(length: number, skipped: number): string {
    const taken = this.text.slice(0, length);
    this.text = this.text.slice(length + skipped);
    return taken;
  }

  private async fill(): Promise<void> {
    const bytes = this.bytes.length > 0 ? this.bytes : await this.read();
    if (bytes === undefined) throw new EndOfInput();
    this.text += fromBytes(bytes.subarray(0, partBytes));
    this.bytes = bytes.subarray(partBytes);
    await giveWay(this.process);
  }
}
