import * as vscode from 'vscode';
import { type Disposable, type Message, say, shortText } from '../../../../base/index.ts';
import { loadReportMarkdown, type Report } from '../../../../tools/why/index.ts';
import { ask } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { textScheme, type Texts } from '../../ui/read-only-texts.ts';
import { tell } from '../../ui/short-notices.ts';

/** The menus in package.json know a report by this name. */
const reportName = 'drydock-report.md';

const previewLengthMax = 80;
const namedSecretsMax = 6;

/** The reports of this window by their URIs, each with the numbers of the values that its user has revealed. */
const reports = new Map<string, { readonly report: Report; revealed: ReadonlySet<number> }>();
const sayHere = (text: Message): string => say(text, t);

/** Makes a read-only document of a report. Show it as text: a preview would load what the users' text links to. */
export async function openReport(texts: Texts, json: string): Promise<vscode.TextDocument> {
  const { toMarkdown } = await loadReportMarkdown();
  const shown = { report: JSON.parse(json) as Report, revealed: new Set<number>() };
  const uri = texts.show(reportName, () => toMarkdown(shown.report, sayHere, shown.revealed));
  reports.set(uri.toString(), shown);
  return vscode.workspace.openTextDocument(uri);
}

/** Lets the user choose which hidden values a report shows. Default: the report in the active editor. */
export async function revealValues(texts: Texts, argument: unknown): Promise<void> {
  const uri = uriOf(argument);
  const shown = uri && reports.get(uri.toString());
  if (uri === undefined || shown === undefined) return tell(t('No report is open. “Ask for help…” makes one.'));
  const { listHiddenValues } = await loadReportMarkdown();
  const items = listHiddenValues(shown.report, sayHere).map(({ number, text, place, isSecret }) => ({
    number,
    isSecret,
    label: isSecret ? `$(lock) ${t('Value {0} (secret)', number)}` : t('Value {0}', number),
    description: shortText(text.replace(/\s+/g, ' '), previewLengthMax),
    detail: place,
    picked: shown.revealed.has(number),
  }));
  if (items.length === 0) return tell(t('This report has no value to reveal.'));

  const checked = await vscode.window.showQuickPick(items, {
    title: t('Reveal values…'),
    placeHolder: t('Check the values that are no secret. Everyone who reads the report will see them.'),
    canPickMany: true,
    matchOnDescription: true,
    matchOnDetail: true,
  });
  const chosen = checked && (await confirmSecrets(checked));
  if (chosen === undefined) return;
  shown.revealed = new Set(chosen.map(({ number }) => number));
  texts.refresh(uri);
  tell(t('Values that the report reveals: {0}', chosen.length));
}

/** A row of the list of hidden values. */
interface ValueItem {
  readonly number: number;
  readonly isSecret: boolean;
  readonly detail: string;
  /** True if the report shows it already. */
  readonly picked: boolean;
}

/** Asks before a secret is revealed. Resolves with the values to reveal, or with undefined if the user cancels. */
async function confirmSecrets(checked: readonly ValueItem[]): Promise<readonly ValueItem[] | undefined> {
  const secrets = checked.filter(({ isSecret, picked }) => isSecret && !picked);
  if (secrets.length === 0) return checked;

  const lines = secrets.slice(0, namedSecretsMax).map(({ number, detail }) => `${t('Value {0}', number)}: ${detail}`);
  const reveal = t('Reveal secrets too');
  const answer = await ask({
    message: t('You have checked secrets ({0}). Show them to everyone who reads the report?', secrets.length),
    detail: [...lines, ...(secrets.length > namedSecretsMax ? ['…'] : [])].join('\n'),
    choices: [t('Keep secrets hidden'), reveal], // Enter chooses the first
  });
  if (answer === undefined) return undefined;
  return answer === reveal ? checked : checked.filter((item) => !secrets.includes(item));
}

/** What the user is told before a report leaves the window. */
export const sayReadFirst = (): string => t('Read it before you share it: it may still have a secret.');

/** Puts the buttons of a report above its title, and the warning below it. */
export const registerReportButtons = (): Disposable =>
  vscode.languages.registerCodeLensProvider(
    { scheme: textScheme },
    {
      provideCodeLenses({ uri }) {
        if (!isReport(uri)) return [];
        const top = new vscode.Range(0, 0, 0, 0);
        return [
          new vscode.CodeLens(top, {
            title: `$(copy) ${t('Copy all')}`,
            command: 'drydock.copyReport',
            arguments: [uri],
          }),
          new vscode.CodeLens(top, {
            title: `$(eye) ${t('Reveal values…')}`,
            command: 'drydock.revealReportValues',
            arguments: [uri],
          }),
          // Beside the buttons, a narrow editor would cut it off.
          new vscode.CodeLens(new vscode.Range(1, 0, 1, 0), { title: sayReadFirst(), command: '' }),
        ];
      },
    },
  );

/** Copies the whole of a report. Default: the one in the active editor. */
export async function copyReport(argument: unknown): Promise<void> {
  const uri = uriOf(argument);
  const text = uri !== undefined && isReport(uri) ? (await vscode.workspace.openTextDocument(uri)).getText() : '';
  if (text === '') return tell(t('No report is open. “Ask for help…” makes one.')); // also after a reload
  await vscode.env.clipboard.writeText(text);
  tell(t('The report is copied. Paste it below your question.'));
}

const uriOf = (argument: unknown): vscode.Uri | undefined =>
  argument instanceof vscode.Uri ? argument : vscode.window.activeTextEditor?.document.uri;

const isReport = ({ scheme, path }: vscode.Uri): boolean => scheme === textScheme && path === `/${reportName}`;
