import { type DeviceName, FileError } from '../files/inodes.ts';
import { DeviceFile, FileHandle, type OpenFile } from './open-file.ts';
import type { Process } from './process.ts';

/** Opens a path for a process: a file, a device, or one of its descriptors. Throws FileError. */
export function openPath(process: Process, path: string, mode: 'read' | 'write' | 'append' | 'read-write'): OpenFile {
  const { system } = process;
  const absolute = process.path(path);
  const descriptor = /^\/(?:dev\/fd|proc\/self\/fd)\/(\d+)$/.exec(absolute);
  if (descriptor !== null) return openDescriptor(process, Number(descriptor[1]));
  const writes = mode !== 'read';
  const { node, volume } = system.files.open(absolute, {
    write: writes,
    create: writes,
    truncate: mode === 'write',
    mode: 0o666 & ~process.umask,
  });
  if (node.kind === 'device') return openDevice(process, node.device);
  if (node.kind !== 'file') throw new FileError('EISDIR');
  const options = { appends: mode === 'append', nowMs: () => system.nowMs() };
  return new FileHandle(node, writes || node.owner === volume ? volume : undefined, options);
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
    case 'null':
      return new DeviceFile();
    case 'zero':
    case 'full':
      return new DeviceFile(() => new Uint8Array(4096), device === 'full');
    case 'urandom':
      return new DeviceFile(() => process.system.host.random.bytes(256));
    case 'tty': {
      const terminal = process.file(0)?.terminal ?? process.file(1)?.terminal ?? process.file(2)?.terminal;
      if (terminal === undefined) throw new FileError('ENXIO');
      return terminal.openOutput();
    }
  }
}

function openDescriptor(process: Process, descriptor: number): OpenFile {
  const file = process.file(descriptor);
  if (file === undefined) throw new FileError('ENOENT');
  return file.retain();
}
