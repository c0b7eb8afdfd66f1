import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../base/index.ts';
import { readEtcdEndpoints, realClock } from '../../../platform/real/index.ts';
import { platform } from '../../../platform/real/systems/index.ts';
import type { Cluster } from '../lab/cluster-lifecycle.ts';
import { findPlaces } from '../lab/window-lab.ts';
import { readSettings } from '../settings.ts';
import { t } from '../ui/l10n.ts';
import { reach } from '../welcome/walkthrough.ts';
import { createEditRequests, type EditRequests } from './edit-requests.ts';
import { findProgram } from './find-program.ts';
import { writeTerminalFiles } from './terminal-files.ts';
import { terminalShell } from './terminal-shell.ts';

/** The user's own shell, in which kubectl is always available and uses the lab's cluster. */
export interface UserTerminal extends Disposable {
  /** Shows the terminal of a place. Opens a new one if needed. */
  open(place?: TerminalPlace): Promise<vscode.Terminal>;
  /**
   * Types text into the terminal. With `run`, also executes it. If kubectl might use another cluster, types nothing and
   * tells the user why.
   */
  type(text: string, run: boolean, place?: TerminalPlace): Promise<void>;
  /** Closes the terminals of all lessons but this one, if any. A command there would go to the wrong namespace. */
  closeOtherLessons(lessonId: string | undefined): void;
  profile(): Promise<vscode.TerminalProfile>;
}

/** Identifies one of several terminals by its name. */
export interface TerminalPlace {
  readonly name: string;
  /** Only the terminal of a lesson has `lessonId` and `folder`. */
  readonly lessonId?: string;
  readonly folder?: string;
  /** The value of KUBECONFIG there. Default: the lab's kubeconfig. */
  readonly kubeconfig?: string;
}

const usual: TerminalPlace = { name: 'Drydock' };

/** Two lessons may have terminals of the same name, but each has its own namespace. */
const keyOf = ({ name, kubeconfig = '' }: TerminalPlace) => `${name} ${kubeconfig}`;

interface Opened {
  readonly terminal: vscode.Terminal;
  readonly lessonId: string | undefined;
  /** Resolves to true when the shell reports that `kubectl` is ours, and to false if it does not do so in time. */
  readonly isOurs: Promise<boolean>;
  /** What we typed last, and what is running now, if VS Code knows it. */
  typed?: string;
  running?: string | undefined;
}

