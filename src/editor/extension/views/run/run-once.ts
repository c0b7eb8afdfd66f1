import path from 'node:path';
import * as vscode from 'vscode';
import { type Message, message, say, sayError } from '../../../../base/index.ts';
import type { RunEvent, RunQuestion, RunRequest, RunResult } from '../../../../formats/messages/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { ownLabTargetsBelow } from '../../editing/targets/remembered-targets.ts';
import { readNetworkVariables } from '../../settings.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import { withCancellableProgress } from '../../ui/short-notices.ts';
import type { RunTerminal } from '../terminal/run-terminal.ts';
import { askRunQuestion } from './ask-run-question.ts';
import { batchEvents } from './batch-events.ts';
import { type LabRunTools, sayOtherCluster } from './run-tools.ts';
import { resultOf, type WarmRunner } from './warm-runner.ts';

/** One run, and where it is shown. */
export interface ShownRun {
  readonly tools: LabRunTools;
  readonly terminal: RunTerminal;
  readonly runner: WarmRunner;
  readonly request: RunRequest;
  /** False for a run after a save. It has no notification of its progress, and fails where it would have to ask. */
  readonly isManual: boolean;
  readonly stopping: AbortController;
  readonly outdated: AbortSignal;
}

/** Starts the user's lab, runs the project there, and prints its steps. An error is a failed outcome. */
export async function runOnce(run: ShownRun): Promise<RunResult> {
  const { tools, terminal, request, isManual, stopping } = run;
  const title = t('Running {0} in your lab', path.basename(request.root));
  const otherCluster = sayOtherCluster(tools);
  terminal.open();
  terminal.printHeading(title);
  if (otherCluster !== undefined) terminal.print(otherCluster);
  try {
    if (!isManual) return await runInLab(run, () => undefined);
    return await withCancellableProgress(title, (showState, token) => {
      token.onCancellationRequested(() => stopping.abort());
      return runInLab(run, showState);
    });
  } catch (error) {
    if (error instanceof vscode.CancellationError) return resultOf({ type: 'cancelled' });
    return resultOf({ type: 'failed', reason: message('{0}', sayError(error, t)) });
  }
}

/** Prints a step, its output, or a note. */
export function printRunEvent(terminal: RunTerminal, event: RunEvent): void {
  if (event.type === 'output') terminal.printOutput(translateServerTexts(event.text, 'program'));
  else if (event.type === 'note') for (const line of say(event.text, t).split('\n')) terminal.print(line);
  else if (event.command === undefined) terminal.print(say(event.title, t));
  else terminal.printCommand(event.command);
}

async function runInLab(run: ShownRun, showState: (text: string) => void): Promise<RunResult> {
  const { tools, terminal, runner, request, isManual, stopping, outdated } = run;
  const { cluster } = tools;
  const { signal } = stopping;
  let { session } = cluster.own;
  if (session === undefined) {
    showState(t('Starting the cluster'));
    session = await cluster.own.start();
    showState('');
  }
  const variables = {
    ...readNetworkVariables(),
    DRYDOCK_LAB: cluster.folderOf(undefined),
    DRYDOCK_KUBECONFIG: session.kubeconfigPath,
    KUBECONFIG: session.kubeconfigPath,
  };

  const showEvent = (event: RunEvent): void => {
    if (event.type === 'step') showState(say(event.title, t));
    printRunEvent(terminal, event);
  };
  const events = batchEvents(realClock, showEvent);
  let unanswered: Message | undefined;
  const ask = async (question: RunQuestion): Promise<unknown> => {
    events.flush();
    showState(''); // the last step is over
    if (isManual) return askRunQuestion(question, signal);
    unanswered = question.type === 'sources' ? message('Which files make up your app?') : question.text;
    return undefined;
  };

  const targets = ownLabTargetsBelow(tools.context.workspaceState, request.root);
  const job = { request: { ...request, targets, isRepeat: !isManual }, session, variables, signal, outdated, ask };
  const result = await runner.run({ ...job, onEvent: events.add }).finally(events.flush);
  if (unanswered === undefined) return result;
  const reason = message('{0}\nRun on Save asks nothing. To answer, use Run in the Lab.', unanswered);
  return { ...result, outcome: { type: 'failed', reason } };
}
