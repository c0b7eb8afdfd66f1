import { assert } from '../../../base/index.ts';
import type { Command } from '../commands.ts';

/*
 * A command as bytes, for logs. Each value starts with one byte: its tag, or the number of a well-known word. A length
 * follows in groups of 7 bits. Files keep these numbers, so new words go to the end.
 */
const tags = { undefined: 0, false: 1, true: 2, count: 3, number: 4, bigint: 5, text: 6, bytes: 7, list: 8, record: 9 };
const firstWord = 16;
const words =
  `type key rangeEnd value lease keep read put delete transaction compact grant revoke alarm conditions success
  failure relation target operand = != < > version createRevision modRevision revision limit sort by isDescending
  countOnly bounds modRevisionMin modRevisionMax createRevisionMin createRevisionMax ttlSeconds isRaised`.split(/\s+/);
const wordTags = new Map(words.map((word, index) => [word, firstWord + index]));

/** A command in few bytes. A put needs about 12 more than its key and its value. */
export function encodeCommand(command: Command): Uint8Array {
  const small: number[] = [];
  /** Values are copied only once. Each stands before the small byte with its index. */
  const large: { readonly index: number; readonly bytes: Uint8Array }[] = [];
  const count = (value: number) => {
    let rest = value;
    for (; rest > 0x7f; rest = Math.floor(rest / 0x80)) small.push(0x80 + (rest % 0x80));
    small.push(rest);
  };
  const head = (tag: number, length: number) => {
    small.push(tag);
    count(length);
  };
  const text = (tag: number, value: string) => {
    head(tag, value.length);
    for (let index = 0; index < value.length; index++) count(value.charCodeAt(index));
  };
  const write = (value: unknown): void => {
    if (value === undefined) small.push(tags.undefined);
    else if (typeof value === 'boolean') small.push(value ? tags.true : tags.false);
    else if (typeof value === 'bigint') text(tags.bigint, String(value));
    else if (typeof value === 'number') {
      if (Number.isSafeInteger(value) && value >= 0) head(tags.count, value);
      else text(tags.number, String(value));
    } else if (typeof value === 'string') {
      const tag = wordTags.get(value);
      if (tag === undefined) text(tags.text, value);
      else small.push(tag);
    } else if (value instanceof Uint8Array) {
      head(tags.bytes, value.length);
      large.push({ index: small.length, bytes: value });
    } else {
      const parts = Array.isArray(value) ? value : Object.entries(value as object);
      head(parts === value ? tags.list : tags.record, parts.length);
      for (const part of parts)
        if (parts === value) write(part);
        else for (const half of part) write(half);
    }
  };
  write(command);
  const whole = new Uint8Array(large.reduce((sum, { bytes }) => sum + bytes.length, small.length));
  let [offset, next] = [0, 0];
  for (const { index, bytes } of large) {
    while (next < index) whole[offset++] = small[next++] as number;
    whole.set(bytes, offset);
    offset += bytes.length;
  }
  while (next < small.length) whole[offset++] = small[next++] as number;
  return whole;
}

/** Reads what encodeCommand made. Its values are views of `bytes`, which must not change afterwards. */
export function decodeCommand(bytes: Uint8Array): Command {
  let offset = 0;
  const byte = () => {
    assert(offset < bytes.length, 'an encoded command is whole');
    return bytes[offset++] as number;
  };
  const count = () => {
    for (let [value, unit] = [0, 1]; ; unit *= 0x80) {
      const next = byte();
      value += (next & 0x7f) * unit;
      if (next < 0x80) return value;
    }
  };
  const text = () => {
    let whole = '';
    for (let left = count(); left > 0;) {
      const units: number[] = [];
      for (; left > 0 && units.length < 4096; left--) units.push(count());
      whole += String.fromCharCode(...units);
    }
    return whole;
  };
  const read = (): unknown => {
    const tag = byte();
    switch (tag) {
      case tags.undefined:
        return undefined;
      case tags.false:
      case tags.true:
        return tag === tags.true;
      case tags.count:
        return count();
      case tags.number:
        return Number(text());
      case tags.bigint:
        return BigInt(text());
      case tags.text:
        return text();
      case tags.bytes: {
        const length = count();
        offset += length;
        return bytes.subarray(offset - length, offset);
      }
      case tags.list:
        return Array.from({ length: count() }, read);
      case tags.record: {
        const record: Record<string, unknown> = {};
        for (let left = count(); left > 0; left--) record[read() as string] = read();
        return record;
      }
      default:
        return words[tag - firstWord];
    }
  };
  return read() as Command;
}
