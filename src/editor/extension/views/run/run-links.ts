import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { isOfLesson } from '../../editing/documents/file-namespace.ts';
import { t } from '../../ui/l10n.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import type { LessonMode } from './run-tools.ts';

/** True if Run is offered above a file. */
export const offersRun = (lessonMode: LessonMode, uri: vscode.Uri): boolean =>
  !lessonMode.isOn && isLocalFile(uri) && !isOfLesson(uri) && vscode.workspace.getWorkspaceFolder(uri) !== undefined;

/** The link that runs the project of a file. */
export const runLink = (uri: vscode.Uri, title: string = t('Run in the Lab')): vscode.Command => ({
  title: `$(play)\u00a0${title}`.trimEnd(),
  tooltip: t('Builds the images, applies the project to your lab, and waits until it is ready.'),
  command: 'drydock.run',
  arguments: [uri],
});

/** The other commands of a run. */
export const moreRunLinks = (uri: vscode.Uri): readonly vscode.Command[] => [
  {
    title: t('Run a Trial'),
    tooltip: t('Finds out in a temporary lab whether the app survives a rollout, a drain and a lost database.'),
    command: 'drydock.trial',
    arguments: [uri],
  },
  {
    title: t('Run on Save'),
    tooltip: t('Runs again after each save.'),
    command: 'drydock.runOnSave',
    arguments: [uri],
  },
  { title: t('Choose What to Run…'), command: 'drydock.chooseWhatToRun', arguments: [uri] },
];

/** The row above a Dockerfile. */
export function createDockerfileLenses(lessonMode: LessonMode): Disposable {
  const disposables = new DisposableStore();
  const changed = disposables.add(new vscode.EventEmitter<void>());
  disposables.add(lessonMode.onDidChange(() => changed.fire()));
  disposables.add(
    vscode.languages.registerCodeLensProvider('dockerfile', {
      onDidChangeCodeLenses: changed.event,
      provideCodeLenses({ uri }) {
        const links = offersRun(lessonMode, uri) ? [runLink(uri), ...moreRunLinks(uri)] : [];
        return links.map((link) => new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), link));
      },
    }),
  );
  return disposables;
}
