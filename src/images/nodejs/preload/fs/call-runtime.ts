import fs from 'node:fs';
import util from 'node:util';
import {
  type FileAnswer,
  type Calls,
  decodeFrame,
  encodeFrame,
  frameHeadBytes,
  frameLength,
  jsonBytesMax,
} from '../../call-frames.ts';
import { inContainer, isInCodeFolder, pathText } from '../place.ts';

/** The file descriptor of the channel for file calls. */
const channel = 4;
const { readSync, writeSync } = fs;
/** How many frames of the preload may be between the program's call and its error. */
const ownFramesMax = 10;
const firstPart = Buffer.allocUnsafe(64 * 1024);

/** The calls whose first argument is a string, but not a path. */
const withoutPath = new Set<keyof Calls>([
  'symlink',
  'handleSignal',
  'loadBytecode',
  'saveBytecode',
  'listProject',
  'fetchFile',
  'lackStackSwitching',
]);

type Rest<Name extends keyof Calls> = Parameters<Calls[Name]> extends [unknown, ...infer More] ? More : never;

/**
 * Makes a call and waits for its answer. `subject` is a descriptor, a process, or a path as the program gave it.
 * Throws the errors of `fs`.
 */
export function call<Name extends keyof Calls>(
  name: Name,
  subject: unknown,
  ...rest: Rest<Name>
): Awaited<ReturnType<Calls[Name]>> {
  const syscall = name === 'readSmall' ? 'open' : name === 'readInput' ? 'read' : name;
  if (subject === '') throw fileError('ENOENT', syscall, '');
  const args: unknown[] = [...rest];
  const written = args[args.length - 1] instanceof Uint8Array ? (args.pop() as Uint8Array) : undefined;
  const first = typeof subject === 'number' || withoutPath.has(name) ? subject : inContainer(subject);
  const request = encodeFrame([name, first, ...args], written);
  // The runtime would close the channel. Only a path can make a call so long.
  if (request.readUInt32LE(0) > jsonBytesMax) throw fileError('ENAMETOOLONG', syscall, subject);
  const { value, bytes } = decodeFrame(exchange(request));
  const answer = value as FileAnswer;
  if (answer.code !== undefined)
    throw fileError(answer.code, syscall, subject, typeof args[0] === 'string' ? args[0] : undefined);
  return (answer.isBytes === true ? bytes : answer.value) as Awaited<ReturnType<Calls[Name]>>;
}

/** Makes an error as `fs` does: ENOENT: no such file or directory, open 'a.txt'. */
export function fileError(code: string, syscall: string, subject: unknown, dest?: string): Error {
  systemErrors ??= [...(util.getSystemErrorMap?.() ?? [])];
  const [errno, [, text]] = systemErrors.find(([, [name]]) => name === code) ?? [-1, [code, 'failed']];
  const path = typeof subject === 'number' ? undefined : (isInCodeFolder(subject) ? inContainer : pathText)(subject);
  const paths = (path === undefined ? '' : ` '${path}'`) + (dest === undefined ? '' : ` -> '${dest}'`);
  Error.stackTraceLimit += ownFramesMax; // stack-traces.ts leaves ours out
  const error = new Error(`${code}: ${text}, ${syscall}${paths}`);
  Error.stackTraceLimit -= ownFramesMax;
  return Object.assign(error, { errno, code, syscall }, path !== undefined && { path }, dest !== undefined && { dest });
}

let systemErrors: readonly [number, [string, string]][] | undefined;

/** Returns undefined instead of throwing an error with one of these codes. */
export function unless<T>(codes: readonly string[], work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (codes.includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}

function exchange(request: Buffer): Buffer {
  for (let sent = 0; sent < request.length;) sent += move(writeSync, request, sent);
  let filled = 0;
  while (filled < frameHeadBytes) filled += move(readSync, firstPart, filled);
  const frame = Buffer.allocUnsafe(frameLength(firstPart));
  firstPart.copy(frame, 0, 0, filled);
  while (filled < frame.length) filled += move(readSync, frame, filled);
  return frame;
}

type Transfer = (descriptor: number, buffer: Buffer, offset: number, length: number, position: null) => number;

function move(transfer: Transfer, buffer: Buffer, offset: number): number {
  const count = unless(['EAGAIN', 'EINTR'], () => transfer(channel, buffer, offset, buffer.length - offset, null));
  if (count === 0) throw fileError('EIO', 'read', channel); // the lab has ended
  return count ?? 0;
}