/** Creates the manager of terminals. Opening a terminal also starts the cluster. */
export function createUserTerminal(
  context: vscode.ExtensionContext,
  cluster: Cluster,
  log: vscode.LogOutputChannel,
): UserTerminal {
  const terminals = new Map<string, Opened>();
  const disposables = new DisposableStore();
  const bin = path.join(context.globalStorageUri.fsPath, 'terminal', 'bin');
  let edits: EditRequests | undefined;

  const start = async (place: TerminalPlace, plain: boolean) => {
    const session = await cluster.start();
    await writeTerminalFiles(path.join(context.extensionPath, 'media', 'terminal'), bin);
    reach('hasTerminal');
    edits ??= disposables.add(createEditRequests((line) => log.error(line)));
    const labFolder = findPlaces(context, log).dataDir;
    const readyFile = path.join(tmpdir(), `drydock-${randomUUID()}`);
    const { shellPath, shellArgs, env } = terminalShell({
      platform,
      defaultShell: vscode.env.shell,
      plain,
      inherited: process.env,
      bin,
      programs: path.join(context.extensionPath, 'dist'),
      kubeconfig: place.kubeconfig ?? session.kubeconfigPath,
      node: process.execPath,
      kubectl: await chosenKubectl(),
      docker: await chosenDocker(),
      helm: await ownUnlessInLesson('helm', place),
      etcdctl: await ownUnlessInLesson('etcdctl', place),
      etcd: {
        labFolder,
        // The terminal opens even if the endpoints of etcd can't be read.
        endpoints: (await readEtcdEndpoints(labFolder).catch(() => undefined)) ?? '',
        user: vscode.workspace.isTrusted ? 'admin' : 'guest',
      },
      editorSocket: edits.socket,
      readyFile,
      appRoot: vscode.workspace.getConfiguration('terminal.integrated').get('shellIntegration.enabled')
        ? vscode.env.appRoot
        : undefined,
    });
    const options: vscode.TerminalOptions = {
      name: place.name,
      ...(place.folder === undefined ? {} : { cwd: place.folder }),
      ...(shellPath === undefined ? {} : { shellPath }),
      ...(shellArgs === undefined ? {} : { shellArgs: typeof shellArgs === 'string' ? shellArgs : [...shellArgs] }),
      iconPath: new vscode.ThemeIcon('server'),
      isTransient: true,
      env,
      message: [
        t(
          'kubectl in this terminal talks to the Drydock cluster ({0}). Your own kubeconfig is untouched.',
          session.credentials.server,
        ),
        t('docker uses the lab too, not your own Docker.'),
        t('`helm` and `drydock` are here as well.'),
      ].join(' '),
    };
    return { options, readyFile };
  };
  const openNew = async (place: TerminalPlace, plain = false): Promise<Opened> => {
    const { options, readyFile } = await start(place, plain);
    const terminal = vscode.window.createTerminal(options);
    // VS Code may first ask whether the user trusts the folder.
    const isOurs = Promise.resolve(terminal.processId).then(() => appears(readyFile));
    const opened: Opened = { terminal, isOurs, lessonId: place.lessonId };
    terminals.set(keyOf(place), opened);
    terminal.show();
    return opened;
  };
  const open = async (place: TerminalPlace): Promise<Opened> => {
    const known = terminals.get(keyOf(place));
    // If the learner has started a program there, such as ssh, it would receive the text.
    const isTaken = known?.running !== undefined && known.running !== known.typed;
    if (known === undefined || known.terminal.exitStatus !== undefined || isTaken) return openNew(place);
    known.terminal.show();
    return known;
  };
  const openedAs = (terminal: vscode.Terminal) => [...terminals.values()].find((known) => known.terminal === terminal);
  disposables.add(
    vscode.window.onDidStartTerminalShellExecution(({ terminal, execution }) => {
      const known = openedAs(terminal);
      if (known !== undefined) known.running = execution.commandLine.value;
    }),
  );
  disposables.add(
    vscode.window.onDidEndTerminalShellExecution(({ terminal }) => {
      const known = openedAs(terminal);
      if (known !== undefined) known.running = undefined;
    }),
  );
  const typeInto = (opened: Opened, text: string, run: boolean) => {
    if (run) opened.typed = text;
    opened.terminal.sendText(text, run);
  };
  return {
    open: async (place = usual) => (await open(place)).terminal,
    async type(text, run, place = usual) {
      const opened = await open(place);
      if (await opened.isOurs) return typeInto(opened, text, run);
      const plain = t('Use a Plain Shell');
      const choice = await vscode.window.showWarningMessage(
        t('Not run: the settings of your shell may send kubectl to another cluster. A plain shell does not read them.'),
        plain,
      );
      if (choice !== plain) return;
      opened.terminal.dispose();
      const other = await openNew(place, true);
      if (!(await other.isOurs)) throw new Error(t('The terminal does not answer.'));
      typeInto(other, text, run);
    },
    closeOtherLessons(lessonId) {
      for (const [name, known] of terminals) {
        if (known.lessonId === undefined || known.lessonId === lessonId) continue;
        known.terminal.dispose();
        terminals.delete(name);
      }
    },
    async profile() {
      const { options, readyFile } = await start(usual, false);
      void appears(readyFile);
      return new vscode.TerminalProfile(options);
    },
    dispose: () => disposables.dispose(),
  };
}

/** Lessons quote what the built-in programs print, and other versions have other commands and flags. */
const ownUnlessInLesson = async (name: string, { lessonId }: TerminalPlace) =>
  lessonId === undefined ? findProgram(name, process.env['PATH'] ?? '') : undefined;

/** The path of the user's kubectl for terminals. Undefined: they use the built-in one. */
async function chosenKubectl(): Promise<string | undefined> {
  const { kubectl } = readSettings();
  if (kubectl === 'builtin') return undefined;
  const found = await findProgram('kubectl', process.env['PATH'] ?? '');
  if (found === undefined && kubectl === 'path')
    throw new Error(t('There is no kubectl on your PATH, but the setting drydock.kubectl allows only that one.'));
  return found;
}

/** The path of the user's docker for terminals. Undefined: they use the built-in one. */
async function chosenDocker(): Promise<string | undefined> {
  if (readSettings().docker === 'builtin') return undefined;
  const found = await findProgram('docker', process.env['PATH'] ?? '');
  if (found === undefined)
    throw new Error(t('There is no docker on your PATH, but the setting drydock.docker asks for it.'));
  return found;
}

/** Long, because a user's profile may install something or ask questions. */
const readyMsMax = 10_000;
const lookMs = 40;
/** The time between the file and the prompt. Text that is typed earlier would appear twice. */
const promptMs = 150;

/** Waits for a file and deletes it. Returns false if it does not appear within readyMsMax. */
async function appears(file: string): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < readyMsMax; waitedMs += lookMs) {
    await realClock.sleep(lookMs);
    try {
      await rm(file);
      await realClock.sleep(promptMs);
      return true;
    } catch {
      // the file does not exist yet
    }
  }
  return false;
}
