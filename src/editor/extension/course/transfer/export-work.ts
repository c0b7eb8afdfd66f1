/** *Export…*: all work as one archive, or the progress for a teacher. */
import path from 'node:path';
import * as vscode from 'vscode';
import { formatProgressFile, forTeacher } from '../../../lessons/index.ts';
import { archiveFileName, exportFileName, toExportedPractice } from '../../../practice/index.ts';
import { isAvailable } from '../../runtime/runtime.ts';
import { ask, askText } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import { saveAs } from '../../ui/save-as.ts';
import { type LeftOut, listSome } from './left-out.ts';
import { packAllWork } from './pack-all-work.ts';
import { showResult } from './show-left-out.ts';
import { findWorkPlaces, type TransferTools } from './window-places.ts';

/** Asks which of the two exports the user wants, and saves it. */
export async function exportWork(tools: TransferTools): Promise<void> {
  const all = t('All my work');
  const teacher = t('Progress for a teacher');
  const answer = await ask({
    message: t('What do you want to export?'),
    detail: [
      t(
        'All my work: one archive with your progress, your files, your own lessons and the terminal’s ~, to keep or to move. It has no cluster and no credentials, but it has the passwords that you wrote into files.',
      ),
      ...(leavesOutOpenFolder()
        ? [
            t(
              '“All my work” leaves out the files of the open folder, except for your lessons in it. Copy that folder yourself.',
            ),
          ]
        : []),
      t(
        'Progress for a teacher: your steps, results and written sentences. It has no files, no notes, and no values that you entered, such as passwords.',
      ),
    ].join('\n\n'),
    choices: [all, teacher],
  });
  if (answer === all) await exportArchive(tools);
  if (answer === teacher) await exportForTeacher(tools);
}

/** Saves the progress in a file that is named after the learner. */
export async function exportForTeacher({ library, practiceStore }: TransferTools): Promise<void> {
  const pupilName = await askText({
    title: t('Your name'),
    prompt: t('The file gets this name, so a teacher sees whose it is. You can leave it empty.'),
    value: practiceStore.get().pupilName,
    ignoreFocusOut: true,
  });
  if (pupilName === undefined) return;
  practiceStore.update({ pupilName });

  const progress = new Map([...(await library.allProgress())].map(([id, own]) => [id, forTeacher(own)]));
  const { record, exam } = practiceStore.get();
  await saveAs(exportFileName(pupilName), formatProgressFile(progress, toExportedPractice(record, exam)));
}

async function exportArchive(tools: TransferTools): Promise<void> {
  const { library, practiceStore } = tools;
  if ((await offerToSave()) === 'cancelled') return;
  const practice = practiceStore.get();
  const isInTab = !isAvailable('folders');
  const { bytes, fileCount, leftOut } = await packAllWork(await findWorkPlaces(tools), {
    progress: await library.allProgress(),
    progressOf: library.progressOf,
    practice,
    isTrusted: vscode.workspace.isTrusted,
    isInTab,
  });
  if ((await saveAs(archiveFileName(practice.pupilName), bytes)) === undefined && !isInTab) return;

  const unsaved = unsavedDocuments().map((document): LeftOut => ({ reason: 'unsaved', path: nameOf(document) }));
  const sentences = [
    t('The archive has your progress and your files ({0}).', fileCount),
    ...(leavesOutOpenFolder() ? [t('Of the open folder, it has only the lessons.')] : []),
    ...(practice.exam === undefined ? [] : [t('The running exam stays here. Its tasks’ files are in the archive.')]),
  ];
  void showResult(sentences.join(' '), [...unsaved, ...leftOut]);
}

/** On a computer, the open folder is the user's own project. */
const leavesOutOpenFolder = (): boolean => isAvailable('folders') && Boolean(vscode.workspace.workspaceFolders?.length);

const unsavedDocuments = (): vscode.TextDocument[] => vscode.workspace.textDocuments.filter(({ isDirty }) => isDirty);
const nameOf = ({ uri }: vscode.TextDocument): string => path.posix.basename(uri.path);

/** Offers to save the changed files. It spares other tabs, because saving a live object would change the cluster. */
async function offerToSave(): Promise<'done' | 'cancelled'> {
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
