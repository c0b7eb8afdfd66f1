import path from 'node:path';
import { shownName } from '../shown-name.ts';
import { messageOf } from '../../../base/index.ts';
import { administrationKind, isAdministration, isNodePath, showInvisible } from '../../../formats/index.ts';
import {
  baseName,
  computerPathAt,
  createGeneratedFolder,
  folderName,
  type FolderNode,
  type Process,
  type Program,
  unlessFileError,
} from '../../../linux/kernel/index.ts';
import { toNode } from '../../../images/index.ts';
import { findOnPath } from '../../../platform/real/systems/index.ts';
import { formatEtcdFiles } from '../../../tools/shared/index.ts';
import type { TerminalContext } from '../context.ts';
import { learner } from '../folders.ts';
import { isInScript } from '../in-script.ts';
import { desktopProgramHint } from '../without-programs.ts';
import { findLabDestination, findServerInKubeconfig, type LabDestination } from './lab-destination.ts';
import { runOnPipes } from './run-on-pipes.ts';

/** The name in the first line of each file of the computer's folder. It is no command itself. */
export const computerProgramName = 'computer-program';

/** These draw on a console or ask for passwords there. */
const alwaysNeedConsole = /^(?:ssh|sftp|nano|pico|emacs|nvim|top|htop|btop|k9s|tmux|screen|man|lazygit|tig)$/;
/** Without arguments, these read commands from a console. */
const promptsWhenAlone = /^(?:python[\d.]*|py|node|irb|zsh|fish|pwsh|powershell|cmd|wsl)(?:\.exe)?$/;
/** With these, git reads the working tree. */
const gitReadingVerbs = ['add', 'commit', 'status', 'diff', 'stash'];
/** These describe the terminal's own files and commands, so they would mislead a program of the computer. */
const ownVariables = /^(?:HOME|PATH|PWD|OLDPWD|SHELL|SHLVL|USER|TERM|EDITOR|VISUAL|_)$/;

/** A folder that has an executable for each program on the computer's PATH. */
export function computerFolder(): FolderNode {
  const executable = toNode({ program: computerProgramName });
  return createGeneratedFolder(
    () => [],
    (name) => (findOnPath(name) === undefined ? undefined : executable),
  );
}

/** Runs the computer's program that has the name of the process. */
export function computerProgram(context: TerminalContext): (process: Process) => Promise<number> {
  return async (process) => {
    const name = baseName(process.args[0] ?? '');
    const source = context.isInteractive && !isInScript(process) ? 'prompt' : 'script';
    // A path, such as /computer/systemctl, shows that the computer is meant.
    if (isAdministration(process.args, source) || becomesRoot(name)) return refuseAdministration(context, process);
    const hasTerminal = process.file(0)?.terminal !== undefined && process.file(1)?.terminal !== undefined;
    if (context.settings.lacksPrograms) return process.complain(desktopProgramHint(context.t, name), 126);
    if (hasTerminal && (alwaysNeedConsole.test(name) || (process.args.length === 1 && promptsWhenAlone.test(name))))
      return sendToConsole(context, process);
    if (name === 'git' && context.isTrusted && process.args.some((arg) => gitReadingVerbs.includes(arg)))
      await context.unsavedFiles.beforeReadingFolder(process);
    return runFile(context, process, findOnPath(name));
  };
}

/** What runs a file in a mounted folder, if it is a program for the computer and no script for our shell. */
export function nativeProgram(context: TerminalContext, file: string, firstLine: string): Program | undefined {
  if (!firstLine.includes('\0') && !/\.(?:exe|cmd|bat)$/i.test(file)) return undefined;
  return (process) => runFile(context, process, computerPathAt(process.system.files, file));
}

