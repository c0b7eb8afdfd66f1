import { DisposableStore, message, MessageError, sayError, withoutControls } from '../../../base/index.ts';
import { isRunSuccess, type RunOutcome, type RunRequest } from '../../../formats/messages/index.ts';
import { resourceRefs } from '../../../kubernetes/api/index.ts';
import { createClient } from '../../../kubernetes/client/index.ts';
import {
  completeWords,
  flag,
  type FlagValues,
  type Machine,
  parseFlags,
  type ParsedArguments,
} from '../../../tools/shared/index.ts';
import { createHostFor, createRunHost } from '../run-host.ts';
import { runProject } from '../run-project.ts';
import { requestOfArguments, sourceFlags } from '../../find/command-line.ts';
import { usualTimeoutMs } from '../../observe/await-app.ts';
import { type Answerer, answerFlags, createAnswerer } from './answer-questions.ts';
import { abortAtInterrupt, interruptedExitCode } from './interrupt.ts';
import { createPrinter, type RunPrinter } from './print-run.ts';

/** The flags of `drydock run`. */
export const flags = {
  ...sourceFlags,
  ...answerFlags,
  context: flag.text('Run on this cluster of your computer, with your own Docker.'),
  timeout: flag.duration('How long to wait for the app. 0: no limit.', { default: usualTimeoutMs }),
  watch: flag.boolean('Run again at each change, and print the app’s logs.', { short: 'w' }),
  help: flag.boolean('Show this help.', { short: 'h' }),
};

const usage = `drydock run [[RELEASE=]PATH…] [-n NAMESPACE] [--values FILE]… [--context NAME] [--watch]

Builds a project's images, applies its sources to the lab, and waits until the app is ready.
A PATH is a manifest, a folder of manifests, a kustomization or a chart. They are applied in this order.

  RELEASE=PATH          the name of a chart's release (default: the chart's name)
  -n, --namespace NAME  for charts, and for objects that name none
  -f, --values FILE     a values file for the charts
  --context NAME        runs it on this cluster of your computer instead, with your own Docker
  --skip KIND/NAME      leaves this object out
  --build IMAGE=PATH    builds this image from that Dockerfile or folder
  --build-context IMAGE=FOLDER
                        the folder from which that build copies
  --pull IMAGE          pulls this image, and does not build it
  --choose              asks for the sources, images and left-out objects again, although an answer is remembered
  --timeout TIME        how long to wait for the app, or 0 for no limit (default: 5m)
  -w, --watch           runs again at each saved change, and prints the app's logs, until Ctrl-C

At a terminal it asks before a risky step. Elsewhere it creates missing namespaces, and needs these answers as flags:

  --prune               deletes objects that have left the sources. --prune=false keeps them
  --force               deletes and recreates an object that can't be changed
  --force-conflicts     overwrites fields that somebody else has set
  --take-ownership      with --context: takes over objects that this project has not written
  --reset-values        drops the supplied values that hide an edit of values.yaml
  --write-manifests     writes a Deployment and a Service for a lone Dockerfile, with --port NUMBER or its EXPOSE
  --create-namespace    creates missing namespaces, also at a terminal
  -y, --yes             goes on after any other warning, and installs add-ons

The exit code is 0 if no problem was found, 1 if the project or the app has a problem, and 2 if it could not be tried.
`;

/** Runs `drydock run`. Resolves with the exit code. Never rejects. */
export async function runCommand(machine: Machine, args: readonly string[]): Promise<number> {
  try {
    if (args[0] === '__complete') return await complete(machine, args.slice(1));
    const parsed = parseFlags(flags, args);
    const values = parsed.values as FlagValues<typeof flags>;
    if (values.help) return await machine.output.write(usage).then(() => 0);
    checkContext(machine, parsed);
    const request = await requestOfArguments(machine, parsed.positional, values);
    return await runAtTerminal(
      machine,
      {
        ...request,
        workingFolder: machine.files.resolve('.'),
        timeoutMs: values.timeout,
        context: values.context || undefined,
      },
      parsed,
    );
  } catch (error) {
    await machine.errors.write(`error: ${withoutControls(sayError(error, machine.errors.t))}\n`);
    return 2;
  }
}

