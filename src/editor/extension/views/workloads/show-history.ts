/** *History and Roll Back…*: one picker and one diff for workloads, Helm releases and Applications. */
import * as vscode from 'vscode';
import { ageText } from '../../../../kubernetes/api/index.ts';
import { rolloutKinds } from '../../../protocol/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import { withProgress } from '../../ui/short-notices.ts';
import { readApplicationHistory } from './application-history.ts';
import type { History, HistoryEntry, HistorySubject, HistoryTools } from './history.ts';
import { pickSubject } from './pick-subject.ts';
import { readReleaseHistory } from './release-history.ts';
import { readWorkloadHistory } from './workload-history.ts';

/** A line of a picker, and what its choice leads to. */
interface Step extends vscode.QuickPickItem {
  next(): Promise<unknown>;
}

/** An open history. */
interface View {
  readonly tools: HistoryTools;
  readonly session: ClusterSession;
  readonly history: History;
}

/** Lists the revisions. The chosen one is shown as a diff, and can then be rolled back to. Without a subject, it asks. */
export async function showHistory(tools: HistoryTools, session: ClusterSession, given?: HistorySubject): Promise<void> {
  const subject = given ?? (await pickSubject(session));
  if (subject === undefined) return;
  const history = await withProgress(t('Reading the history'), () => readHistory(tools, session, subject));
  if (history.entries.length === 0) void showInformation(t('{0} has no revision yet.', history.title));
  else await pickRevision({ tools, session, history });
}

function readHistory(tools: HistoryTools, session: ClusterSession, subject: HistorySubject): Promise<History> {
  if ('release' in subject) return readReleaseHistory(tools, session, subject.release);
  const { ref } = subject;
  if (rolloutKinds.has(ref.kind)) return readWorkloadHistory(session, ref);
  if (ref.kind === 'Application') return readApplicationHistory(session, ref);
  throw new Error(t('{0} has no revisions to roll back to.', `${ref.kind} ${ref.name}`));
}

function pickRevision(view: View): Promise<void> {
  const { tools, session, history } = view;
  const { entries, owner } = history;
  const [current, previous] = entries;
  const steps: Step[] = entries.map((entry) => ({
    ...itemOf(view, entry),
    // The current revision is compared with the one before it. Any other shows what a rollback would change.
    next: () => (entry === current ? showRevision(view, previous, entry) : showRevision(view, current, entry)),
  }));
  if (owner !== undefined)
    steps.push({
      label: `$(history) ${owner.title}`,
      description: t('manages {0}. Show its history', history.title),
      next: () => showHistory(tools, session, owner.subject),
    });
  const placeHolder =
    previous === undefined
      ? t('This is the only revision, so there is no earlier one to roll back to')
      : t('Choose a revision to see its diff, and then to roll back');
  return takeStep(steps, { title: history.command, placeHolder });
}

/** Opens the diff from `base` to `entry`, and offers what can be done next. Escape leaves the diff open. */
async function showRevision(view: View, base: HistoryEntry | undefined, entry: HistoryEntry): Promise<void> {
  const { entries, title } = view.history;
  await openTexts(view, base === undefined ? [entry] : [base, entry]);

  const { rollback } = entry;
  const others = entries.filter((other) => other !== entry);
  const compare = (): Promise<void> =>
    takeStep(
      others.map((other) => ({ ...itemOf(view, other), next: () => showRevision(view, other, entry) })),
      { title, placeHolder: t('Compare {0} with', entry.name) },
    );
  const steps: readonly (Step | false)[] = [
    rollback !== undefined && {
      label: `$(discard) ${t('Roll back to {0}', entry.name)}`,
      description: rollback.command,
      next: rollback.run,
    },
    others.length > 1 && { label: `$(diff) ${t('Compare with another revision…')}`, next: compare },
    others.length > 0 && { label: `$(arrow-left) ${t('Back to the history')}`, next: () => pickRevision(view) },
  ];
  const offered = steps.filter((step) => step !== false);
  if (offered.length > 0)
    await takeStep(offered, { placeHolder: t('Escape closes this list, and the diff stays open') });
}

async function openTexts({ tools, session, history }: View, sides: readonly HistoryEntry[]): Promise<void> {
  const texts = await withProgress(t('Reading the history'), () => history.textsOf(sides.map(({ id }) => id)));
  const uris = sides.map(({ name }, at) =>
    tools.texts.show(`${history.title} (${name}).yaml`, texts[at] ?? '', session),
  );
  const inColumn = { preview: true, viewColumn: editorColumn() };
  if (uris.length === 1) await vscode.commands.executeCommand('vscode.open', ...uris, inColumn);
  else {
    const title = `${history.title}: ${sides.map(({ name }) => name).join(' ↔ ')}`;
    await vscode.commands.executeCommand('vscode.diff', ...uris, title, inColumn);
  }
}

function itemOf({ session, history }: View, entry: HistoryEntry): vscode.QuickPickItem {
  const { name, summary, note, time } = entry;
  const ago = (age: string): string => (entry.isReused ? t('first rolled out {0} ago', age) : t('{0} ago', age));
  const age = time === undefined ? '' : ago(ageText(time, session.transport.nowMs()));
  const join = (...parts: readonly string[]): string => parts.filter((part) => part !== '').join(' · ');
  return {
    label: name,
    description: join(entry === history.entries[0] ? t('current') : '', summary),
    detail: join(age, note),
  };
}

async function takeStep(steps: readonly Step[], options: vscode.QuickPickOptions): Promise<void> {
  // A diff that has just opened may take the focus a moment later, which would close the list.
  const step = await vscode.window.showQuickPick(steps, { ...options, matchOnDescription: true, ignoreFocusOut: true });
  await step?.next();
}
