import { encodeText, ownValue } from '../../../base/index.ts';
import type { ListedProcess } from '../process/node-processes.ts';
import type { DescriptorNode, OpenFile } from '../process/open-file.ts';
import type { Process } from '../process/process.ts';
import type { System } from '../process/system.ts';
import { capabilityMask, type User } from '../process/capabilities.ts';
import { may } from '../process/user.ts';
import {
  createGeneratedFile,
  createGeneratedFolder,
  FileError,
  type FileSystemNode,
  type FolderNode,
} from './inodes.ts';
import { pathPrefixes } from './mount-paths.ts';
import { readOnlyMount } from './mounts.ts';
import type { MountPoint } from './walk-path.ts';

/** The resources of a node. A container sees all of them, even if its own limits are lower. */
export interface Machine {
  readonly cpus: number;
  readonly memoryBytes: number;
  /** Only a node's shell sees swap. None of it is ever used. */
  readonly swapKiB?: () => number;
}

/** What `uname -r` prints. */
export const kernelRelease = '0.0.0-drydock';

/** Files by their names, each with what makes its text. */
type TextFiles = Readonly<Record<string, () => string>>;

/** Mounts /proc with the parts that the lab's programs read: processes, memory, uptime, mounts. */
export function procMount(system: System, machine: Machine): MountPoint {
  const pids = () => system.listProcesses().map(({ pid }) => pid);
  const cpuInfo = (cpu: number) => `processor\t: ${cpu}\nmodel name\t: Drydock lab CPU (simulated)\n\n`;
  const files: TextFiles = {
    cpuinfo: () => Array.from({ length: machine.cpus }, (_, cpu) => cpuInfo(cpu)).join(''),
    meminfo: () => memoryInfo(machine, system.host.machine().used.memoryBytes),
    uptime: () => `${uptimeSeconds(system).toFixed(2)} ${uptimeSeconds(system).toFixed(2)}\n`,
    loadavg: () => `0.00 0.00 0.00 1/${pids().length} ${Math.max(0, ...pids())}\n`,
    version: () => `Linux version ${kernelRelease} (simulated)\n`,
    mounts: () => mountLines(system),
  };
  const get = (name: string) => {
    if (name === 'sys') return sysctlNode(system, '');
    // The file system does not know who asks, so openPath opens /proc/self/fd itself.
    if (name === 'self') return processFolder(system, system.main, { hasDescriptors: false });
    if (!/^\d+$/.test(name)) return fileAmong(files, name);
    return processFolder(system, system.process(Number(name))) ?? outsideProcessFolder(system.findListed(Number(name)));
  };
  const names = () => ['self', ...Object.keys(files), 'sys', ...pids().map(String)];
  return readOnlyMount(createGeneratedFolder(names, get), 'proc');
}

/** Mounts /sys with the container's limits and use. A limit of all processors or more shows as `max`. */
export function sysMount(system: System, machine: Machine): MountPoint {
  const get = (name: string) => {
    const value = cgroupFiles.get(name);
    return value && textFile(() => `${value(system, machine)}\n`);
  };
  const cgroup = createGeneratedFolder(() => [...cgroupFiles.keys()], get);
  return readOnlyMount(around('fs', around('cgroup', cgroup)), 'sysfs');
}

/** A folder that has only one other folder. */
export function around(name: string, folder: FolderNode): FolderNode {
  return createGeneratedFolder(
    () => [name],
    (wanted) => (wanted === name ? folder : undefined),
  );
}

const cgroupFiles = new Map<string, (system: System, machine: Machine) => string | number>([
  ['cpu.max', ({ spec }, { cpus }) => `${spec.coresMax < cpus ? Math.round(spec.coresMax * 1e5) : 'max'} 100000`],
  ['cpu.stat', (system) => `usage_usec ${Math.round(system.stats().cpuMs * 1000)}`],
  ['memory.current', (system) => system.stats().memoryBytes],
  ['memory.max', ({ spec }) => spec.memoryLimitBytes ?? 'max'],
]);

function memoryInfo(machine: Machine, usedBytes: number): string {
  const total = Math.floor(machine.memoryBytes / 1024);
  const free = Math.max(0, total - Math.ceil(usedBytes / 1024));
  const swap = machine.swapKiB?.();
  const swapLines = swap === undefined ? '' : `SwapTotal:      ${swap} kB\nSwapFree:       ${swap} kB\n`;
  return `MemTotal:       ${total} kB\nMemFree:        ${free} kB\nMemAvailable:   ${free} kB\n${swapLines}`;
}

/** The lines of /proc/mounts. */
export function mountLines(system: System): string {
  const lines = ['overlay / overlay rw 0 0'];
  for (const [path, mount] of system.files.mounts)
    lines.push(`${mount.source} ${path} ${typeOf(mount.source)} ${mount.readOnly ? 'ro' : 'rw'} 0 0`);
  return `${lines.join('\n')}\n`;
}

/** The type of the file system that holds a path, as in /proc/mounts. Throws FileError. */
export function fileSystemTypeAt({ files }: System, path: string): string {
  const mountPath = pathPrefixes(files.get(path).path).findLast((prefix) => files.mounts.has(prefix));
  return typeOf(files.mounts.get(mountPath ?? '')?.source ?? 'overlay');
}

