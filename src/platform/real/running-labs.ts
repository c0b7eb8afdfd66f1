// All labs of a user share the computer's ports. Each lists its ports in its own folder, and says here where that is.
import path from 'node:path';
import { openPortsFile, type PortProblem, shortText, withoutControls } from '../../base/index.ts';
import { checkPort, type PortNeighbours } from '../computer-ports.ts';
import { isAlive } from './is-alive.ts';
import { lockHolder } from './lock.ts';
import { realSockets } from './sockets.ts';
import { cacheFolder, platform } from './systems/index.ts';
import { mkdir, readdir, readFile, removeFileSync, rm, writeFile } from './systems/retrying-fs.ts';

const nameLengthMax = 120;

/** It has a file for each lab, named by its process id: the lab's name on the first line, and then its folder. */
const registryFolder = (): string => path.join(cacheFolder(), 'running-labs');

/** The labs of this user, in any window or terminal. */
export const realNeighbours: PortNeighbours = {
  hasPrivilegedPorts: platform !== 'win32',
  async findLab(port) {
    for (const pid of await listRegistered()) {
      const entry = await readFile(path.join(registryFolder(), pid), 'utf8').catch(() => '');
      const [name, ...lines] = entry.split('\n');
      const folder = lines.join('\n');
      const isRunning = folder !== '' && (await lockHolder(folder)) === Number(pid);
      if (isRunning && (await readOpenPorts(folder)).includes(port)) return name;
    }
    return undefined;
  },
};

/** What a program would find if it listened on this port of the computer now. */
export function checkComputerPort(port: number): Promise<PortProblem | undefined> {
  return checkPort(realSockets, realNeighbours, port);
}

/** Lets other labs and the tools name the lab of this process. Removes the entries of labs that have ended. */
export async function registerRunningLab(folder: string, name: string): Promise<void> {
  await mkdir(registryFolder(), { recursive: true, mode: 0o700 });
  const shownName = shortText(withoutControls(name.replace(/\s+/g, ' ')), nameLengthMax);
  const entry = path.join(registryFolder(), String(process.pid));
  process.once('exit', () => removeEntry(entry));
  await writeFile(entry, `${shownName}\n${path.resolve(folder)}`);
  for (const pid of await listRegistered())
    if (!isAlive(Number(pid))) await rm(path.join(registryFolder(), pid), { force: true });
}

/** The computer's ports on which a lab serves Services and containers. None if it does not run. */
export async function readOpenPorts(dataDir: string): Promise<readonly number[]> {
  const pid = await lockHolder(dataDir);
  if (pid === undefined || !isAlive(pid)) return [];
  const text = await readFile(path.join(dataDir, openPortsFile), 'utf8').catch(() => '');
  return (text.match(/\d+/g) ?? []).map(Number);
}

function removeEntry(entry: string): void {
  try {
    removeFileSync(entry);
  } catch {
    // the next lab removes it
  }
}

async function listRegistered(): Promise<readonly string[]> {
  const names: readonly string[] = await readdir(registryFolder()).catch(() => []);
  return names.filter((name) => /^\d+$/.test(name));
}
