import * as vscode from 'vscode';
import { runtime, type UploadedFile } from '../../runtime/runtime.ts';
import { t } from '../../ui/l10n.ts';
import { usualFolder } from '../../ui/save-as.ts';

/** Where the exports of a class are. */
export type ClassSource = { readonly folder: vscode.Uri } | { readonly uploads: readonly UploadedFile[] };

/** The most files that a class may have. */
export const classFilesMax = 300;

/** Asks for a folder of exports, or in a browser for the files themselves. Undefined if the teacher cancels. */
export async function chooseClassSource(): Promise<ClassSource | undefined> {
  const { uploadFiles } = runtime();
  if (uploadFiles !== undefined) {
    const { archiveBytesMax } = await import('../transfer/work-archive.ts');
    const endings = ['json', 'txt', 'tgz', 'gz', 'tar'];
    const request = { endings, filesMax: classFilesMax, fileBytesMax: archiveBytesMax };
    const uploads = await uploadFiles(request);
    return uploads && { uploads };
  }

  const question = { defaultUri: usualFolder(), canSelectFiles: false, canSelectFolders: true };
  const [folder] =
    (await vscode.window.showOpenDialog({ ...question, title: t('Folder with the pupils’ exports') })) ?? [];
  return folder && { folder };
}
