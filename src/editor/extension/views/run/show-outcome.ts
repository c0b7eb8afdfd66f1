/** What the user sees when a run has ended. */
import path from 'node:path';
import * as vscode from 'vscode';
import { say, shortText } from '../../../../base/index.ts';
import type { SourcePlace } from '../../../../formats/index.ts';
import {
  type AppAddress,
  type AppliedObject,
  isRunSuccess,
  isSameObject,
  type RunOutcome,
  type RunRequest,
  type RunResult,
  type RunSuccess,
} from '../../../../formats/messages/index.ts';
import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import { describeForward } from '../../../../project/run/index.ts';
import { mayServePages } from '../../../../why/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { shownPath } from '../../editing/targets/target-names.ts';
import { columnForText } from '../../ui/editor-column.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { hideErrorToasts, showError, showInformation } from '../../ui/notifications.ts';
import type { RunTerminal } from '../terminal/run-terminal.ts';
import { connectTo, type LabRunTools, sayOtherCluster } from './run-tools.ts';

/** Where an outcome is shown, and how loudly. */
export interface OutcomeView {
  readonly tools: LabRunTools;
  readonly request: RunRequest;
  readonly terminal: RunTerminal;
  readonly problems: vscode.DiagnosticCollection;
  /** False for a run after a save. It opens nothing, and its success has no notification. */
  readonly isManual: boolean;
  /** False if the status bar is enough, because the run before has failed too. */
  readonly notifiesOfFailure: boolean;
  readonly offersRunOnSave: boolean;
}

type Failure = Extract<RunOutcome, { type: 'failed' | 'not-ready' }>;
type Buttons = readonly (readonly [title: string, action: () => unknown])[];

/** VS Code cuts a notification after 1,000 characters. */
const reasonCharactersMax = 700;
const lineCharactersMax = 10_000;

/** Prints the outcome, and offers what the user may want next. */
export async function showOutcome({ outcome, workloads }: RunResult, view: OutcomeView): Promise<void> {
  if (outcome.type === 'cancelled') view.terminal.print(t('Stopped. The remaining steps were not run.'));
  else if (outcome.type === 'outgrown') moveToRealCluster(view);
  else if (isRunSuccess(outcome)) showReady(outcome, workloads, view);
  else await showFailure(outcome, workloads, view);
}

/** It does not wait, because that run begins only when this one has ended. */
function moveToRealCluster({ tools, request: { root, start } }: OutcomeView): void {
  void tools.report(async () => execute('drydock.runOnRealCluster', fileUri(start ?? root)));
}

function showReady(
  { type, hasChanged, addresses, warnings = [] }: RunSuccess,
  workloads: readonly AppliedObject[],
  view: OutcomeView,
): void {
  const { tools, request, terminal, isManual, offersRunOnSave } = view;
  const { root, start, context } = request;
  const name = path.basename(root);
  const verdict = type === 'ready' ? t('{0} is ready.', name) : t('All is applied, but not all was seen to work.');
  const ready = hasChanged || type !== 'ready' ? verdict : t('Nothing has changed, and {0} is ready.', name);
  const pages = addresses.filter(({ url, port }) => url?.startsWith('http') ?? mayServePages(port ?? 0));
  terminal.print(verdict);
  for (const address of addresses) terminal.print(`  ${sayAddress(address, addresses)}`);
  const limits = warnings.map((warning) => say(warning, t));
  for (const line of limits) terminal.print(line);
  hideErrorToasts();
  const otherCluster = sayOtherCluster(tools, context);
  const showsItsCluster = otherCluster === undefined && !tools.lessonMode.isOn;
  if (showsItsCluster && hasChanged) tools.graph.closeAnswer();
  if (!isManual) return;

  if (showsItsCluster) tools.graph.showNamespaces(workloads.map(({ namespace }) => namespace));
  const url = pages.find((page) => page.url !== undefined)?.url;
  const limit = shortText(limits.join(' '), reasonCharactersMax);
  notify(tools, showInformation, [ready, url, limit, otherCluster].filter(Boolean).join(' '), [
    ...(pages.length > 0 ? [[t('Open in Browser'), () => openInBrowser(view, pages)] as const] : []),
    ...logsButton(view, workloads),
    ...(offersRunOnSave
      ? [[t('Run on Save'), () => execute('drydock.runOnSave', start && fileUri(start), context)] as const]
      : []),
  ]);
}