/** The type of a file system. Sources are disks (/dev/sdb), NFS folders (server:/path), or types themselves (tmpfs). */
function typeOf(source: string): string {
  if (source.startsWith('/dev/')) return 'ext4';
  return source.includes(':/') ? 'nfs4' : source;
}

/** How long the container, or with hostPID its node, has been running, in seconds. */
export function uptimeSeconds(system: System): number {
  const first = system.spec.hostPid ? system.findListed(1) : system.main;
  return first === undefined ? 0 : (system.nowMs() - first.startedAtMs) / 1000;
}

function processFolder(
  viewer: System,
  process: Process | undefined,
  { hasDescriptors = true } = {},
): FileSystemNode | undefined {
  if (process === undefined) return undefined;
  const files: TextFiles = {
    ...commandFiles(process),
    environ: () => [...process.environment].map(([name, value]) => `${name}=${value}\0`).join(''),
    status: () =>
      `Name:\t${commandName(process)}\nState:\tS (sleeping)\nPid:\t${process.pid}\nPPid:\t${process.parent?.pid ?? 0}\n${rightsLines(process.system)}`,
  };
  const get = (name: string) => {
    if (name === 'fd' && hasDescriptors) return descriptorFolder(process);
    return name === 'root' ? rootLink(viewer, process) : fileAmong(files, name);
  };
  const names = () => [...Object.keys(files), 'root', ...(hasDescriptors ? ['fd'] : [])];
  return createGeneratedFolder(names, get, 0o555, process.startedAtMs);
}

/** /proc/PID/fd. A hook or an exec writes to the container's log through /proc/1/fd/1. */
function descriptorFolder(process: Process): FileSystemNode {
  const names = () => process.descriptors.map(String);
  const get = (name: string): DescriptorNode | undefined => {
    if (!names().includes(name)) return undefined;
    const fileFor = (user: User): OpenFile => {
      if (!mayInspect(user, process.system.spec.user)) throw new FileError('EACCES');
      const file = process.file(Number(name));
      if (file === undefined) throw new FileError('ENOENT');
      return file;
    };
    return { kind: 'device', device: 'descriptor', fileFor };
  };
  return createGeneratedFolder(names, get, 0o555, process.startedAtMs);
}

/** For a process that only hostPID shows. Its files and variables stay hidden. */
function outsideProcessFolder(process: ListedProcess | undefined): FileSystemNode | undefined {
  if (process === undefined) return undefined;
  const files = commandFiles(process);
  return createGeneratedFolder(
    () => Object.keys(files),
    (name) => fileAmong(files, name),
    0o555,
    process.startedAtMs,
  );
}

const commandName = ({ args }: ListedProcess) => args[0]?.split('/').pop() ?? '';

const commandFiles = (process: ListedProcess): TextFiles => ({
  cmdline: () => process.shownArgs.map((arg) => `${arg}\0`).join(''),
  comm: () => `${commandName(process).slice(0, 15)}\n`,
});

/** /proc/PID/root. It leads to the files of the process's container. */
function rootLink(viewer: System, { system, startedAtMs }: Process): FileSystemNode {
  const link = { kind: 'link', target: '/', modifiedAtMs: startedAtMs } as const;
  if (system.spec.id === viewer.spec.id) return link;
  return {
    ...link,
    enter(user) {
      if (!mayInspect(user, system.spec.user)) throw new FileError('EACCES');
      return system.files;
    },
  };
}

/** Without SYS_PTRACE, only the same user may look, and it needs all the other's capabilities. Linux: ptrace_may_access. */
function mayInspect(user: User, other: User): boolean {
  if (may(user, 'SYS_PTRACE')) return true;
  if (user.uid !== other.uid || user.gid !== other.gid) return false;
  return other.uid !== 0 || other.capabilities.every((name) => user.capabilities.includes(name));
}

function rightsLines({ spec: { user, privileges } }: System): string {
  const { uid, gid, groups, capabilities } = user;
  const [none, own] = [capabilityMask([]), capabilityMask(uid === 0 ? capabilities : [])];
  const four = (id: number) => Array.from({ length: 4 }, () => id).join('\t');
  const fields = {
    Uid: four(uid),
    Gid: four(gid),
    Groups: `${groups.join(' ')} `,
    CapInh: none,
    CapPrm: own,
    CapEff: own,
    CapBnd: capabilityMask(capabilities),
    CapAmb: none,
    NoNewPrivs: Number(privileges?.noNewPrivileges === true),
  };
  return Object.entries(fields)
    .map(([name, value]) => `${name}:\t${value}\n`)
    .join('');
}

/** A file or folder of /proc/sys. `prefix` is its name with dots, and with one more at the end. */
function sysctlNode(system: System, prefix: string): FileSystemNode | undefined {
  const { sysctls } = system.spec.kernel;
  const value = sysctls.get(prefix.slice(0, -1));
  if (value !== undefined) return textFile(() => `${value}\n`);
  const below = [...sysctls.keys()].filter((name) => name.startsWith(prefix));
  if (below.length === 0) return undefined;
  const names = () => [...new Set(below.map((name) => name.slice(prefix.length).split('.', 1).join('')))];
  return createGeneratedFolder(names, (name) => sysctlNode(system, `${prefix}${name}.`));
}

function textFile(generate: () => string): FileSystemNode {
  return createGeneratedFile(() => encodeText(generate()));
}

function fileAmong(files: TextFiles, name: string): FileSystemNode | undefined {
  const generate = ownValue(files, name);
  return generate && textFile(generate);
}
