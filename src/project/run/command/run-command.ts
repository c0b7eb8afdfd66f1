import { DisposableStore, sayError, withoutControls } from '../../../base/index.ts';
import type { RunOutcome, RunRequest } from '../../../formats/messages/index.ts';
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
import { createRunHost } from '../run-host.ts';
import { runProject } from '../run-project.ts';
import { requestOfArguments, sourceFlags } from '../../find/command-line.ts';
import { usualTimeoutMs } from '../../observe/await-app.ts';
import { answerFlags, createAnswerer } from './answer-questions.ts';
import { abortAtInterrupt, interruptedExitCode } from './interrupt.ts';
import { createPrinter } from './print-run.ts';

/** The flags of `drydock run`. */
export const flags = {
  ...sourceFlags,
  ...answerFlags,
  timeout: flag.duration('How long to wait for the app. 0: no limit.', { default: usualTimeoutMs }),
  watch: flag.boolean('Run again at each change, and print the app’s logs.', { short: 'w' }),
  help: flag.boolean('Show this help.', { short: 'h' }),
};

const usage = `drydock run [[RELEASE=]PATH…] [-n NAMESPACE] [--values FILE]… [--watch]

Builds a project's images, applies its sources to the lab, and waits until the app is ready.
A PATH is a manifest, a folder of manifests, a kustomization or a chart. They are applied in this order.

  RELEASE=PATH          the name of a chart's release (default: the chart's name)
  -n, --namespace NAME  for charts, and for objects that name none
  -f, --values FILE     a values file for the charts
  --build IMAGE=PATH    builds this image from that Dockerfile or folder
  --build-context IMAGE=FOLDER
                        the folder from which that build copies
  --pull IMAGE          pulls this image, and does not build it
  --choose              asks for the sources and images again, although an answer is remembered
  --timeout TIME        how long to wait for the app, or 0 for no limit (default: 5m)
  -w, --watch           runs again at each saved change, and prints the app's logs, until Ctrl-C

At a terminal it asks before a risky step. Elsewhere it creates missing namespaces, and needs these answers as flags:

  --prune               deletes objects that have left the sources. --prune=false keeps them
  --force               deletes and recreates an object that can't be changed
  --force-conflicts     overwrites fields that somebody else has set
  --reset-values        drops the supplied values that hide an edit of values.yaml
  --write-manifests     writes a Deployment and a Service for a lone Dockerfile, with --port NUMBER or its EXPOSE
  --create-namespace    creates missing namespaces, also at a terminal
  -y, --yes             goes on after any other warning, and installs add-ons

The exit code is 0 if the app is ready, 1 if the project or the app has a problem, and 2 if it could not be tried.
`;

/** Runs `drydock run`. Resolves with the exit code. Never rejects. */
export async function runCommand(machine: Machine, args: readonly string[]): Promise<number> {
  try {
    if (args[0] === '__complete') return await complete(machine, args.slice(1));
    const parsed = parseFlags(flags, args);
    const values = parsed.values as FlagValues<typeof flags>;
    if (values.help) return await machine.output.write(usage).then(() => 0);
    const request = await requestOfArguments(machine, parsed.positional, values);
    return await runAtTerminal(
      machine,
      { ...request, workingFolder: machine.files.resolve('.'), timeoutMs: values.timeout },
      parsed,
    );
  } catch (error) {
    await machine.errors.write(`error: ${withoutControls(sayError(error, machine.errors.t))}\n`);
    return 2;
  }
}

async function runAtTerminal(machine: Machine, request: RunRequest, parsed: ParsedArguments): Promise<number> {
  const disposables = new DisposableStore();
  const signal = abortAtInterrupt(machine, disposables);
  const printer = createPrinter(machine);
  const answerer = disposables.add(createAnswerer(machine, 'drydock run', parsed, printer, signal));
  const host = disposables.add(createRunHost(machine));
  const runOnce = async (): Promise<RunOutcome> => {
    const { outcome } = await runProject(host, request, { onEvent: printer.event, ask: answerer.ask, signal });
    await printer.outcome(outcome);
    return outcome;
  };
  try {
    const outcome = parsed.values['watch']
      ? await (await import('./watch-runs.ts')).watchRuns(host, request, { printer, answerer, signal })
      : await runOnce();
    return signal.aborted ? interruptedExitCode : exitCodeOf(outcome);
  } finally {
    disposables.dispose();
  }
}

function exitCodeOf(outcome: RunOutcome): number {
  if (outcome.type === 'ready') return 0;
  return outcome.type === 'cancelled' || (outcome.type === 'failed' && outcome.isUntried) ? 2 : 1;
}

/** Offers the flags, and namespaces. Where it offers nothing, the shell offers files. */
async function complete(machine: Machine, words: readonly string[]): Promise<number> {
  const host = createRunHost(machine);
  const namespaces = async (): Promise<readonly string[]> => {
    const { items } = await createClient((await host.connect()).transport)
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
