import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import type { WindowLabs } from '../../cluster/lab/window-labs.ts';
import { isLabFile } from '../../editing/live-files/live-files.ts';
import { isLabText } from '../../ui/read-only-texts.ts';

/**
 * Closes the tabs of a lab's objects when the window goes to another lab: their YAML, descriptions and diffs.
 * They would pass for objects of the new lab. A tab with unsaved changes stays.
 */
export function closeTabsOfLeftLabs(labs: Pick<WindowLabs, 'exerciseId' | 'onDidChange'>): Disposable {
  let shownId = labs.exerciseId;
  return labs.onDidChange(() => {
    if (labs.exerciseId === shownId) return;
    shownId = labs.exerciseId;

    const { tabGroups } = vscode.window;
    const left = tabGroups.all.flatMap(({ tabs }) => tabs).filter((tab) => !tab.isDirty && showsLabObject(tab));
    // It rejects if the user has just closed one of them.
    if (left.length > 0) tabGroups.close(left, true).then(undefined, () => undefined);
  });
}

function showsLabObject({ input }: vscode.Tab): boolean {
  const isOfLab = (uri: vscode.Uri): boolean => isLabFile(uri) || isLabText(uri);
  if (input instanceof vscode.TabInputTextDiff) return isOfLab(input.modified);
  return input instanceof vscode.TabInputText && isOfLab(input.uri);
}
