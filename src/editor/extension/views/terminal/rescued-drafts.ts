/** The files with text that vi had not saved when it was cut off. They are in no lab and no lesson, so nothing deletes them. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import * as vscode from 'vscode';
import { decodeText, messageOf } from '../../../../base/index.ts';
import type { Draft } from '../../../../formats/messages/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { rm } from '../../../../platform/real/systems/index.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { showError, showWarning } from '../../ui/notifications.ts';
import { fileUri } from '../../ui/local-files.ts';

/** An empty file with this suffix says that the user may not have seen the notification, because the window closed. */
const unseenSuffix = '~unseen';
const seenAfterMs = 3000;
const nameLengthMax = 60;

export const draftsFolderOf = ({ globalStorageUri }: vscode.ExtensionContext): string =>
  path.join(globalStorageUri.fsPath, 'unsaved');

/**
 * Saves a draft in a new file, and notifies the user. Returns a line for the terminal. It is synchronous, because the
 * window may be closing.
 */
export function rescueDraft(folder: string, { name, content }: Draft): string {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const file = unusedFile(folder, name);
    writeFileSync(file, content, { flag: 'wx', mode: 0o600 });
    writeFileSync(file + unseenSuffix, '');
    void announce(file);
    return describe(file);
  } catch (error) {
    const line = t(
      'The text that vi had not saved is in a new tab, because no file could be written: {0}',
      messageOf(error),
    );
    void showError(line);
    void vscode.workspace
      .openTextDocument({ content: decodeText(content) })
      .then((document) => vscode.window.showTextDocument(document, { preview: false, viewColumn: editorColumn() }));
    return line;
  }
}

/** Notifies the user of the drafts that a window has saved as it closed. */
export async function announceUnseenDrafts(folder: string): Promise<void> {
  const names = await readdir(folder).catch(() => []); // there is none before the first draft
  for (const name of names)
    if (name.endsWith(unseenSuffix)) void announce(path.join(folder, name.slice(0, -unseenSuffix.length)));
}

const describe = (file: string): string => t('vi has ended with unsaved text. A copy is in {0}', file);

async function announce(file: string): Promise<void> {
  // A marker that stays only repeats the notification.
  realClock.schedule(seenAfterMs, () => void rm(file + unseenSuffix, { force: true }).catch(() => undefined));
  if ((await showWarning(describe(file), t('Open the copy'))) !== undefined)
    await vscode.commands.executeCommand('vscode.open', fileUri(file), {
      preview: false,
      viewColumn: editorColumn(),
    });
}

/** Any program can print a draft, so its name is not trusted. The number also avoids Windows' reserved names. */
function unusedFile(folder: string, name: string): string {
  const safeName = path.posix
    .basename(name)
    .replace(/[^\p{L}\p{N}._-]/gu, '_')
    .replace(/\.+$/, '');
  const shortName = [...safeName].slice(-nameLengthMax).join('') || 'unnamed';
  for (let number = 1; ; number++) {
    const file = path.join(folder, `${number}-${shortName}`);
    if (!existsSync(file)) return file;
  }
}