/** `drydock` with a verb that needs the computer's own paths. It runs as a second process of this program. */
export function drydockProgram(context: TerminalContext): Program {
  return (own) => {
    const args = own.args.slice(1);
    const isAboutOwnFiles = args[0] === 'files' && (args.length === 1 || (args.length === 3 && args[1] === '--find'));
    if (isAboutOwnFiles) return printEtcdFiles(context, own, args[2]);
    if (context.settings.lacksPrograms)
      return own.complain(
        context.t(
          '{0}: this needs Drydock on the desktop. Here, the commands that begin with "Drydock:" in the Command Palette (F1) control the lab.',
          showInvisible(['drydock', ...args.slice(0, 1)].join(' ')),
        ),
        126,
      );
    if (!context.isTrusted) return refuseUntrusted(context, own, ['drydock', ...args.slice(0, 1)].join(' '));
    const { NODE_OPTIONS: _options, ...variables } = variablesFor(context, own);
    return runOnPipes(own, {
      command: process.execPath,
      args: ['--', path.join(__dirname, 'cli.js'), ...args.map((arg) => computerArgument(own, arg))],
      folder: computerWorkingFolder(own),
      variables: { ...variables, ELECTRON_RUN_AS_NODE: '1' },
    });
  };
}

/** A lesson needs `drydock files`, so its usual forms need no second process. */
async function printEtcdFiles({ settings }: TerminalContext, own: Process, text: string | undefined): Promise<number> {
  const listing = await own.block(
    formatEtcdFiles(settings.labFolder, text).catch((error) => new Error(messageOf(error))),
  );
  if (listing instanceof Error) return own.complain(listing.message, 1);
  await own.print(listing);
  return 0;
}

/** Points to a node's shell, instead of running a command that would administer the computer. */
export function refuseAdministration({ t }: TerminalContext, process: Process): Promise<number> {
  return process.complain(
    `${t('{0}: not run, because here it would act on your own computer, not on the cluster.', showInvisible(baseName(process.args[0] ?? '')))}\n${t("hint: a command that sets up or repairs a node belongs in that node's shell. Open it with: ssh node-1")}`,
    126,
  );
}

function refuseUntrusted({ t }: TerminalContext, process: Process, name: string): Promise<number> {
  return process.complain(
    t(
      '{0}: this is a program of your computer. It runs only in a folder that you trust. In VS Code, run "Workspaces: Manage Workspace Trust".',
      showInvisible(name),
    ),
    126,
  );
}

const becomesRoot = (command: string): boolean => administrationKind(baseName(command)) === 'root';

/** Offers the command of a process in the system's terminal. It has not run, so the exit code is not 0. */
function sendToConsole(context: TerminalContext, process: Process): Promise<number> {
  const { window, t } = context;
  const [command = '', ...args] = process.args;
  const name = baseName(command);
  if (!context.isTrusted) return refuseUntrusted(context, process, name);
  // Programs such as tmux and ssh run their arguments, and editors save them.
  if (args.some((arg) => isNodePath(arg) || arg.split(/[\s;&|]/).some(becomesRoot)))
    return refuseAdministration(context, process);
  const destination = findLabDestination(context.settings.labFolder, process);
  if (destination?.isDialled) return refuseDestination(context, process, destination);
  window?.showConsole([name, ...args.map((arg) => computerArgument(process, arg))], computerWorkingFolder(process));
  return process.complain(
    window === undefined
      ? t('{0}: this program needs the terminal of your system. Run it there.', showInvisible(name))
      : t(
          '{0}: this program needs the terminal of your system. The command is ready there: press Enter.',
          showInvisible(name),
        ),
    126,
  );
}

async function runFile(context: TerminalContext, process: Process, command: string | undefined): Promise<number> {
  const [name = '', ...args] = process.args;
  if (context.settings.lacksPrograms) return process.complain(desktopProgramHint(context.t, name), 126);
  if (!context.isTrusted) return refuseUntrusted(context, process, name);
  if (command === undefined) return process.complain(`${name}: command not found`, 127);
  const destination = findLabDestination(context.settings.labFolder, process);
  if (destination?.isDialled) return refuseDestination(context, process, destination);
  const folder = computerPathAt(process.system.files, process.workingFolder);
  if (folder === undefined)
    return process.complain(
      context.t(
        "{0}: {1} is not on your computer, so this program can't run there. Go to one of your folders, or to ~.",
        showInvisible(name),
        showInvisible(process.workingFolder),
      ),
      126,
    );
  if (destination !== undefined) await noteDestination(context, process, destination);
  // Most programs never read KUBECONFIG, so they run without it instead of being refused.
  const server = findServerInKubeconfig(process, kubeconfigOf(process));
  const withheld = server !== undefined && { KUBECONFIG: missingKubeconfig(context) };
  const exitCode = await runOnPipes(process, {
    command,
    args: args.map((arg) => computerArgument(process, arg)),
    folder,
    variables: { ...variablesFor(context, process), ...withheld },
  });
  if (exitCode === 0 || server === undefined) return exitCode;
  return process.complain(
    context.t(
      "hint: {0} did not get your KUBECONFIG, because {1} exists only inside the lab. If it needs the cluster, use the lab's own kubeconfig, as a new terminal does.",
      shownName(baseName(name)),
      shownName(server),
    ),
    exitCode,
  );
}

