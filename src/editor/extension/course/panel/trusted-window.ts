/** Every lesson and exercise needs a terminal, and desktop VS Code opens none in Restricted Mode. */
import * as vscode from 'vscode';
import { lessonReferenceOf } from '../../../lessons/index.ts';
import { globalStateOf } from '../../global-state.ts';
import { ask } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { openTrustPage } from '../../ui/require-trust.ts';
import { handedOverKey } from './handed-over-key.ts';

type Context = Pick<vscode.ExtensionContext, 'globalState'>;

/** What the learner has wanted to open. Without an id, it is the page of exercises and exams. */
interface Wanted {
  readonly lessonId?: string | undefined;
}

/** In Restricted Mode, offers a trusted window for the lesson, and cancels the caller. */
export function requireTrustedWindow(context: Context, lessonId?: string): void {
  if (vscode.workspace.isTrusted) return;
  void offerTrustedWindow(context, { lessonId });
  throw new vscode.CancellationError();
}

/** Offers trust or an empty window, and opens the lesson there. */
export async function offerTrustedWindow(context: Context, wanted: Wanted): Promise<void> {
  const emptyWindow = t('Open in an Empty Window');
  const trust = t('Trust this folder');
  const helps = vscode.workspace.getConfiguration('security.workspace.trust').get('emptyWindow') === true;
  const choice = await ask({
    message: t('Lessons need a terminal, which VS Code does not open in Restricted Mode.'),
    detail: t('They use none of this folder’s files. Trust the folder only if you know where it comes from.'),
    choices: helps ? [emptyWindow, trust] : [trust],
  });
  if (choice === trust) return openTrustPage(() => void open(wanted));
  if (choice !== emptyWindow) return;
  await globalStateOf(context).update(handedOverKey, wanted);
  await vscode.commands.executeCommand('vscode.newWindow');
}

/** Opens what another window has left to this empty one. */
export async function openHandedOver(context: Context): Promise<void> {
  const state = globalStateOf(context);
  const wanted = state.get<Wanted>(handedOverKey);
  await state.update(handedOverKey, undefined);
  if (wanted !== undefined) await open(wanted);
}

function open({ lessonId }: Wanted): Thenable<unknown> {
  return lessonId === undefined
    ? vscode.commands.executeCommand('drydock.practise')
    : vscode.commands.executeCommand('drydock.openLesson', lessonReferenceOf(lessonId));
}
