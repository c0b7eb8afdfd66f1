import path from 'node:path';
import * as vscode from 'vscode';
import { type Message, message, say, sayError } from '../../../../base/index.ts';
import type { RunEvent, RunQuestion, RunRequest, RunResult } from '../../../../formats/messages/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { ownLabTargetsBelow } from '../../editing/targets/remembered-targets.ts';
import { readUserKubeconfig } from '../../../../project/clusters/computer/index.ts';
import { userPlaces } from '../../cluster/other-cluster/chosen-cluster.ts';
import { readNetworkVariables } from '../../settings.ts';
import { t, translateServerTexts } from '../../ui/l10n.ts';
import { withCancellableProgress } from '../../ui/short-notices.ts';
import type { RunTerminal } from '../terminal/run-terminal.ts';
import { askRunQuestion } from './ask-run-question.ts';
import { batchEvents } from './batch-events.ts';
import { connectTo, type LabRunTools, sayOtherCluster } from './run-tools.ts';
import { resultOf, type RunJob, type WarmRunner } from './warm-runner.ts';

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
  /** Called when the user has agreed to everything, and the first write follows. */
  onWriting(): void;
}

/** Runs the project on the request's cluster, and prints its steps. An error is a failed outcome. */
export async function runOnce(run: ShownRun): Promise<RunResult> {
  const { tools, terminal, request, isManual, stopping } = run;
  const { root, context } = request;
  const name = path.basename(root);
  const title = context === undefined ? t('Running {0} in your lab', name) : t('Running {0} on {1}', name, context);
  const otherCluster = context === undefined ? sayOtherCluster(tools, context) : undefined;
  terminal.open();
  terminal.printHeading(title);
  if (otherCluster !== undefined) terminal.print(otherCluster);
  try {
    if (!isManual) return await runInThread(run, () => undefined);
    return await withCancellableProgress(title, (showState, token) => {
      token.onCancellationRequested(() => stopping.abort());
      return runInThread(run, showState);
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

async function runInThread(run: ShownRun, showState: (text: string) => void): Promise<RunResult> {
  const { tools, terminal, runner, request, isManual, stopping, outdated } = run;
  const { signal } = stopping;
  const { context } = request;
  const place = await (context === undefined ? startLab(tools, showState) : placeOfRealRun(tools));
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

  // The graph shows how the pods start. The run itself reports a cluster that does not answer.
  const showCluster = (): void =>
    void connectTo(tools, context).then(
      () => tools.graph.show(),
      () => undefined,
    );

  const targets = [...(request.targets ?? []), ...ownLabTargetsBelow(tools.context.workspaceState, request.root)];
  const job: RunJob = {
    ...place,
    request: { ...request, targets, isRepeat: !isManual, isAfterSave: !isManual },
    signal,
    outdated,
    ask,
    onEvent: events.add,
    onWriting() {
      run.onWriting();
      if (isManual && context !== undefined) showCluster();
    },
  };
  const result = await runner.run(job).finally(events.flush);
  if (unanswered === undefined) return result;
  const command = context === undefined ? message('Run in the Lab') : message('Run on a Real Cluster');
  const reason = message('{0}\nRun on Save asks nothing. To answer, use {1}.', unanswered, command);
  return { ...result, outcome: { type: 'failed', reason } };
}

type RunPlace = Pick<RunJob, 'session' | 'variables'>;

async function startLab({ cluster }: LabRunTools, showState: (text: string) => void): Promise<RunPlace> {
  let { session } = cluster.own;
  if (session === undefined) {
    showState(t('Starting the cluster'));
    session = await cluster.own.start();
    showState('');
  }
  const kubeconfigs = { DRYDOCK_KUBECONFIG: session.kubeconfigPath, KUBECONFIG: session.kubeconfigPath };
  return {
    session,
    variables: { ...readNetworkVariables(), DRYDOCK_LAB: cluster.folderOf(undefined), ...kubeconfigs },
  };
}

/** The lab need not run. Its folder has the answers that the user has given there. */
async function placeOfRealRun({ cluster, chosen }: LabRunTools): Promise<RunPlace> {
  const { files } = await readUserKubeconfig(userPlaces());
  const own = { DRYDOCK_LAB: cluster.folderOf(undefined), DRYDOCK_USER_KUBECONFIG: files.join(path.delimiter) };
  return { session: chosen, variables: { ...readNetworkVariables(), ...own } };
}