function refuseDestination(
  { t }: TerminalContext,
  process: Process,
  { host, source }: LabDestination,
): Promise<number> {
  const name = shownName(baseName(process.args[0] ?? ''));
  const refusal = t(
    '{0}: not run, because {1} exists only inside the lab, and this program of your computer would look for it on the real network.',
    name,
    shownName(host),
  );
  const hint =
    source === 'kubeconfig'
      ? t("hint: leave out --kubeconfig. The program then gets the lab's own kubeconfig.")
      : t(
          "hint: this terminal's ssh, scp, curl, kubectl and helm reach the nodes. For a real host, begin the command with {0}.",
          `/computer/${name}`,
        );
  return process.complain(`${refusal}\n${hint}`, 126);
}

/** Writes only to the screen, or to the standard error of `drydock shell`. After `2>&1`, it would become data. */
async function noteDestination(context: TerminalContext, process: Process, { host }: LabDestination): Promise<void> {
  const errors = process.file(2);
  if (errors?.terminal === undefined && errors !== context.standardError) return;
  await process.complain(
    context.t(
      "note: {1} exists only inside the lab. {0} runs on your computer, so it can't connect to the lab at this address.",
      shownName(baseName(process.args[0] ?? '')),
      shownName(host),
    ),
  );
}

const kubeconfigOf = (own: Process): string => own.variable('KUBECONFIG') || `${learner.home}/.kube/config`;

/** An empty value would mean the learner's real clusters. */
const missingKubeconfig = ({ settings }: TerminalContext): string => path.join(settings.labFolder, 'none');

function computerWorkingFolder({ system, workingFolder }: Process): string {
  return computerPathAt(system.files, workingFolder) ?? computerPathAt(system.files, learner.home) ?? '';
}

/** Turns an absolute path of a mounted folder into the computer's own, also after `=`. Other text stays as it is. */
function computerArgument({ system: { files } }: Process, arg: string): string {
  const [, before = '', file] = /^(-[\w-]+=)?(\/.*)$/.exec(arg) ?? [];
  if (file === undefined || (/\s/.test(file) && unlessFileError(() => files.find(file)) === undefined)) return arg;
  // A program such as `git rm` means a link itself, and not its target.
  const isLink = unlessFileError(() => files.find(file, false))?.node.kind === 'link';
  const folder = isLink ? computerPathAt(files, folderName(file)) : undefined;
  const own = folder === undefined ? computerPathAt(files, file) : path.join(folder, baseName(file));
  return own === undefined ? arg : before + own + (file.endsWith('/') ? path.sep : '');
}

/** The computer's variables with the lab's, and with those that the learner has exported. */
function variablesFor(context: TerminalContext, own: Process): NodeJS.ProcessEnv {
  const { ELECTRON_RUN_AS_NODE: _asNode, EDITOR: _editor, VISUAL: _visual, ...ofComputer } = process.env;
  const exported = [...own.environment].filter(
    ([name, value]) => !ownVariables.test(name) && context.variables.get(name) !== value,
  );
  const kubeconfig = kubeconfigOf(own)
    .split(':')
    .flatMap((file) => computerPathAt(own.system.files, own.path(file)) ?? [])
    .join(path.delimiter);
  return {
    ...ofComputer,
    ...Object.fromEntries(exported.map(([name, value]) => [name, computerArgument(own, value)])),
    KUBECONFIG: kubeconfig || missingKubeconfig(context),
    DRYDOCK_KUBECONFIG: kubeconfig || missingKubeconfig(context),
    DRYDOCK_USER_KUBECONFIG: ofComputer['DRYDOCK_USER_KUBECONFIG'] ?? ofComputer['KUBECONFIG'] ?? '',
    DRYDOCK_LAB: context.settings.labFolder,
    TERM: 'dumb', // git then asks for -m, instead of starting vi on a pipe
    GIT_TERMINAL_PROMPT: '0',
  };
}
