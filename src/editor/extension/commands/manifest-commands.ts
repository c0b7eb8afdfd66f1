import * as vscode from 'vscode';
import type { Commands } from '../command-ids.ts';
import { createLabQuestion } from './apply-target.ts';
import type { Parts } from '../parts.ts';
import { openDocumentOf } from '../ui/documents.ts';
import { columnForText, showDocument } from '../ui/editor-column.ts';
import { t } from '../ui/l10n.ts';
import { tell } from '../ui/short-notices.ts';
import { saveUnlessMisread } from '../ui/user-text.ts';
import { createNamespace } from '../../../project/apply/send/index.ts';
import { isOfLesson } from '../editing/documents/file-namespace.ts';
import { fixAll } from '../editing/manifests/fix-all.ts';
import { requireTrustFor } from '../editing/manifests/manifest-actions.ts';
import { onlyFirst, reportPicked } from '../editing/manifests/pick-manifests.ts';
import { type Picked, pickInProjects } from './pick-in-projects.ts';
import type { ChartActionName } from '../editing/releases/charts.ts';
import { requireTrust } from '../ui/require-trust.ts';

/** Apply, and the other commands for the manifests of a file. */
export function manifestCommands(parts: Parts) {
  const { graph, language, manifests, withSession } = parts;
  const confirmLab = createLabQuestion(parts);
  const forCharts = async (found: Picked, action: ChartActionName): Promise<undefined> => {
    for (const chart of found.charts)
      await found.withSession<unknown>((session) => parts.charts[action](session, chart));
  };
  const apply = async (args: readonly unknown[]) => {
    graph.showNow();
    const found = await pickInProjects(parts, args, { verb: 'apply', confirmLab });
    const { manifests: picked, skipped } = found;
    // With manifests, what is skipped is left to the question of the plan.
    if (picked.length === 0) report(found);
    requireTrustFor(picked); // before any question
    if (!(await confirmLab(picked.map(({ uri }) => uri)))) return undefined;
    // A lesson's next command reads the file from the disk.
    for (const document of new Set(picked.filter(({ uri }) => isOfLesson(uri)).map(({ uri }) => openDocumentOf(uri))))
      if (document?.isDirty) await saveUnlessMisread(document);
    if (picked.length === 0) return forCharts(found, 'applyChart');
    const awaitsRefusal = picked.some(({ uri }) => isOfLesson(uri)) && (await lessonAwaitsRefusal(parts));
    return found.withSession((session) => manifests.apply(session, picked, { skipped, awaitsRefusal }));
  };
  return {
    'drydock.apply': apply,
    'drydock.applyAll': ([given]) => apply([wholeFile(given)]),
    'drydock.manifestMenu': async ([links, object]) => {
      if (!Array.isArray(links)) return;
      const items = links.map((link: vscode.Command) => ({ label: link.title, description: link.tooltip ?? '', link }));
      const { link } = (await vscode.window.showQuickPick(items, { placeHolder: String(object) })) ?? {};
      if (link !== undefined) await vscode.commands.executeCommand(link.command, ...(link.arguments ?? []));
    },
    'drydock.createNamespace': async ([name]) => {
      if (typeof name !== 'string') return;
      requireTrust();
      await withSession((session) => createNamespace(session, name));
      language.clusterChanged();
      tell(`namespace/${name} ${t('created')}`);
    },
    'drydock.diff': async (args) => {
      const found = await pickInProjects(parts, args.length === 0 ? [wholeFile(undefined)] : args, { verb: 'diff' });
      const showsOne = args.length > 0 && found.manifests.every(({ source }) => source === undefined);
      const picked = report(showsOne ? { ...found, ...onlyFirst(found) } : found);
      if (picked.length > 0) await found.withSession((session) => manifests.diff(session, ...picked));
      await forCharts(found, 'diffChart');
    },
    'drydock.deleteManifests': async (args) => {
      const found = await pickInProjects(parts, args, { verb: 'delete', confirmLab });
      const picked = report(found);
      if (!(await confirmLab(picked.map(({ uri }) => uri)))) return;
      await forCharts(found, 'deleteChart');
      if (picked.length > 0)
        await found.withSession((session) => manifests.remove(session, picked, found.wholeTargets));
    },
    'drydock.fixAll': ([given]) => {
      const uri = wholeFile(given);
      return uri && fixAll(uri);
    },
    'drydock.newManifest': async ([uri, line]) => {
      if (uri instanceof vscode.Uri && typeof line === 'number') await goToEmptyLine(uri, line);
      else await showDocument(await vscode.workspace.openTextDocument({ language: 'yaml', content: '' }));
      await vscode.commands.executeCommand('editor.action.triggerSuggest');
    },
  } satisfies Partial<Commands>;
}

const report = (found: Picked): Picked['manifests'] =>
  found.charts.length > 0 && found.skipped.length === 0 ? found.manifests : reportPicked(found);

/** The given file, or else that of the active editor. With its URI, a command ignores the selection. */
const wholeFile = (given: unknown): vscode.Uri | undefined =>
  given instanceof vscode.Uri ? given : vscode.window.activeTextEditor?.document.uri;

/** True if an unfinished step of the open lesson checks for a request that fails. */
async function lessonAwaitsRefusal({ library, lessonPanel: { lessonId } }: Parts): Promise<boolean> {
  if (lessonId === undefined) return false;
  const { doneSteps } = library.progressOf(lessonId);
  const steps = (await library.find(lessonId))?.steps.filter(({ id }) => !doneSteps.includes(id)) ?? [];
  return steps.some(({ checks }) => checks.some((check) => check.kind === 'request' && (check.code ?? 0) >= 400));
}

/** Puts the cursor on a line, or on a new one below it if it has text. */
async function goToEmptyLine(uri: vscode.Uri, line: number): Promise<void> {
  const editor = await vscode.window.showTextDocument(uri, { viewColumn: columnForText(uri) });
  const { range, text } = editor.document.lineAt(Math.min(line, editor.document.lineCount - 1));
  if (text !== '') await editor.edit((edit) => edit.insert(range.end, '\n'));
  const empty = range.end.line + (text === '' ? 0 : 1);
  editor.selection = new vscode.Selection(empty, 0, empty, 0);
}
