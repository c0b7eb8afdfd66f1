import {
  isNodeHost,
  isNodePath,
  parseScpOperand,
  parseSshCommand,
  plainToolName,
  showInvisible,
} from '../../formats/index.ts';
import { baseName, computerPathAt, type Process, type Program, unlessFileError } from '../../linux/kernel/index.ts';
import { defineCommand, execCommand, lazyProgram, wrapProgram } from '../../linux/lib/index.ts';
import { type Layer, programs as labPrograms } from '../../images/index.ts';
import {
  computerProgram,
  computerProgramName,
  drydockProgram,
  refuseAdministration,
} from './computer/computer-programs.ts';
import type { TerminalContext } from './context.ts';
import { createJq } from '../jq/index.ts';
import type { CommandRecorder } from './recent-commands/command-recorder.ts';
import { filterNames, ruleOfDrydock, ruleOfFilter, ruleOfNetworkClient } from './recent-commands/output-rules.ts';
import { parseRequestCommand } from './request-command.ts';
import { findInstalled, substitute } from './substitutes.ts';
import type { ToolPool } from './tools/tool-pool.ts';
import { helpWithoutPrograms } from './without-programs.ts';

/** This folder has every program on the computer's PATH, although it lists none. */
export const computerBin = '/computer';
/** The value of PATH. */
export const searchPath = `/usr/local/bin:/usr/bin:${computerBin}`;

/** The containers' commands that make sense on a computer. Those that describe a machine, such as df, are left to it. */
const shared =
  `bash echo cat ls cp mv rm mkdir rmdir touch head tail grep egrep fgrep sed awk cut sort uniq wc tr seq sleep date env
  printenv hostname id whoami uname ps kill pgrep pkill killall pidof true false test [ printf yes xargs find tee
  basename dirname stat du watch md5sum sha256sum base64 dd od hexdump chmod ln readlink realpath which tar gzip gunzip
  zcat mktemp tty stty clear rev tac shuf nl expr timeout nproc truncate pwd more less cmp diff nohup time column
  curl wget nc telnet openssl vi vim paste comm fold envsubst`.split(/\s+/);

const toolNames = ['kubectl', 'docker', 'helm', 'etcdctl'];
/** The commands of `drydock` that run in a tool's thread. */
const drydockTools: readonly string[] = [...toolNames, 'repair-nodes', 'restore', 'run', 'ssh', 'trial', 'why'];

