import { DisposableStore, message, MessageError } from '../../../base/index.ts';
import type { RunQuestion, TrialRequest, TrialResult } from '../../../formats/messages/index.ts';
import {
  completeWords,
  flag,
  type FlagValues,
  type Machine,
  parseFlags,
  type ParsedArguments,
} from '../../../tools/shared/index.ts';
import { hiddenNamespacesIn, isExam } from '../../../tools/why/index.ts';
import { createAnswerer } from '../../run/command/answer-questions.ts';
import { abortAtInterrupt, interruptedExitCode } from '../../run/command/interrupt.ts';
import { describeError } from '../../run/run.ts';
import { requestOfArguments, sourceFlags } from '../../find/command-line.ts';
import { usualTimeoutMs } from '../../observe/await-app.ts';
import { createTrialLabStarter, type StartTrialLab } from '../lab/trial-lab.ts';
import { workloadsMax } from '../narrow-request.ts';
import { runTrial, type TrialHost, untried } from '../run-trial.ts';
import { printReport } from './print-report.ts';
import { createProgress } from './progress.ts';
import { reportOf } from './report.ts';

const { 'write-manifests': _, port: __, ...readingFlags } = sourceFlags;

/** The flags of `drydock trial`. */
export const flags = {
  ...readingFlags,
  url: flag.texts('Send the requests to this address inside the cluster. Can be repeated.'),
  workload: flag.list('Disturb only these workloads.'),
  scenario: flag.text('Run only this scenario.'),
  timeout: flag.duration('How long to wait for the app to start. 0: no limit.', { default: usualTimeoutMs }),
  json: flag.boolean('Print the result as one JSON object.'),
  help: flag.boolean('Show this help.', { short: 'h' }),
};

const usage = `drydock trial [[RELEASE=]PATH…] [-n NAMESPACE] [--values FILE]… [--url URL]… [--json]

Starts a project in a temporary lab, and sends it requests. Meanwhile it rolls out each workload, drains the nodes,
and takes databases away. It changes neither your lab nor your files.
A PATH is a manifest, a folder of manifests, a kustomization or a chart. They are applied in this order.

  RELEASE=PATH          the name of a chart's release (default: the chart's name)
  -n, --namespace NAME  for charts, and for objects that name none
  -f, --values FILE     a values file for the charts
  --skip KIND/NAME      leaves this object out
  --url URL             sends the requests there, such as http://shop.default/cart
                        (default: to each Ingress path and HTTP Service)
  --workload NAME,…     disturbs only these, each as NAME or KIND/NAME. A trial takes at most ${workloadsMax}
  --scenario NAME       runs only rollout/WORKLOAD, drain, outage/WORKLOAD or data/WORKLOAD
  --json                prints the result as one JSON object
  --timeout TIME        how long to wait for the app to start, or 0 for no limit (default: 5m)

It uses the answers that Run has remembered. These flags count only for this trial:

  --build IMAGE=PATH    builds this image from that Dockerfile or folder
  --build-context IMAGE=FOLDER
                        the folder from which that build copies
  --pull IMAGE          pulls this image, and does not build it
  --choose              asks for the sources and images again

The exit code is 0 if the app has passed, 1 if the project or the app has a problem, and 2 if it could not be tried.
`;

const exitCodes = { passed: 0, failed: 1, untried: 2, cancelled: interruptedExitCode } as const;

/** Runs `drydock trial`. Resolves with the exit code. */
export async function trialCommand(
  machine: Machine,
  args: readonly string[],
  startLab: StartTrialLab = createTrialLabStarter(machine),
): Promise<number> {
  // A wrong argument gets JSON too.
  let isJson = args.includes('--json');
  let result: TrialResult;
  try {
    if (args[0] === '__complete') return await machine.output.write(await complete(args.slice(1))).then(() => 0);
    const parsed = parseFlags(flags, args);
    const values = parsed.values as FlagValues<typeof flags>;
    if (values.help) return await machine.output.write(usage).then(() => 0);
    isJson = values.json;
    result = await tryAtTerminal({ machine, startLab }, await trialRequestOf(machine, parsed), parsed);
  } catch (error) {
    result = untried(describeError(error));
  }

  if (isJson) await machine.output.write(`${JSON.stringify(await reportOf(machine, result), undefined, 2)}\n`);
  else await printReport(machine, result);
  return exitCodes[result.verdict];
}

async function trialRequestOf(machine: Machine, parsed: ParsedArguments): Promise<TrialRequest> {
  const values = parsed.values as FlagValues<typeof flags>;
  if (isExam(hiddenNamespacesIn(machine.environment)))
    throw new MessageError(message('drydock trial is off during an exam.'));
  if (values.choose && !(machine.input.isTerminal && machine.errors.isTerminal))
    throw new MessageError(message('--choose asks, so it needs a terminal.'));
  if (parsed.given.has('workload') && values.workload.length === 0)
    throw new MessageError(message('{0} needs {1}', '--workload', 'NAME'));
  const run = await requestOfArguments(machine, parsed.positional, { ...values, 'write-manifests': false, port: '' });
  return {
    run: { ...run, workingFolder: machine.files.resolve('.'), timeoutMs: values.timeout },
    urls: parsed.given.has('url') ? values.url : undefined,
    workloads: parsed.given.has('workload') ? values.workload : undefined,
    scenarioName: parsed.given.has('scenario') ? values.scenario : undefined,
  };
}

async function tryAtTerminal(host: TrialHost, request: TrialRequest, parsed: ParsedArguments): Promise<TrialResult> {
  const disposables = new DisposableStore();
  const signal = abortAtInterrupt(host.machine, disposables);
  const progress = createProgress(host.machine);
  const answerer = disposables.add(createAnswerer(host.machine, 'drydock trial', parsed, progress, signal));
  let open = message('Which sources make up the app?');
  const ask = (question: RunQuestion): Promise<unknown> => {
    if (question.type !== 'sources') open = question.text;
    return answerer.ask(question);
  };
  try {
    const result = await runTrial(host, request, { onEvent: progress.event, ask, signal });
    await progress.end(result);
    if (signal.aborted) return { ...result, verdict: 'cancelled' };
    return result.verdict === 'cancelled' ? untried(message('A question has no answer: {0}', open)) : result;
  } finally {
    disposables.dispose();
  }
}

/** Offers the flags. Where it offers nothing, the shell offers files. */
function complete(words: readonly string[]): Promise<string> {
  const tool = { name: 'drydock trial', summary: '', flags, run: async () => undefined };
  return completeWords(tool, words, { operands: async () => [] });
}
