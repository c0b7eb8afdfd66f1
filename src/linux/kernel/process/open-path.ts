import { pathToRead } from './before-read.ts';
import { type DeviceName, FileError, type OpenMode, specialFileError } from '../files/inodes.ts';
import { DeviceFile, FileHandle, isDescriptorNode, type OpenFile } from './open-file.ts';
import type { Process } from './process.ts';

/** Each read costs the process a step, so small reads would make a device slow. */
const deviceReadBytes = 4096;
/** A process that reads more than this, which no file of a container can hold, counts as an endless loop. */
const finiteBytesMax = { zero: 2 * 1024 ** 3, random: 128 * 1024 ** 2 };

/**
 * Opens a path for a process: a file, a device, or one of its descriptors. The caller must release it. A new file gets
 * `createMode` without the umask. Throws FileError.
 */
export function openPath(process: Process, path: string, mode: OpenMode, createMode = 0o666): OpenFile {
  const { system } = process;
  const absolute = process.path(path);
  const descriptor = descriptorAt(absolute);
  if (descriptor !== undefined) return openDescriptor(process, descriptor);
  const file = mode === 'read' ? pathToRead(process, absolute) : absolute;
  const { node, volume } = system.files.hold(file, mode, createMode & ~process.umask);
  if (isDescriptorNode(node)) return node.fileFor(system.spec.user).retain();
  if (node.kind === 'device') return openDevice(process, node.device);
  if (node.kind !== 'file') throw new FileError('EISDIR');
  const options = { appends: mode === 'append', nowMs: () => system.nowMs() };
  return new FileHandle(node, mode === 'read' ? undefined : volume, options);
}

/** The number of the descriptor that a path such as /dev/stdin or /dev/fd/63 names. */
export function descriptorAt(path: string): number | undefined {
  const standard = ['/dev/stdin', '/dev/stdout', '/dev/stderr'].indexOf(path);
  const [, number] = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path) ?? [];
  return standard >= 0 ? standard : number === undefined ? undefined : Number(number);
}

/** True if an absolute path names a descriptor of the process, as after `<(…)`. Only openPath can open it. */
export function isDescriptorPath(path: string): boolean {
  return /^\/(?:(?:dev|proc\/self)\/fd\/\d+|dev\/stdin)$/.test(path);
}

function openDevice(process: Process, device: DeviceName): OpenFile {
  switch (device) {
    case 'stdin':
    case 'stdout':
    case 'stderr':
      return openDescriptor(process, ['stdin', 'stdout', 'stderr'].indexOf(device));
    case 'descriptor':
    case 'special':
      throw specialFileError();
    case 'null':
      return new DeviceFile();
    case 'zero':
    case 'full':
      return new DeviceFile(
        endless(process, finiteBytesMax.zero, (length) => new Uint8Array(length)),
        device === 'full',
      );
    case 'urandom':
      return new DeviceFile(
        endless(process, finiteBytesMax.random, (length) => process.system.host.random.bytes(length)),
      );
    case 'tty': {
      const terminal = process.file(0)?.terminal ?? process.file(1)?.terminal ?? process.file(2)?.terminal;
      if (terminal === undefined) throw new FileError('ENXIO');
      return terminal.openOutput();
    }
  }
}

/** Counts the reads of a device that has no end, as in `dd if=/dev/zero of=/dev/null`. */
function endless(process: Process, bytesMax: number, fill: (length: number) => Uint8Array): () => Uint8Array {
  let reads = 0;
  return () => {
    if (++reads * deviceReadBytes > bytesMax) process.throttle.noteEndlessRound();
    return fill(deviceReadBytes);
  };
}

function openDescriptor(process: Process, descriptor: number): OpenFile {
  const file = process.file(descriptor);
  if (file === undefined) throw new FileError('ENOENT');
  return file.retain();
}