/** An empty variable in a script must not mean another cluster. */
function checkContext({ files }: Machine, { given, values }: ParsedArguments): void {
  if (given.has('context') && values['context'] === '')
    throw new MessageError(message('{0} needs {1}', '--context', 'NAME'));
  if (given.has('take-ownership') && !given.has('context'))
    throw new MessageError(message('{0} needs {1}', '--take-ownership', '--context'));
  // The lab's terminal starts such a run as a program of the computer.
  if (given.has('context') && files.computerPath !== undefined)
    throw new Error('--context needs the files of a computer');
}

async function runAtTerminal(machine: Machine, request: RunRequest, parsed: ParsedArguments): Promise<number> {
  const disposables = new DisposableStore();
  const signal = abortAtInterrupt(machine, disposables);
  const printer = createPrinter(machine);
  const answerer = disposables.add(createAnswerer(machine, 'drydock run', parsed, printer, signal));
  const runOn = async (context: string | undefined): Promise<RunOutcome> => {
    const host = disposables.add(await createHostFor(machine, context));
    const own = { ...request, context };
    if (parsed.values['watch'])
      return (await import('./watch-runs.ts')).watchRuns(host, own, { printer, answerer, signal });
    const { outcome } = await runProject(host, own, { onEvent: printer.event, ask: answerer.ask, signal });
    await printer.outcome(outcome);
    return outcome;
  };
  try {
    const first = await runOn(request.context);
    const context = first.type === 'outgrown' ? await pickContext(machine, answerer, printer) : undefined;
    const outcome = context === undefined ? first : await runOn(context);
    return signal.aborted ? interruptedExitCode : exitCodeOf(outcome);
  } finally {
    disposables.dispose();
  }
}

/** Asks for a local cluster. Where none can be used at once, it says how to go on. */
async function pickContext(machine: Machine, answerer: Answerer, printer: RunPrinter): Promise<string | undefined> {
  if (machine.files.computerPath !== undefined) {
    const advice = message(
      'Run it again with --context and the name of a cluster of this computer. “Drydock: Run on a Real Cluster” in VS Code finds them, or shows how to get one.',
    );
    return printer.tell([advice]).then(() => undefined);
  }
  const { describeNoCluster, searchLocalClusters } = await import('../../clusters/local/local-cluster.ts');
  const search = await searchLocalClusters(machine);
  const { clusters } = search;
  if (clusters.length === 0) return printer.tell([describeNoCluster(search)]).then(() => undefined);
  const choices = clusters.map(({ name }) => ({ title: message('{0}', name), flag: `--context ${name}` }));
  const text = message('Run on a real cluster');
  return clusters[Number(await answerer.ask({ type: 'choice', text, details: [], choices, isList: true }))]?.name;
}

function exitCodeOf(outcome: RunOutcome): number {
  if (isRunSuccess(outcome)) return 0;
  return outcome.type === 'not-ready' || (outcome.type === 'failed' && !outcome.isUntried) ? 1 : 2;
}

/** Offers the flags, and namespaces. Where it offers nothing, the shell offers files. */
async function complete(machine: Machine, words: readonly string[]): Promise<number> {
  const host = createRunHost(machine);
  const namespaces = async (): Promise<readonly string[]> => {
    const { items } = await createClient((await host.cluster.connect()).transport)
      .resource(resourceRefs.Namespace)
      .list({});
    return items.map(({ metadata }) => metadata.name);
  };
  const tool = { name: 'drydock run', summary: '', flags, run: async () => undefined };
  const candidates = await completeWords(tool, words, {
    operands: async () => [],
    flagValues: async (_, { completes }) => (completes === 'namespace' ? namespaces() : []),
  }).finally(() => host.dispose());
  await machine.output.write(candidates);
  return 0;
}
