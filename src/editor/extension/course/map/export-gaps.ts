/** Tells the learner what an export with files does not have. */
import path from 'node:path';
import * as vscode from 'vscode';
import type { Translate } from '../../../../base/index.ts';
import { ask } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import { showWarning } from '../../ui/notifications.ts';
import { type LearnerFolders, listUnexportedFiles } from './learner-files.ts';

const namedFilesMax = 3;

/** The first few names, for a notification. */
export const listSome = (names: readonly string[]): string =>
  [...names.slice(0, namedFilesMax), ...(names.length > namedFilesMax ? ['…'] : [])].join(', ');

const unsavedDocuments = (): vscode.TextDocument[] => vscode.workspace.textDocuments.filter(({ isDirty }) => isDirty);
const nameOf = ({ uri }: vscode.TextDocument): string => path.posix.basename(uri.path);

/** With a button, VS Code shows all of a long text. */
const warn = (text: string): void => void showWarning(text, t('Close'));

/** Offers to save the changed files. It spares other tabs, because saving a live object would change the cluster. */
export async function offerToSave(): Promise<'done' | 'cancelled'> {
  const files = unsavedDocuments().filter(({ uri }) => isLocalFile(uri));
  if (files.length === 0) return 'done';

  const save = t('Save and export');
  const answer = await ask({
    message: t('An export has only what is saved. Save your changes first?'),
    detail: listSome(files.map(nameOf)),
    choices: [save, t('Export without saving')],
  });
  if (answer === save) for (const file of files) await file.save();
  return answer === undefined ? 'cancelled' : 'done';
}

/** Shows a warning for each kind of work that is missing. `leftOut` has the files that collectFiles has refused. */
export async function warnOfGaps(
  folders: LearnerFolders,
  leftOut: readonly string[],
  terminalHome: string,
): Promise<void> {
  for (const sentence of describeLackingFiles(leftOut, await listUnexportedFiles(folders, terminalHome), t))
    warn(sentence);
  const unsaved = unsavedDocuments().map(nameOf);
  if (unsaved.length > 0) warn(t('The export lacks the unsaved text in these tabs: {0}', listSome(unsaved)));
}

/** A sentence for each of the two lists that has files. `elsewhere` comes from listUnexportedFiles. */
export function describeLackingFiles(leftOut: readonly string[], elsewhere: readonly string[], t: Translate): string[] {
  const sentences: string[] = [];
  if (leftOut.length > 0)
    sentences.push(
      t(
        'The export lacks {0} of your files, because they exceed its limits, are links, or have a name that not every system allows: {1}',
        leftOut.length,
        listSome(leftOut),
      ),
    );
  if (elsewhere.length > 0)
    sentences.push(
      t(
        'The export lacks {0} of your files, because they are hidden or outside the work folder: {1}',
        elsewhere.length,
        listSome(elsewhere),
      ),
    );
  return sentences;
}
