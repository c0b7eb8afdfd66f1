import * as theirs from 'node:buffer';
import { describe, expect, it } from 'vitest';
import * as ours from '../../../src/platform/browser/node/buffer.ts';

describe.each([
  ['Node.js', theirs],
  ['the browser', ours],
])('Buffer of %s', (_, { Buffer, isUtf8 }) => {
  it('reads and writes base64url', () => {
    expect(Buffer.of(251, 255, 190, 1).toString('base64url')).toBe('-_--AQ');
    expect([...Buffer.from('-_--AQ', 'base64url')]).toEqual([251, 255, 190, 1]);
    expect([Buffer.byteLength('-_--AQ', 'base64url'), Buffer.isEncoding('base64url')]).toEqual([4, true]);
    expect(Buffer.alloc(8).write('-_--AQ', 1, 'base64url')).toBe(4);
  });

  it('takes a Uint8Array wherever it takes a Buffer', () => {
    const part = Uint8Array.of(9, 2, 3).subarray(1);
    const bytes = Buffer.of(2, 3, 2, 3);
    expect([bytes.indexOf(part, 1), bytes.lastIndexOf(part), bytes.includes(part as never)]).toEqual([2, 2, true]);
    expect([bytes.subarray(2).equals(part), bytes.compare(part)]).toEqual([true, 1]);
    expect([...Buffer.concat([part, Buffer.alloc(3, part)])]).toEqual([2, 3, 2, 3, 2]);
    Buffer.of(7).copy(part, 1);
    expect([...part]).toEqual([2, 7]);
  });

  it('shares memory with its parts and with an ArrayBuffer, and copies an array', () => {
    const array = Uint8Array.of(97, 98, 99);
    const [copy, view] = [Buffer.from(array), Buffer.from(array.buffer, 1, 2)];
    view.subarray(-1).write('x');
    expect([copy.toString(), view.toString(), Buffer.isBuffer(view.subarray(1))]).toEqual(['abc', 'bx', true]);
  });

  it('keeps a byte order mark, and replaces broken UTF-8', () => {
    const bytes = Buffer.from('\ufeff한a');
    expect([bytes.length, Buffer.byteLength('한\ud800')]).toEqual([7, 6]);
    expect([`${bytes}`, bytes.toString('utf8', 3, 5), bytes.toString('utf8', -1, 3)]).toEqual([
      '\ufeff한a',
      '\ufffd',
      '\ufeff',
    ]);
    expect([isUtf8(bytes), isUtf8(bytes.subarray(1))]).toEqual([true, false]);
  });
});
