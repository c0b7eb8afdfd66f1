import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import {
  type Annotation,
  eventText,
  type NamedPart,
  type RunPart,
  translateEvent,
  type WorkflowEvent,
  type WorkflowResult,
} from '../../../../formats/messages/index.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';

/** Starts a run, and resolves when it has ended. */
type Start = (onEvent: (event: WorkflowEvent) => void, token: vscode.CancellationToken) => Promise<void>;

/** Shows runs as VS Code shows tests: jobs and steps with their state and log, and a mark beside each in the file. */
export interface WorkflowView extends Disposable {
  /** Resolves with the result. If this workflow is running already, it only shows that run. */
  show(uri: vscode.Uri, start: Start): Promise<WorkflowResult | undefined>;
}

const severities = {
  error: vscode.DiagnosticSeverity.Error,
  warning: vscode.DiagnosticSeverity.Warning,
  notice: vscode.DiagnosticSeverity.Information,
};
/** A step can print any number of them. */
const annotationsMax = 100;

/** `runAgain` is called for VS Code's own buttons. A step needs those before it, so the whole workflow runs. */
export function createWorkflowView(runAgain: (uri: vscode.Uri) => Promise<unknown>): WorkflowView {
  const disposables = new DisposableStore();
  const controller = disposables.add(vscode.tests.createTestController('drydock.workflows', t('Workflows')));
  const problems = disposables.add(vscode.languages.createDiagnosticCollection('drydock-workflows'));
  disposables.add(
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0) problems.delete(document.uri);
    }),
  );
  const profile = controller.createRunProfile(
    t('Run in the lab'),
    vscode.TestRunProfileKind.Run,
    async ({ include }) => {
      // "Run All Tests" names none. It must not make a release.
      for (const uri of new Map(include?.map(({ uri }) => [String(uri), uri])).values()) if (uri) await runAgain(uri);
    },
  );
  const running = new Set<string>();
  return {
    async show(uri, start) {
      const id = uri.toString();
      if (running.has(id)) return void vscode.commands.executeCommand('testing.showMostRecentOutput');
      running.add(id);
      problems.clear();
      const top = controller.createTestItem(id, path.basename(uri.fsPath), uri);
      top.range = lineRange(1);
      controller.items.add(top);
      const run = controller.createTestRun(new vscode.TestRunRequest([top], [], profile), top.label, false);
      const report = new RunReport(controller, run, top, problems);
      void vscode.commands.executeCommand('testing.showMostRecentOutput');
      try {
        await start((event) => report.take(event), run.token);
        return report.result;
      } finally {
        running.delete(id);
        run.end();
      }
    },
    dispose: () => disposables.dispose(),
  };
}

/** Turns the events of one run into states, logs and marks. */
class RunReport {
  result: WorkflowResult | undefined;
  private readonly controller: vscode.TestController;
  private readonly run: vscode.TestRun;
  private readonly top: vscode.TestItem;
  private readonly problems: vscode.DiagnosticCollection;
  private readonly errors = new Map<vscode.TestItem, vscode.TestMessage[]>();
  private annotationCount = 0;

  constructor(
    controller: vscode.TestController,
    run: vscode.TestRun,
    top: vscode.TestItem,
    problems: vscode.DiagnosticCollection,
  ) {
    this.controller = controller;
    this.run = run;
    this.top = top;
    this.problems = problems;
  }

  take(given: WorkflowEvent): void {
    const { run, top } = this;
    const event = translateEvent(given, translateServerTexts);
    if (event.type === 'job') {
      const job = this.add(top, event.job ?? '', { ...event, name: t('Job {0}', event.name) });
      for (const [index, { name, line }] of event.steps.entries())
        run.enqueued(this.add(job, String(index), { name: stepLabel(index, name), line }));
    }
    const item = this.itemOf(event);
    const text = eventText(event, { file: top.label, hasColors: true, t });
    run.appendOutput(text.replaceAll('\n', '\r\n'), undefined, item);
    if (event.type === 'start' && event.step !== undefined) item.label = stepLabel(event.step, event.name);
    if (event.type === 'start' || event.type === 'job') run.started(item);
    if (event.type === 'annotation' && ++this.annotationCount <= annotationsMax) this.mark(item, event);
    if (event.type !== 'end') return;
    if (item === top) this.result = event.result;
    if (event.result === 'success') run.passed(item, event.durationMs);
    else if (event.result === 'failure') run.failed(item, this.errors.get(item) ?? [], event.durationMs);
    else run.skipped(item);
  }

  private add(parent: vscode.TestItem, id: string, { name, line }: NamedPart): vscode.TestItem {
    const item = this.controller.createTestItem(id, name, parent.uri);
    item.range = lineRange(line);
    item.sortText = String(parent.children.size).padStart(4, '0');
    parent.children.add(item);
    return item;
  }

  private itemOf({ job, step }: RunPart): vscode.TestItem {
    const ofJob = this.top.children.get(job ?? '');
    return ofJob?.children.get(String(step)) ?? ofJob ?? this.top;
  }

  private mark(item: vscode.TestItem, { level, message, file, line = 1 }: Annotation): void {
    const workflow = this.top.uri as vscode.Uri;
    const uri = file === undefined ? workflow : vscode.Uri.joinPath(workflow, '../../..', path.posix.join('/', file));
    const problem = Object.assign(new vscode.Diagnostic(lineRange(line), message, severities[level]), {
      source: 'drydock',
    });
    this.problems.set(uri, [...(this.problems.get(uri) ?? []), problem]);
    const error = Object.assign(new vscode.TestMessage(message), { location: new vscode.Location(uri, problem.range) });
    if (level === 'error') this.errors.set(item, [...(this.errors.get(item) ?? []), error]);
  }
}

/** The number keeps the order visible, because VS Code lists failed steps first. */
const stepLabel = (index: number, name: string) => `${index + 1}. ${name}`;

/** A whole line. VS Code cuts the range at its end. */
const lineRange = (line: number) => new vscode.Range(Math.max(0, line - 1), 0, Math.max(0, line - 1), 1000);
