import { homedir } from 'node:os';
import * as vscode from 'vscode';
import { type Disposable, lazyLoad } from '../../../base/index.ts';
import { findPlaces } from '../cluster/lab/window-lab.ts';
import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';
import { t } from '../ui/l10n.ts';
import { isLocalFile } from '../ui/local-files.ts';
import { showWarning } from '../ui/notifications.ts';
import { tell, withProgress } from '../ui/short-notices.ts';
import { parseHelpSubject } from '../views/why/help-subject.ts';
import type { ReportPlace } from '../views/why/read-report.ts';
import { sayNoHelpInExam } from '../views/why/why-sources.ts';

const loadDocument = () => import('../views/why/report-document.ts');
const loadTool = () => import('../views/why/report-tool.ts');

/** *Ask for help…*, and the buttons of its report. */
export function helpCommands(parts: Parts) {
  const { keep, texts, withLab, practiceStore, lessonPanel } = parts;
  const registerButtonsOnce = lazyLoad(async () => keep((await loadDocument()).registerReportButtons()));
  return {
    async 'drydock.askForHelp'([argument]) {
      if (practiceStore.isInExam()) return void showWarning(sayNoHelpInExam());
      const subject = parseHelpSubject(argument);
      const { readReport } = await import('../views/why/read-report.ts');
      const json = await withLab((session) =>
        withProgress(t('Collecting the facts'), () => readReport(withTerminal(parts), session, subject, 'user')),
      );

      const { openReport, sayReadFirst } = await loadDocument();
      await registerButtonsOnce();
      await lessonPanel.showText(await openReport(texts, json));
      tell(sayReadFirst()); // a screen reader skips the line above the text
    },
    'drydock.copyReport': async ([uri]) => (await loadDocument()).copyReport(uri),
    'drydock.revealReportValues': async ([uri]) => (await loadDocument()).revealValues(texts, uri),
  } satisfies Partial<Commands>;
}

/** The same report as a tool of VS Code's chat, `#drydock`. */
export function createReportTool(parts: Parts): Required<vscode.LanguageModelTool<unknown>> {
  return {
    prepareInvocation: async ({ input }) => (await loadTool()).prepareReportTool(input),
    invoke: async ({ input }) => (await loadTool()).invokeReportTool(withTerminal(parts), input),
  };
}

/** Tells the `when` clauses of package.json whether an exam runs. */
export function followExam({ practiceStore }: Pick<Parts, 'practiceStore'>): Disposable {
  let wasInExam = false;
  const follow = () => {
    const isInExam = practiceStore.isInExam();
    if (isInExam !== wasInExam) void vscode.commands.executeCommand('setContext', 'drydock.inExam', isInExam);
    wasInExam = isInExam;
  };
  follow();
  return practiceStore.onDidChange(follow);
}

const withTerminal = (parts: Parts) => ({ ...parts, findTerminal: () => findTerminal(parts) });

async function findTerminal({ context, log, cluster, terminal, lessonPanel }: Parts): Promise<ReportPlace> {
  const { currentPlace } = terminal;
  // A lesson may have no terminal yet, and a system shell may be left over from another lesson or lab.
  const isOfOpenLesson = currentPlace.lesson !== undefined && currentPlace.lesson.id === lessonPanel.lessonId;
  const place = isOfOpenLesson ? currentPlace : await lessonPanel.terminalPlace();
  const { cliPath, dataDir } = findPlaces(context, log, cluster.exerciseId);
  const workspace = vscode.workspace.workspaceFolders?.find(({ uri }) => isLocalFile(uri));
  return {
    cliPath,
    dataDir,
    kubeconfig: place?.kubeconfig?.includes(dataDir) ? place.kubeconfig : undefined,
    // A report lists no files of the home folder. The editor's own working folder could be any.
    workingFolder: terminal.workingFolderIn(place?.lesson?.id) ?? place?.folder ?? workspace?.uri.fsPath ?? homedir(),
  };
}
