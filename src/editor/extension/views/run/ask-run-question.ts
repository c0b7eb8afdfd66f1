import * as vscode from 'vscode';
import { createDeferred, DisposableStore, say } from '../../../../base/index.ts';
import type { ProjectSource, RunQuestion } from '../../../../formats/messages/index.ts';
import { targetName } from '../../../language/index.ts';
import { pickSettings } from '../../editing/targets/pick-target.ts';
import { describeTarget } from '../../editing/targets/target-names.ts';
import { ask, askText } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';

interface SourceItem extends vscode.QuickPickItem {
  readonly index: number;
}

/** How the list was left: with the checked indexes, and perhaps to change one source. */
interface ListEnd {
  readonly checked: readonly number[];
  readonly changed?: number;
}

/** Resolves with the user's answer, or with undefined if the user cancels. */
export async function askRunQuestion(question: RunQuestion, signal: AbortSignal): Promise<unknown> {
  if (question.type === 'sources') return pickSources(question.found, question.chosen, signal);
  if (question.type === 'port') return askPort(say(question.text, t), question.suggested);
  const choices = question.choices.map(({ title }) => say(title, t));
  const detail = question.details.map((each) => say(each, t)).join('\n');
  const text = say(question.text, t);
  const answer = await (question.isList ? pickChoice(text, choices) : ask({ message: text, detail, choices }));
  return answer === undefined ? undefined : choices.indexOf(answer);
}

async function pickChoice(title: string, choices: readonly string[]): Promise<string | undefined> {
  const items = choices.map((label) => ({ label }));
  return (await vscode.window.showQuickPick(items, { title, ignoreFocusOut: true }))?.label;
}

async function askPort(title: string, suggested: number | undefined): Promise<number | undefined> {
  const isPort = (text: string) => /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535;
  const answer = await askText({
    title,
    value: String(suggested ?? ''),
    ignoreFocusOut: true,
    validateInput: (text) => (isPort(text) ? undefined : t('A number from 1 to 65535')),
  });
  return answer === undefined ? undefined : Number(answer);
}

/** The sources that were chosen before keep their order, and new ones follow. */
async function pickSources(
  found: readonly ProjectSource[],
  chosen: readonly number[],
  signal: AbortSignal,
): Promise<readonly ProjectSource[] | undefined> {
  let sources = found;
  let end = await showSources(sources, chosen, signal);
  while (end?.changed !== undefined) {
    const { checked, changed } = end;
    const source = sources[changed] && (await pickSettings(sources[changed], found));
    if (source !== undefined) sources = sources.with(changed, source);
    end = await showSources(sources, source === undefined ? checked : [...checked, changed], signal);
  }
  if (end === undefined) return undefined;

  const { checked } = end;
  const order = new Set([...chosen.filter((index) => checked.includes(index)), ...checked.toSorted((a, b) => a - b)]);
  return [...order].flatMap((index) => sources[index] ?? []);
}

async function showSources(
  sources: readonly ProjectSource[],
  checked: readonly number[],
  signal: AbortSignal,
): Promise<ListEnd | undefined> {
  if (signal.aborted) return undefined;
  const own = new DisposableStore();
  const list = own.add(vscode.window.createQuickPick<SourceItem>());
  list.title = t('Which files make up your app?');
  list.placeholder = t('The gear changes the namespace, release name and values.');
  list.canSelectMany = true;
  list.ignoreFocusOut = true;
  list.matchOnDetail = true;
  list.items = sources.map((source, index) => ({
    index,
    label: targetName(source),
    detail: describeTarget(source),
    buttons: [{ iconPath: new vscode.ThemeIcon('gear'), tooltip: t('Change {0}', targetName(source)) }],
  }));
  list.selectedItems = list.items.filter(({ index }) => checked.includes(index));

  const ended = createDeferred<ListEnd | undefined>();
  const indexesOf = (items: readonly SourceItem[]) => items.map(({ index }) => index);
  const cancel = () => ended.resolve(undefined);
  own.add(
    list.onDidAccept(() => {
      // With nothing checked, Enter takes the row that has the focus.
      const picked = list.selectedItems.length > 0 ? list.selectedItems : list.activeItems;
      if (picked.length > 0) ended.resolve({ checked: indexesOf(picked) });
    }),
  );
  own.add(
    list.onDidTriggerItemButton(({ item }) =>
      ended.resolve({ checked: indexesOf(list.selectedItems), changed: item.index }),
    ),
  );
  own.add(list.onDidHide(cancel));
  signal.addEventListener('abort', cancel);
  list.show();
  try {
    return await ended.promise;
  } finally {
    signal.removeEventListener('abort', cancel);
    own.dispose();
  }
}
