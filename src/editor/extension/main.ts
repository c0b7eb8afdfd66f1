/** Everything that the entry loads on first use. parts.ts creates the parts, and commands.ts has the commands. */
import { messageOf } from '../../base/index.ts';
import type { ClusterState } from '../protocol/index.ts';
import type { CommandId } from './command-ids.ts';
import { createCommands } from './commands/commands.ts';
import { createReportTool, followExam } from './commands/help-commands.ts';
import type { LabSession } from './cluster/connection/session.ts';
import { hasProgress, setProgressContext, setTeacherContext } from './course/library/course-context.ts';
import { followOwnMistakes } from './course/library/own-mistakes.ts';
import { globalStateOf } from './global-state.ts';
import { applyPlanesSetting } from './cluster/lab/control-planes-setting.ts';
import { offerUndoOfNodeRestores } from './cluster/lab/undo-restore.ts';
import { findPlaces } from './cluster/lab/window-lab.ts';
import { followCustomKinds } from './editing/language/custom-kinds.ts';
import { offerLessHelp } from './editing/language/other-extensions.ts';
import { createGlossaryHover } from './course/book/glossary-hover.ts';
import { offerFixAll } from './editing/manifests/fix-all.ts';
import { createManifestLenses } from './views/lenses/manifest-lenses.ts';
import { createParts, type Parts, type Registered } from './parts.ts';
import { onSettingChange, readSettings } from './settings.ts';
import { tellOfLab, tellOfLabTerminal, tellOfOtherCluster } from './views/status-bar/cluster-notices.ts';
import { explainRestarts } from './views/status-bar/restart-notice.ts';
import { remoteFiles } from './views/terminal/remote-files.ts';
import { createStatusBar } from './views/status-bar/status-bar.ts';
import { offerTerminal } from './views/terminal/terminal-offer.ts';
import { showTreeHeaders } from './views/tree/tree-headers.ts';
import { type Answer, answerQuestionsWith } from './ui/ask.ts';
import { followTypedManifest } from './editing/typing/typing-keys.ts';
import { onTabsTimeout } from './ui/editor-column.ts';
import { initialiseLanguage } from './ui/l10n.ts';
import { reach, watchMilestones } from './cluster/lab/walkthrough.ts';
import { createWorkflowLenses } from './commands/workflow-commands.ts';
import { createImageNotes } from './views/real-cluster/image-notes.ts';
import { createDockerfileLenses } from './views/run/run-links.ts';
import { runIfAvailable } from './ui/desktop-only.ts';
import { openHandedOver } from './course/panel/trusted-window.ts';

/** The API that activate() returns to tests and other extensions. */
export interface DrydockApi {
  /** How long activation took in the extension host, in ms: the entry module and activate(). */
  readonly activationMs: number;
  /** Resolves with the session when the cluster is running. Does not start it. */
  whenReady(): Promise<LabSession>;
  /** Starts the cluster if it is not running. */
  start(): Promise<LabSession>;
  readonly state: ClusterState;
  readonly session: LabSession | undefined;
  /** The process id of the cluster host while it is running. */
  readonly clusterPid: number | undefined;
  /** The ids of a lesson's completed steps. */
  lessonProgress(lessonId: string): readonly string[];
  /**
   * Answers modal questions instead of the user, because VS Code shows no dialogs in tests. Undefined: the user is
   * asked again.
   */
  answerQuestionsWith(answer: Answer | undefined): void;
}

/** The parts, and what else the entry calls. */
export interface Main extends Parts {
  answerQuestionsWith: DrydockApi['answerQuestionsWith'];
  readonly remoteFiles: typeof remoteFiles;
  readonly reportTool: ReturnType<typeof createReportTool>;
  startLanguage(): void;
  startImageNotes(): void;
  /** Offers the Drydock terminal after kubectl has failed in another one. */
  offerTerminal(): Promise<void>;
  /** Starts the cluster if it is not running. Shows errors to the user. */
  autoStart(): void;
  /** Opens the lesson that a window in Restricted Mode has left to this one. */
  openHandedOver(): void;
  run(id: CommandId, args: readonly unknown[]): Promise<unknown>;
}