async function showFailure(failure: Failure, workloads: readonly AppliedObject[], view: OutcomeView): Promise<void> {
  const { tools, terminal, problems, isManual, notifiesOfFailure } = view;
  const { place } = failure;
  const reason = translateServerTexts(say(failure.type === 'failed' ? failure.reason : failure.cause, t), 'server');
  const head = failure.type === 'failed' ? t('The run has failed.') : t('{0} is not ready.', nameOf(failure.object));
  const where = place && t('{0}, line {1}', shownPath(place.file), place.line);
  for (const line of [head, ...reason.split('\n')]) terminal.printError(line);
  if (place !== undefined) {
    terminal.print(`${shownPath(place.file)}:${place.line}`); // VS Code makes a link of this form
    const mark = new vscode.Diagnostic(rangeOf(place), reason, vscode.DiagnosticSeverity.Error);
    problems.set(fileUri(place.file), [Object.assign(mark, { source: 'Drydock' })]);
  }

  const text = [head, where && `${where}:`, shortText(reason.replaceAll(/\n\s*/g, ' '), reasonCharactersMax)];
  const buttons: Buttons = [
    ...(failure.type === 'not-ready'
      ? [
          [t('Why?'), () => explain(view, failure.object)] as const,
          ...logsButton(
            view,
            workloads.some((each) => isSameObject(each, failure.object)) ? [failure.object] : workloads,
          ),
        ]
      : [[t('Show Output'), () => terminal.show()] as const]),
    ...(place !== undefined && !isManual ? [[t('Show the Problem'), () => openPlace(place)] as const] : []),
  ];
  if (notifiesOfFailure) notify(tools, showError, text.filter(Boolean).join(' '), buttons);
  if (place !== undefined && isManual) await openPlace(place);
}

function notify(tools: LabRunTools, show: typeof showError, text: string, buttons: Buttons): void {
  void show(text, ...buttons.map(([title]) => title)).then((picked) => {
    const action = buttons.find(([title]) => title === picked)?.[1];
    if (action !== undefined) void tools.report(async () => action());
  });
}

const execute = (command: string, ...args: readonly unknown[]) => vscode.commands.executeCommand(command, ...args);

const nameOf = ({ kind, name }: AppliedObject): string => `${kind} ${name}`;

const sayAddress = (address: AppAddress, all: readonly AppAddress[]): string =>
  address.url === undefined ? say(describeForward(address, all), t) : `${nameOf(address.object)}: ${address.url}`;

const rangeOf = ({ line, column }: SourcePlace): vscode.Range =>
  new vscode.Range(Math.max(0, line - 1), Math.max(0, column - 1), Math.max(0, line - 1), lineCharactersMax);

/** Shows a file, with the cursor at a place. */
export async function openPlace(place: SourcePlace): Promise<void> {
  const uri = fileUri(place.file);
  const { start } = rangeOf(place);
  const selection = new vscode.Range(start, start);
  const shown = vscode.window.showTextDocument(uri, { viewColumn: columnForText(uri), selection });
  await shown.then(undefined, () => undefined); // it may be the missing file
}

async function openInBrowser({ tools, request }: OutcomeView, pages: readonly AppAddress[]): Promise<void> {
  const { forwards, objects } = tools;
  const page = await pickOne(pages, t('Open in Browser'), ({ object, url, port }) => ({
    label: url ?? (port === undefined ? object.name : `${object.name}:${port}`),
    description: `${nameOf(object)} · ${object.namespace}`,
  }));
  if (page === undefined) return;
  const session = await connectTo(tools, request.context);
  if (page.url === undefined) await objects.openInBrowser(session, refOf(session, page.object));
  else await forwards.openInBrowser(page.url.replace(/^http:\/\//, ''));
}

function logsButton({ tools, request }: OutcomeView, workloads: readonly AppliedObject[]): Buttons {
  const showLogs = async (): Promise<void> => {
    const workload = await pickOne(workloads, t('Logs'), ({ kind, name, namespace }) => ({
      label: name,
      description: `${kind} · ${namespace}`,
    }));
    if (workload === undefined) return;
    const session = await connectTo(tools, request.context);
    await tools.objects.logs(session, refOf(session, workload));
  };
  return workloads.length === 0 ? [] : [[t('Logs'), showLogs]];
}

/** The card is in the graph, which shows the chosen cluster. */
async function explain({ tools, request: { context } }: OutcomeView, object: AppliedObject): Promise<void> {
  if (context === undefined && sayOtherCluster(tools, context) !== undefined) await execute('drydock.chooseLab');
  await tools.graph.explain({ type: 'object', ref: refOf(await connectTo(tools, context), object) });
}

/** Asks only if there are several. */
async function pickOne<T>(
  all: readonly T[],
  title: string,
  itemOf: (each: T) => vscode.QuickPickItem,
): Promise<T | undefined> {
  if (all.length === 1) return all[0];
  const items = all.map((value) => ({ ...itemOf(value), value }));
  return (await vscode.window.showQuickPick(items, { title }))?.value;
}

/** Discovery lists Kubernetes' own groups first. */
function refOf({ discovery }: ClusterSession, { kind, name, namespace }: AppliedObject): ObjectRef {
  const resource = discovery.resources.find((each) => each.kind === kind);
  const apiVersion = [resource?.group, resource?.version].filter(Boolean).join('/');
  return { apiVersion, kind, name, ...(namespace !== '' && { namespace }) };
}
