/** The lessons that a teacher keeps in the workspace. They can run commands, so they count only in trusted folders. */
import { readFile, writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import { cp } from '../../../../platform/real/systems/index.ts';
import { afterPause } from '../../ui/after-pause.ts';
import { askText } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { requireTrust } from '../../ui/require-trust.ts';
import { ownLessonsPath } from './course-context.ts';

/** Files that are saved together are read once. */
const quietMs = 150;
const templateName = 'my-lesson';

/** The folder of the small lesson that a new one is copied from. */
export const templateFolderIn = (extensionPath: string): string => path.join(extensionPath, 'media', templateName);

/** The folders that may have a folder for each lesson. */
export function workspaceLessonFolders(): readonly string[] {
  const folders = vscode.workspace.isTrusted ? (vscode.workspace.workspaceFolders ?? []) : [];
  return folders.map(({ uri }) => path.join(uri.fsPath, ...ownLessonsPath));
}

/** Calls `changed` when the workspace may have other lessons than before. */
export function watchWorkspaceLessons(changed: () => void): Disposable {
  const pause = afterPause(quietMs, changed);
  const { soon } = pause;
  const watcher = vscode.workspace.createFileSystemWatcher('{**/.drydock,**/.drydock/lessons,**/.drydock/lessons/**}');
  return vscode.Disposable.from(
    watcher,
    watcher.onDidChange(soon),
    watcher.onDidCreate(soon),
    watcher.onDidDelete(soon),
    // Some file systems, such as network drives, report no changes.
    vscode.workspace.onDidSaveTextDocument(({ uri }) => uri.path.includes('/.drydock/lessons/') && soon()),
    vscode.workspace.onDidGrantWorkspaceTrust(soon),
    vscode.workspace.onDidChangeWorkspaceFolders(soon),
    pause,
  );
}

/**
 * Asks for a name, and copies a small lesson into the workspace. Returns its name, or undefined if the user cancels.
 * `published` has the folders of the site's lessons by name. Such a name copies that lesson, to go on with it.
 */
export async function createWorkspaceLesson(
  extensionPath: string,
  taken: readonly string[],
  published: ReadonlyMap<string, string> = new Map(),
): Promise<string | undefined> {
  requireTrust();
  const [parent] = workspaceLessonFolders();
  if (parent === undefined) throw new Error(t('Open a folder first. Your lesson is kept there.'));
  const id = await askText({
    title: t('Name of the new lesson'),
    value: templateName,
    ...(published.size > 0 && {
      prompt: t('To change a lesson of this site, enter its name: {0}', [...published.keys()].join(', ')),
    }),
    validateInput(name) {
      if (!/^(?!kube-|default$)[a-z][a-z0-9-]{0,38}[a-z0-9]$/.test(name))
        return t('Use lowercase letters, digits and hyphens, as in {0}.', templateName);
      return (taken.includes(name) && !published.has(name)) || existsSync(path.join(parent, name))
        ? t('Another lesson has this name.')
        : undefined;
    },
  });
  if (id === undefined) return undefined;
  const model = published.get(id) ?? templateFolderIn(extensionPath);
  await cp(model, path.join(parent, id), { recursive: true });
  const structure = path.join(parent, id, 'lesson.yaml');
  if (!published.has(id)) await writeFile(structure, (await readFile(structure, 'utf8')).replaceAll(templateName, id));
  await vscode.window.showTextDocument(fileUri(structure), {
    preview: false,
    viewColumn: vscode.ViewColumn.One,
  });
  return id;
}
