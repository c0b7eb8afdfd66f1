import { once } from 'node:events';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import * as nodeZlib from 'node:zlib';
import { describe, expect, it } from 'vitest';
import * as ourZlib from '../../../src/platform/browser/node/zlib.ts';

const text = Buffer.from(Array.from({ length: 4000 }, (_, line) => `line ${line}\n`).join(''));
const packed = nodeZlib.gzipSync(text);
const hello = nodeZlib.gzipSync('hello');
const mebibyte = 1024 * 1024;
/** 1 GiB of zeros, in 1 MB. */
const bomb = Buffer.concat(Array(1024).fill(nodeZlib.gzipSync(Buffer.alloc(mebibyte))));
const dictionary = Buffer.from('content-type');

describe.each([
  ['Node.js', nodeZlib],
  ['the browser', ourZlib as unknown as typeof nodeZlib],
])('zlib of %s', (_, zlib) => {
  it('writes gzip that Node.js reads, in all three forms', async () => {
    const streamed = await buffer(
      Readable.from([text.subarray(0, 9), text.subarray(9)]).pipe(zlib.createGzip({ level: 1 })),
    );
    for (const bytes of [zlib.gzipSync(text), await promisify(zlib.gzip)(text), streamed])
      expect(nodeZlib.gunzipSync(bytes).equals(text)).toBe(true);
    expect(zlib.gzipSync(text, { level: 0 }).length).toBeGreaterThan(text.length);
    expect(nodeZlib.gunzipSync(zlib.gzipSync(''))).toEqual(Buffer.of());
  });

  it('reads gzip and zlib', async () => {
    expect(zlib.gunzipSync(packed).equals(text)).toBe(true);
    expect((await promisify(zlib.gunzip)(packed)).equals(text)).toBe(true);
    expect((await buffer(zlib.createGunzip().end(packed))).equals(text)).toBe(true);
    expect(String(await promisify(zlib.inflate)(nodeZlib.deflateSync('a'), { maxOutputLength: 1 }))).toBe('a');
  });

  it('reads several members and ignores padding, wherever the input is split', async () => {
    const input = Buffer.concat([hello, hello, Buffer.alloc(3)]);
    expect(String(zlib.gunzipSync(input))).toBe('hellohello');
    const bytes = Readable.from([...input].map((byte) => Buffer.of(byte)));
    expect(String(await buffer(bytes.pipe(zlib.createGunzip())))).toBe('hellohello');
  });

  it.each([
    [Buffer.from('plain text'), 'Z_DATA_ERROR', -3, 'incorrect header check'],
    [nodeZlib.deflateSync('hello'), 'Z_DATA_ERROR', -3, 'incorrect header check'],
    [Buffer.concat([hello, Buffer.from('garbage')]), 'Z_DATA_ERROR', -3, 'incorrect header check'],
    [Buffer.from(hello).fill(1, hello.length - 8), 'Z_DATA_ERROR', -3, 'incorrect data check'],
    [hello.subarray(0, -1), 'Z_BUF_ERROR', -5, 'unexpected end of file'],
    [Buffer.of(), 'Z_BUF_ERROR', -5, 'unexpected end of file'],
  ])('rejects invalid gzip %#', async (input, code, errno, message) => {
    const error = { code, errno, message };
    expect(() => zlib.gunzipSync(input)).toThrow(expect.objectContaining(error));
    await expect(promisify(zlib.gunzip)(input)).rejects.toMatchObject(error);
    await expect(buffer(zlib.createGunzip().end(input))).rejects.toMatchObject(error);
  });

  it('stops at maxOutputLength, long before the end', async () => {
    const error = { code: 'ERR_BUFFER_TOO_LARGE', message: 'Cannot create a Buffer larger than 4 bytes' };
    expect(String(zlib.gunzipSync(hello, { maxOutputLength: 5 }))).toBe('hello');
    for (const input of [hello, bomb]) {
      expect(() => zlib.gunzipSync(input, { maxOutputLength: 4 })).toThrow(expect.objectContaining(error));
      await expect(promisify(zlib.gunzip)(input, { maxOutputLength: 4 })).rejects.toMatchObject(error);
    }
  });

  it('decompresses no more than a slow reader takes', async () => {
    const stream = zlib.createGunzip().end(bomb);
    let length = 0;
    for await (const chunk of stream) {
      await new Promise((resolve) => setImmediate(resolve));
      expect(stream.readableLength).toBeLessThan(mebibyte / 4);
      length += chunk.length;
      if (length > 2 * mebibyte) break;
    }
    expect(length).toBeGreaterThan(2 * mebibyte);
  });

  it('lets other tasks run while a quick reader takes much', async () => {
    const stream = zlib.createGunzip().end(bomb);
    stream.once('data', () => setImmediate(() => stream.destroy()));
    await once(stream, 'close');
    expect(stream.bytesWritten).toBeLessThan(bomb.length / 10);
  });

  it('gives all output before a flush calls back', async () => {
    const finishFlush = nodeZlib.constants.Z_SYNC_FLUSH;
    const chunks: Buffer[] = [];
    const inflate = zlib.createInflate({ dictionary }).on('data', (chunk) => chunks.push(chunk));
    inflate.write(nodeZlib.deflateSync('content-type: a', { dictionary, finishFlush }));
    await new Promise<void>((resolve) => inflate.flush(zlib.constants.Z_SYNC_FLUSH, resolve));
    expect(String(Buffer.concat(chunks))).toBe('content-type: a');

    const gzip = zlib.createGzip();
    gzip.write('so far');
    await new Promise<void>((resolve) => gzip.flush(resolve));
    expect(String(nodeZlib.gunzipSync(gzip.read(gzip.readableLength), { finishFlush }))).toBe('so far');
  });

  it('needs the right dictionary', () => {
    const input = nodeZlib.deflateSync('a', { dictionary });
    expect(() => zlib.inflateSync(input)).toThrow('Missing dictionary');
    expect(() => zlib.inflateSync(input, { dictionary: Buffer.of(1) })).toThrow('Bad dictionary');
  });

  it('says where the compressed data ended', () => {
    const input = nodeZlib.deflateSync('a');
    const result = zlib.inflateSync(Buffer.concat([input, input]), { info: true });
    expect(result).toMatchObject({ buffer: Buffer.from('a'), engine: { bytesWritten: input.length } });
  });

  it('rejects options out of range', () => {
    for (const options of [{ level: 10 }, { maxOutputLength: 0 }])
      expect(() => zlib.gzipSync('', options)).toThrow(expect.objectContaining({ code: 'ERR_OUT_OF_RANGE' }));
  });

  it('computes CRC-32, also in parts', () => {
    expect(zlib.crc32('123456789')).toBe(0xcbf43926);
    expect(zlib.crc32(Buffer.from('6789'), zlib.crc32('12345'))).toBe(0xcbf43926);
  });
});

it('refuses an option of zlib that the browser lacks', () => {
  expect(() => ourZlib.gzipSync('', { strategy: 1 } as object)).toThrow('The option strategy of zlib needs Drydock');
});