/** All programs of the terminal, by their names. */
export function terminalPrograms(
  context: TerminalContext,
  tools: ToolPool,
  recorder: CommandRecorder,
): ReadonlyMap<string, Program> {
  const tool =
    (...words: readonly string[]): Program =>
    (process) => {
      const line = [...words, ...process.args.slice(1)];
      return recorder.runTool(process, line, () => tools.run(process, line));
    };
  const drydock = recorder.withRule(drydockProgram(context), ruleOfDrydock);
  const onNodes =
    (program: Program): Program =>
    (process) =>
      (isForNode(process) || process.args[1] === '--help' ? program : computerProgram(context))(process);
  const programs: Map<string, Program> = new Map<string, Program>([
    ...shared.map((name) => [name, labPrograms.get(name) as Program] as const),
    ['sh', labPrograms.get('bash') as Program], // as on macOS, where scripts for sh may use what bash has
    ...toolNames.map((name) => [name, tool(name)] as const),
    ['k', tool('kubectl')],
    ['docker-compose', tool('docker', 'compose')],
    [
      'minikube',
      substitute(
        tool('minikube'),
        context.t('This is not the real {0}: Drydock translates its commands to the lab.', 'minikube'),
      ),
    ],
    [
      'kind',
      substitute(
        tool('kind'),
        context.t('This is not the real {0}: Drydock translates its commands to the lab.', 'kind'),
      ),
    ],
    [
      'podman',
      substitute(tool('podman'), context.t("This is not the real podman: Drydock runs the lab's docker in its place.")),
    ],
    [
      'drydock',
      (process) => {
        const verb = process.args[1] ?? '';
        if (verb === '__complete') return completeDrydock(process, tools);
        const isRefused = verb === 'trial' && !context.isTrusted; // it starts a lab, as `drydock up` does
        // Such a run starts the computer's docker.
        const isOutside = verb === 'run' && process.args.some((arg) => /^--context(=|$)/.test(arg));
        return (drydockTools.includes(verb) && !isRefused && !isOutside ? tool() : drydock)(process);
      },
    ],
    ['ssh', onNodes(tool('ssh'))],
    ['scp', onNodes(lazyProgram(async () => (await import('./scp.ts')).createScp(context, tool('ssh'))))],
    ['htpasswd', substitute(labPrograms.get('htpasswd') as Program)],
    ['tree', substitute(labPrograms.get('tree') as Program)],
    ['jq', createJq()],
    ['help', (process) => help(context, process)],
    [
      'sudo',
      defineCommand({
        summary: "Run one of this terminal's own commands, with no more rights. For a node's, use ssh node-1",
        usage: '[-E] COMMAND [ARGUMENT]...',
        syntax: 'operands',
        run: (process) => sudo(context, process, programs),
      }),
    ],
    [
      computerProgramName,
      (process) => {
        recorder.checkCluster(process, process.args.with(0, plainToolName(baseName(process.args[0] ?? ''))));
        return computerProgram(context)(process);
      },
    ],
  ]);
  if (context.window !== undefined)
    programs.set(
      'code',
      defineCommand({
        summary: 'Open files in this window. With --wait, until they are closed',
        usage: '[--wait] FILE...',
        syntax: 'operands',
        run: (process) => code(context, process),
      }),
    );
  for (const name of ['curl', 'wget', 'kubectl', 'k'])
    programs.set(name, notingRequest(context, programs.get(name) as Program));
  for (const name of ['curl', 'wget', 'nc'])
    programs.set(name, recorder.withRule(programs.get(name) as Program, ruleOfNetworkClient));
  for (const name of filterNames) programs.set(name, recorder.withRule(programs.get(name) as Program, ruleOfFilter));
  return programs;
}

/** Answers `drydock __complete WORD…` with its commands, or passes the question on to one that can answer it. */
async function completeDrydock(process: Process, tools: ToolPool): Promise<number> {
  const [verb = '', ...rest] = process.args.slice(2);
  if (rest.length > 0)
    return ['docker', 'helm', 'kubectl', 'run', 'trial'].includes(verb)
      ? (await tools.run(process, [verb, '__complete', ...rest])).exitCode
      : 0;
  const fitting = [...drydockTools, 'doctor', 'files', 'workflow'].filter((name) => name.startsWith(verb));
  await process.print(fitting.map((name) => `${name}\n`).join(''));
  return 0;
}

/** Tells the window of the program's request. Its streams and its exit code stay as they are. */
function notingRequest({ window }: TerminalContext, program: Program): Program {
  return wrapProgram(program, async (process) => {
    const request = window && parseRequestCommand(process.args);
    let exitCode = 130; // a request that hangs is ended with Ctrl-C
    try {
      exitCode = (await program(process)) as number; // none of these programs is resident
      return exitCode;
    } finally {
      if (request !== undefined) window?.noteRequest({ ...request, exitCode });
    }
  });
}

/** True if ssh or scp is given the name of a node, or an address in the nodes' network. */
function isForNode({ args }: Pick<Process, 'args'>): boolean {
  if (baseName(args[0] ?? '') === 'scp') return args.some((arg) => isNodeHost(parseScpOperand(arg)?.host ?? ''));
  return isNodeHost(parseSshCommand(args.slice(1)).host);
}

/** The files of /usr. */
export function commandsLayer(programs: ReadonlyMap<string, Program>): Layer {
  const names = [...programs.keys()].filter((name) => name !== computerProgramName);
  return Object.fromEntries(names.map((name) => [`/usr/bin/${name}`, { program: name }]));
}