/** Creates the extension. The entry calls this once. */
export function createMain(registered: Registered): Main {
  const parts = createParts(registered);
  const { keep, log, chosen, language, report, ready } = parts;
  const commands = createCommands(parts);
  followLanguage(parts); // first, so that the status bar and the headers find the new language loaded
  startWatchers(parts);
  followPlanesSetting(parts);
  let hasLenses = false;
  let hasImageNotes = false;
  return {
    ...parts,
    remoteFiles,
    reportTool: createReportTool(parts),
    answerQuestionsWith,
    startImageNotes() {
      if (!hasImageNotes) keep(createImageNotes(chosen));
      hasImageNotes = true;
    },
    startLanguage() {
      if (!hasLenses) {
        keep(followTypedManifest());
        keep(createManifestLenses(parts));
        keep(offerFixAll());
        keep(offerLessHelp(globalStateOf(registered.context)));
      }
      hasLenses = true;
      void language.start().catch((error: unknown) => log.error(messageOf(error)));
    },
    offerTerminal: () => offerTerminal(globalStateOf(registered.context)),
    autoStart() {
      if (chosen.other === undefined && !parts.lessonPanel.isBeingRestored) void report(ready);
    },
    openHandedOver: () => void report(() => openHandedOver(registered.context)),
    run: (id, args) => report(async () => runIfAvailable(id, () => commands[id](args))),
  };
}

/** Starts what works without a command. */
function startWatchers(parts: Parts): void {
  const { registered, context, keep, cluster, chosen, language, reasons, forwards, library, lessonPanel } = parts;
  keep(
    library.onDidChangeLessons(() => {
      void lessonPanel.retell();
      void setTeacherContext();
      registered.lessonsChanged.fire(undefined);
    }),
  );
  keep(followOwnMistakes(context.extensionPath, library.onDidChangeLessons, parts.log));
  keep(createGlossaryHover(library));
  keep(followExam(parts));
  keep(createWorkflowLenses());
  keep(createDockerfileLenses(parts.lessonMode));
  keep(createStatusBar(chosen, reasons, registered.status));
  keep(showTreeHeaders(parts));
  keep(onTabsTimeout((line) => parts.log.warn(line)));
  keep(watchMilestones(cluster));
  const globalState = globalStateOf(context);
  if (hasProgress(globalState.keys())) reach('hasLesson');
  keep(library.onDidChangeProgress(() => setProgressContext(globalState.keys())));
  keep(tellOfLab(cluster));
  keep(offerUndoOfNodeRestores(cluster));
  keep(explainRestarts(cluster, globalState));
  keep(tellOfOtherCluster(chosen));
  keep(tellOfLabTerminal(chosen, parts.terminal.onOwnCommand));
  keep(chosen.onDidChange(forwards.stopAll));
  keep(followCustomKinds(chosen, language.setCustomKinds));
}

/** Gives views and pages their texts again when the user chooses another language. */
function followLanguage({ registered, context, keep, library, graph, welcome, language }: Parts): void {
  keep(
    onSettingChange('language', () => {
      initialiseLanguage(context.extensionPath, readSettings().language);
      library.forget();
      for (const { retell } of [graph, welcome, language]) void retell();
      registered.clusterChanged.fire(undefined);
    }),
  );
}

/** Gives the lab as many control planes as the setting says. */
function followPlanesSetting({ context, keep, log, cluster, report }: Parts): void {
  const followSetting = () => {
    const client = cluster.own.session?.client;
    if (client !== undefined)
      void report(() => applyPlanesSetting(client, findPlaces(context, log).dataDir, readSettings().controlPlanes));
  };
  keep(cluster.own.onDidChange(followSetting));
  keep(onSettingChange('controlPlanes', followSetting));
}
