import { serverText } from '../../base/index.ts';
import { baseName, contentStamp, joinPath, type Process, type Program, spawnChild } from '../../linux/kernel/index.ts';
import { doWork, type Work } from '../../linux/lib/index.ts';

/** How often the files of a watched program are compared, in lab time. */
const watchPeriodMs = 500;
/** The options of nodemon that have a value. */
const optionsWithValue = /^(?:-[xewid]|--(?:exec|ext|watch|ignore|delay|signal|config))$/;

/**
 * The lab's own program for a `node` command line that would only start another program: nodemon, cross-env and
 * `node --watch`. The real ones would each take one more Node.js process. Returns undefined for all other command lines.
 */
export function launcherFor([, first = '', ...rest]: readonly string[]): Program | undefined {
  if (first === '--watch') return (process) => watch(process, 'node --watch', ['node', ...rest]);
  if (first.endsWith('bin/nodemon')) return (process) => nodemon(process, rest);
  if (!first.endsWith('bin/cross-env')) return undefined;
  return (process) => {
    process.args = ['env', ...rest];
    return process.system.host.programs.get('env')?.(process) ?? 127;
  };
}

function nodemon(process: Process, args: readonly string[]): Promise<number> {
  const options = new Map<string, string>();
  const words: string[] = [];
  const rest = args.values();
  for (const arg of rest) {
    if (optionsWithValue.test(arg)) options.set(arg, rest.next().value ?? '');
    else if (!/^(?:-[LqV]|--(?:legacy-watch|quiet|verbose|inspect.*))$/.test(arg)) words.push(arg);
  }
  for (const name of options.keys())
    if (!/^(?:-[xe]|--exec|--ext)$/.test(name))
      process.post(2, serverText('[nodemon] {0} has no effect in this lab\n', name));
  const program = options.get('-x') ?? options.get('--exec') ?? (words[0]?.endsWith('.ts') ? 'ts-node' : undefined);
  const command =
    program === undefined ? ['node', ...(words.length > 0 ? words : ['.'])] : [...program.split(' '), ...words];
  return watch(process, 'nodemon', command, options.get('-e') ?? options.get('--ext'));
}

/** Runs a command, and again whenever code below the working folder changes. */
async function watch(
  process: Process,
  name: string,
  command: readonly string[],
  endings = 'js,mjs,cjs,ts',
): Promise<number> {
  const { system, workingFolder } = process;
  const say = (text: string) => process.post(1, `[${name}] ${text}\n`);
  const found = system.findExecutable(command, process.variable('PATH'), workingFolder);
  if ('error' in found) return process.complain(`[${name}] failed to start process, "${command[0]}" exec not found`);
  const look = () => doWork(process, stampsOf(process, endings.split(',')));
  let running: Process | undefined;
  process.onExit(() => running?.signal('KILL'));
  say(`simulated by the lab, watching extensions: ${endings}`);
  while (true) {
    const before = await look();
    say(`starting \`${command.join(' ')}\``);
    const child = spawnChild(process, found);
    running = child;
    child.onExit((code) => {
      if (running === child)
        say(`${code === 0 ? 'clean exit' : 'app crashed'} - waiting for file changes before starting...`);
    });
    do await process.sleep(watchPeriodMs);
    while ((await look()) === before);
    say('restarting due to changes...');
    running = undefined;
    const family = new Set([child]);
    for (const other of system.processes) if (other.parent !== undefined && family.has(other.parent)) family.add(other);
    for (const member of family) member.signal('KILL');
  }
}

function* stampsOf({ system: { files }, workingFolder }: Process, endings: readonly string[]): Work<string> {
  const stamps: string[] = [];
  const folders = [workingFolder];
  for (const folder of folders) {
    if (baseName(folder) === 'node_modules' || folder === '/proc' || files.find(folder)?.node.kind !== 'folder')
      continue;
    for (const [name, node] of files.children(folder)) {
      if (node.kind === 'folder' && !name.startsWith('.')) folders.push(joinPath(folder, name));
      else if (node.kind === 'file' && endings.some((ending) => name.endsWith(`.${ending}`)))
        stamps.push(name, contentStamp(node));
      yield;
    }
  }
  return stamps.join();
}
