import { contentStamp, joinPath, type Process, spawnChild, unlessFileError } from '../../linux/kernel/index.ts';
import { doWork, type Work } from '../../linux/lib/index.ts';

/** How often the files of a watched program are compared, in lab time. */
const watchPeriodMs = 500;

/** What nodemon or `node --watch` runs, and the files that restart it. */
export interface WatchedCommand {
  readonly name: string;
  /** A program with its arguments, or a line for the shell. */
  readonly command: readonly string[] | string;
  /** Only for the log. */
  readonly extensions: readonly string[];
  /** The files and folders to search. Hidden folders and node_modules inside them are skipped. */
  readonly roots: readonly string[];
  readonly isWatched: (path: string) => boolean;
  readonly delayMs?: number;
  readonly isQuiet?: boolean;
  readonly exitsOnCrash?: boolean;
}

/** Runs a command, and again whenever a watched file changes. */
export async function restartOnChange(process: Process, watched: WatchedCommand): Promise<number> {
  const { name, command, extensions, delayMs, isQuiet, exitsOnCrash } = watched;
  const { system, workingFolder } = process;
  const say = (text: string) => isQuiet || process.post(1, `[${name}] ${text}\n`);
  const args = typeof command === 'string' ? ['sh', '-c', command] : command;
  const line = [command].flat().join(' ');
  const failToStart = () => process.complain(`[${name}] failed to start process, "${line}" exec not found`);
  const found = system.findExecutable(args, process.variable('PATH'), workingFolder);
  if ('error' in found) return failToStart();

  const readStamps = () => doWork(process, stampsOf(process, watched));
  let running: Process | undefined;
  const stop = (): void => {
    const family = new Set(running && [running]);
    running = undefined;
    for (const other of system.processes) if (other.parent !== undefined && family.has(other.parent)) family.add(other);
    for (const member of family) member.signal('KILL');
  };
  process.onExit(stop);

  say(`simulated by the lab, watching extensions: ${extensions.join(',') || '(all)'}`);
  while (true) {
    const before = await readStamps();
    say(`starting \`${line}\``);
    const child = spawnChild(process, found);
    let failure: (() => Promise<number>) | undefined;
    running = child;
    child.onExit((code) => {
      if (running !== child) return;
      if (code === 127 && typeof command === 'string') failure = failToStart;
      else if (code !== 0 && exitsOnCrash) failure = () => process.complain(`[${name}] app crashed`);
      else say(`${code === 0 ? 'clean exit' : 'app crashed'} - waiting for file changes before starting...`);
    });
    do {
      await process.sleep(watchPeriodMs);
      if (failure !== undefined) return failure();
    } while ((await readStamps()) === before);
    if (delayMs) await process.sleep(delayMs);
    say('restarting due to changes...');
    stop();
  }
}

function* stampsOf({ system: { files } }: Process, { roots, isWatched }: WatchedCommand): Work<string> {
  const stamps: string[] = [];
  const paths = new Set(roots);
  for (const path of paths) {
    const node = unlessFileError(() => files.find(path))?.node;
    if (node?.kind === 'file') stamps.push(path, contentStamp(node));
    if (node?.kind !== 'folder' || path === '/proc') continue;
    for (const [name, { kind }] of unlessFileError(() => [...files.children(path)]) ?? []) {
      const child = joinPath(path, name);
      const isSearched = kind === 'folder' && !name.startsWith('.') && name !== 'node_modules';
      if (isSearched || (kind === 'file' && isWatched(child))) paths.add(child);
      yield;
    }
  }
  return stamps.join();
}
