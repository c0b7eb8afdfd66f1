import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import type { ShellPlace } from '../../../../formats/messages/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { lessonNameOf } from '../../../lessons/index.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import { childEnvironment } from '../../runtime/cluster-process.ts';
import { describeOtherLab } from '../../cluster/lab/lab-name.ts';
import { findPlaces } from '../../cluster/lab/window-lab.ts';
import { readNetworkVariables, readSettings } from '../../settings.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { reach } from '../../cluster/lab/walkthrough.ts';
import { openForEditing } from './edit-file.ts';
import type { LabPseudoterminal, LabTerminalWindow } from './lab-pseudoterminal.ts';
import { prepareLab } from './prepare-lab.ts';
import { RemoteEdits } from './remote-edits.ts';
import { announceUnseenDrafts, draftsFolderOf, rescueDraft } from './rescued-drafts.ts';
import { createTerminal, reportOverflow, reportRows } from './terminal-dock.ts';
import { type TerminalPlace, type TerminalTab, workspacePlace } from './terminal-tab.ts';
import { listUnsavedFiles, onDidChangeUnsavedFiles } from './unsaved-documents.ts';
import { performAction } from './window-actions.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import { runtime } from '../../runtime/runtime.ts';
import { terminalFolderOf } from './own-folder.ts';

/** What lab terminals need of the extension. */
export interface LabTerminalsOptions extends Pick<LabTerminalWindow, 'onCommand' | 'openConsole' | 'offers'> {
  readonly context: vscode.ExtensionContext;
  readonly cluster: WindowLabs;
  readonly log: vscode.LogOutputChannel;
}

/** Opens the lab's terminals, and keeps them up to date with the window's trust, folders and cluster. */
export interface LabTerminals extends Disposable {
  open(place: TerminalPlace): Promise<TerminalTab>;
  profile(): Promise<vscode.TerminalProfile>;
}

/** Creates the manager. A new terminal starts the lab, unless the user has stopped it or turned that off. */
export function createLabTerminals(options: LabTerminalsOptions): LabTerminals {
  const { context, cluster, log } = options;
  const disposables = new DisposableStore();
  const places = new Map<LabPseudoterminal, TerminalPlace>();
  void announceUnseenDrafts(draftsFolderOf(context));

  /** The window may have changed its lab before the terminal has left its lesson. */
  const inCurrentLab = (kubeconfig: string | undefined): string => {
    const current = cluster.session?.kubeconfigPath ?? findPlaces(context, log, cluster.exerciseId).kubeconfigPath;
    return kubeconfig?.includes(findPlaces(context, log, cluster.exerciseId).dataDir) ? kubeconfig : current;
  };
  const toShellPlace = ({ lesson, closedLesson, folder, kubeconfig }: TerminalPlace): ShellPlace => ({
    workspaceFolders: (vscode.workspace.workspaceFolders ?? []).flatMap(({ uri }) =>
      vscode.workspace.isTrusted && isLocalFile(uri) ? uri.fsPath : [],
    ),
    ...(lesson === undefined ? {} : { lesson: { ...lesson, id: lessonNameOf(lesson.id) } }),
    ...(closedLesson === undefined ? {} : { closedLesson: { ...closedLesson, id: lessonNameOf(closedLesson.id) } }),
    ...(folder === undefined ? {} : { workingFolder: folder }),
    kubeconfig: inCurrentLab(kubeconfig),
  });
  const create = async (place: TerminalPlace) => {
    const mayStart = readSettings().mayAutoStart && !existsSync(findPlaces(context, log, cluster.exerciseId).stopMark);
    const notice = await prepareLab(cluster, mayStart);
    const file = './extension-terminal.js'; // the bundler must not follow this name
    const bundle = require(file) as typeof import('./lab-pseudoterminal.ts');
    const pty = new bundle.LabPseudoterminal(describeWindow(options), toShellPlace(place), notice);
    places.set(pty, place);
    reach('hasTerminal');
    return { name: place.name, pty, iconPath: new vscode.ThemeIcon('server'), isTransient: true };
  };
  const refresh = () => {
    for (const [pty, place] of places) pty.enter(toShellPlace(place), false);
  };
  for (const listener of [
    vscode.workspace.onDidChangeWorkspaceFolders(refresh),
    cluster.onDidChange(({ state }) => (state === 'running' || state === 'stopped') && refresh()), // it may be another lab now
    cluster.onDidPrepare((isPrepared) => {
      for (const [pty, { lesson, role }] of places) pty.setSpareWanted(isPrepared && lesson !== undefined && !role);
    }),
    vscode.workspace.onDidGrantWorkspaceTrust(() => {
      for (const pty of places.keys()) pty.grantTrust();
      refresh();
    }),
    onDidChangeUnsavedFiles(() => {
      for (const pty of places.keys()) pty.sendUnsavedFiles();
    }),
    options.offers?.onDidChange(() => {
      for (const pty of places.keys()) pty.sendWhyContext();
    }),
    vscode.window.onDidCloseTerminal(({ creationOptions }) => {
      if ('pty' in creationOptions) places.delete(creationOptions.pty as LabPseudoterminal);
    }),
  ])
    if (listener !== undefined) disposables.add(listener);

  return {
    async open(first) {
      const terminalOptions = await create(first);
      const { pty } = terminalOptions;
      return {
        kind: 'lab',
        terminal: await createTerminal(terminalOptions),
        get place() {
          return places.get(pty) ?? first;
        },
        queue: pty.queue,
        isOurs: Promise.resolve(true),
        lastCommand: () => pty.queue.running,
        workingFolder: () => pty.workingFolder,
        sendInput: (line) => pty.handleInput(`${line}\r`),
        suspend: () => pty.suspend(),
        moveTo(place) {
          const isOtherLesson = place.lesson?.id !== places.get(pty)?.lesson?.id;
          places.set(pty, place);
          pty.rename(place.name);
          pty.enter(toShellPlace(place), isOtherLesson);
          pty.revive();
        },
      };
    },
    profile: async () => new vscode.TerminalProfile(await create(workspacePlace)),
    dispose() {
      disposables.dispose();
      for (const pty of places.keys()) pty.close();
    },
  };
}

function describeWindow({
  context,
  cluster,
  log,
  onCommand,
  openConsole,
  offers,
}: LabTerminalsOptions): LabTerminalWindow {
  return {
    cliPath: findPlaces(context, log, cluster.exerciseId).cliPath,
    environment: { ...childEnvironment(), ...readNetworkVariables() },
    log,
    startShell: runtime().startShell,
    settings: () => ({
      labFolder: findPlaces(context, log, cluster.exerciseId).dataDir,
      ownFolder: terminalFolderOf(context),
      language: currentLanguage().language,
      ...describeOtherLab(cluster.exerciseId),
    }),
    t,
    offers,
    onCommand,
    onResize: reportRows,
    onOverflow: reportOverflow,
    unsavedFiles: listUnsavedFiles,
    edit: openForEditing,
    createRemoteEdits: (terminal) => new RemoteEdits(terminal, realClock),
    rescueDraft: (draft) => rescueDraft(draftsFolderOf(context), draft),
    openConsole,
    perform: (action) => performAction(cluster, action),
  };
}
