import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import { isOfLesson } from './file-namespace.ts';

/** True for a lesson's file that has no tab. VS Code keeps its document open for minutes, and with it its problems. */
export const isClosedLessonFile = (uri: vscode.Uri): boolean =>
  isOfLesson(uri) &&
  !vscode.window.tabGroups.all.some(({ tabs }) => urisOf(tabs).some((shown) => shown.toString() === uri.toString()));

/** Calls `listener` when a tab of a lesson's file opens or closes. */
export function onDidChangeLessonTab(listener: (uri: vscode.Uri) => void): Disposable {
  return vscode.window.tabGroups.onDidChangeTabs(({ opened, closed }) => {
    for (const uri of urisOf([...opened, ...closed])) if (isOfLesson(uri)) listener(uri);
  });
}

const urisOf = (tabs: readonly vscode.Tab[]): readonly vscode.Uri[] =>
  tabs.flatMap(({ input }) => (input instanceof vscode.TabInputText ? [input.uri] : []));