async function help({ t, settings }: TerminalContext, process: Process): Promise<number> {
  const folders = [...process.system.files.mounts.keys()].filter((at) => /^\/(?:workspaces|lessons)\//.test(at));
  const shownFolders = folders.join(', ') || '/workspaces';
  if (settings.lacksPrograms) return process.print(helpWithoutPrograms(t, shownFolders)).then(() => 0);
  await process.print(
    t(
      "This is Drydock's own shell. It is like bash, and the same on Windows, macOS and Linux.\n\n  Tools      kubectl (k), docker, helm, etcdctl and drydock. They use the lab.\n             minikube, kind and podman are translated to the lab, unless you have installed them.\n  Commands   cat, curl, grep, jq, sed, vi, watch and more: ls /usr/bin\n             NAME --help shows a command's options.\n             Others, such as git, are this computer's own programs.\n  Files      Your real files are in {0}\n             ~ and /tmp belong to this shell. It sees no other file of the computer.\n  Network    It reaches localhost, but not the addresses of pods.\n  Nodes      ssh node-1 opens a shell on a node, and scp copies files from and to it.\n  Keys       Tab completes, ↑ and Ctrl-R find earlier commands, Ctrl-C stops a command.\n",
      shownFolders,
    ),
  );
  return 0;
}

/** Tutorials put sudo before docker and others. Our own commands need no more rights. */
function sudo(context: TerminalContext, process: Process, own: ReadonlyMap<string, Program>): ReturnType<Program> {
  const typed = process.args.slice(process.args[1] === '-E' ? 2 : 1);
  const args = typed.map((arg, at) => (at === 0 ? plainToolName(arg) : arg));
  const isOwn = args[0] === 'ssh' || args[0] === 'scp' ? isForNode({ args }) : own.has(args[0] ?? '');
  if (!isOwn || findInstalled(process, args[0] ?? '') !== undefined) return refuseAdministration(context, process);
  const isMissingNodeFile = (arg: string): boolean =>
    isNodePath(arg) && unlessFileError(() => process.system.files.find(arg)) === undefined;
  // Paths after these are those of a container or a node.
  const reachesElsewhere = ['ssh', 'k', 'kubectl', 'docker'].includes(args[0] ?? '');
  if (!reachesElsewhere && args.some(isMissingNodeFile))
    process.post(
      2,
      `${context.t("hint: a command that sets up or repairs a node belongs in that node's shell. Open it with: ssh node-1")}\n`,
    );
  return execCommand(process, args, () => `sudo: ${args[0]}: command not found`);
}

/** `code [--wait] FILE…` opens files in this window. All else is for the computer's own `code`. */
async function code(context: TerminalContext, process: Process): Promise<number> {
  const { window, t } = context;
  const { files } = process.system;
  const operands = process.args.slice(1).filter((arg) => !['--wait', '-w', '--reuse-window', '-r'].includes(arg));
  const isFile = (arg: string) => !arg.startsWith('-') && files.find(process.path(arg))?.node.kind !== 'folder';
  if (operands.length === 0 || !operands.every(isFile)) return computerProgram(context)(process);
  const waits = process.args.includes('--wait') || process.args.includes('-w');
  for (const operand of operands) {
    const file = computerPathAt(files, process.path(operand));
    if (file === undefined)
      return process.complain(
        t(
          '{0}: the editor can open only the files in /workspaces, /lessons, /tmp and ~. Use vi for this one.',
          showInvisible(operand),
        ),
      );
    if (files.find(process.path(operand)) === undefined) files.writeFile(process.path(operand), new Uint8Array());
    if (!waits) window?.open(file);
    else {
      await process.write(2, `${t('Waiting for you to save and close the file in the editor …')}\n`);
      await process.block(Promise.resolve(window?.edit(file)));
    }
  }
  return 0;
}
