import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect } from 'vitest';
import { createDeferred, inEnglish, say, toDisposable } from '../../../src/base/index.ts';
import {
  isRunSuccess,
  type RunEvent,
  type RunOutcome,
  type RunQuestion,
  type RunRequest,
} from '../../../src/formats/messages/index.ts';
import { steadyMs, steadyTitle } from '../../../src/project/observe/observe-app.ts';
import { runCommand, runProject } from '../../../src/project/run/index.ts';
import { createRunHost } from '../../../src/project/run/run-host.ts';
import { createNodeFiles, createNodeMachine, type HttpClient, type Machine } from '../../../src/tools/shared/index.ts';
import { runWhy } from '../../../src/tools/why/run-why.ts';
import { startLabInProcess } from '../../support/in-process-lab.ts';
import { runHere } from '../../support/run-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const computer = createNodeMachine();
const steadyLine = say(steadyTitle, inEnglish);

/** The computer's clock. `skipSteadyTime` advances it by the seconds in which a ready app must not crash. */
export function createSkippingClock() {
  const { clock } = computer;
  let skippedMs = 0;
  return {
    clock: Object.assign(Object.create(clock), { elapsedMs: () => clock.elapsedMs() + skippedMs }) as Machine['clock'],
    skipSteadyTime(printed: string): void {
      if (printed.includes(steadyLine)) skippedMs += steadyMs;
    },
  };
}

/** Starts a lab for the file's tests, and returns what makes a project: a folder and a namespace of one name. */
export async function startRunLab() {
  const home = temporaryFolder();
  const lab = await startLabInProcess(path.join(home, 'lab'));
  const hosts: { dispose(): void }[] = [];
  afterAll(async () => {
    for (const host of hosts) host.dispose();
    await lab.stop();
  });
  await lab.ready;
  const kubeconfig = path.join(home, 'kubeconfig');
  writeFileSync(kubeconfig, lab.kubeconfig);
  const env = { HOME: home, KUBECONFIG: kubeconfig, LANG: 'C' };

  return (name: string, texts: Readonly<Record<string, string>>) => {
    const root = path.join(home, name);
    const folder = createProjectFolder(root, texts);
    /** The requests of the last run: METHOD PATH?QUERY. */
    const requests: string[] = [];
    const connect: Machine['connect'] = (server): HttpClient => {
      const client = computer.connect(server);
      const send: HttpClient['send'] = (request) => {
        requests.push(`${request.method} ${request.path}`);
        return client.send(request);
      };
      return { ...client, send };
    };
    const { clock, skipSteadyTime } = createSkippingClock();
    const machine = {
      ...computer,
      clock,
      environment: env,
      homeFolder: home,
      workingFolder: root,
      files: createNodeFiles(root),
      connect,
    };
    const host = createRunHost(machine);
    hosts.push(host);
    const shell = (words: readonly string[]) => runHere(words, { cwd: root, env, startMs: 0 });

    /** A run in the project's one host. A question gets the answer of a flag, or else is cancelled. */
    async function run(
      paths: readonly string[],
      flags: readonly string[] = [],
      more: Partial<RunRequest> & { outdated?: AbortSignal; inRealTime?: true } = {},
    ) {
      const events: RunEvent[] = [];
      const questions: string[] = [];
      const ask = async (question: RunQuestion): Promise<number | undefined> => {
        if (question.type !== 'choice') return undefined;
        const index = question.choices.findIndex(({ flag }) => [...flags, '--create-namespace'].includes(flag));
        if (question.choices[index]?.flag !== '--create-namespace')
          questions.push([question.text, ...question.details].map((line) => say(line, inEnglish)).join('\n'));
        return index < 0 ? undefined : index;
      };
      const onEvent = (event: RunEvent): void => {
        events.push(event);
        if (event.type === 'step' && !more.inRealTime) skipSteadyTime(say(event.title, inEnglish));
      };
      const given = { paths: paths.map((each) => ({ path: path.join(root, each) })), namespace: name, valuesFiles: [] };
      requests.length = 0;
      const result = await runProject(host, { root, given, ...more }, { onEvent, ask, outdated: more.outdated });
      const commands = events.flatMap((event) => (event.type === 'step' && event.command ? [event.command] : []));
      const notes = events.flatMap((event) => (event.type === 'note' ? say(event.text, inEnglish) : []));
      const writes = requests
        .filter((line) => /^(POST|PUT|PATCH|DELETE) \/apis?\//.test(line))
        .map(
          (line) =>
            `${line.replace(/\?.*/, '').replace(/ .*\/(\w+\/)/, ' $1')}${line.includes('dryRun') ? ' (dry)' : ''}`,
        );
      const steps = commands.map((words) => words.join(' ').replace(/-drydock-\w+/g, '-ID'));
      return { ...result, end: describeOutcome(root, result.outcome), questions, commands, steps, notes, writes };
    }

    /** Our kubectl or helm in the project's namespace. It must succeed. */
    async function tool(line: string): Promise<string> {
      const { exitCode, output } = await shell([...line.split(' '), '-n', name]);
      expect(exitCode, output).toBe(0);
      return output.trim();
    }

    /** What `drydock why` prints about the project's namespace. */
    async function why(): Promise<string> {
      let text = '';
      const output = { ...machine.output, isTerminal: false, write: async (data: unknown) => void (text += data) };
      await runWhy({ ...machine, output, errors: output }, ['-n', name]);
      return text;
    }
    return {
      ...folder,
      why,
      root,
      machine,
      skipSteadyTime,
      host,
      run,
      tool,
      shell,
      command: (args: string, typed?: Typed) => command(machine, args, skipSteadyTime, typed),
    };
  };
}

export function createProjectFolder(root: string, texts: Readonly<Record<string, string>>) {
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), text);
  };
  const edit = (file: string, from: string, to: string): void => {
    const text = readFileSync(path.join(root, file), 'utf8');
    expect(text).toContain(from);
    write(file, text.replace(from, to));
  };
  for (const [file, text] of Object.entries({ '.git/HEAD': '', ...texts })) write(file, text);
  return { write, edit, remove: (file: string) => rmSync(path.join(root, file)) };
}

/** Such as: failed at k8s/web.yaml:3: its reason. A project without a workload counts as ready too. */
export function describeOutcome(root: string, outcome: RunOutcome): string {
  if (outcome.type === 'cancelled' || outcome.type === 'outgrown') return outcome.type;
  if (isRunSuccess(outcome)) return outcome.hasChanged ? 'ready' : 'unchanged';
  const { place } = outcome;
  const where = place === undefined ? '' : ` at ${path.relative(root, place.file).replaceAll('\\', '/')}:${place.line}`;
  return `${outcome.type}${where}: ${say(outcome.type === 'failed' ? outcome.reason : outcome.cause, inEnglish)}`;
}

/** What the user does at a terminal. */
export interface Typed {
  readonly lines?: readonly string[];
  /** Presses Ctrl-C once this is printed. */
  readonly interruptAt?: string;
  readonly kubeconfig?: string;
}

export async function command(
  machine: Machine,
  args: string,
  onText: (text: string) => void,
  typed?: Typed,
): Promise<string> {
  let text = '';
  let interrupt = (): void => undefined;
  const isTerminal = typed?.lines !== undefined;
  const write = async (data: string | Uint8Array): Promise<void> => {
    text += data;
    onText(String(data));
    if (typed?.interruptAt !== undefined && text.includes(typed.interruptAt)) interrupt();
  };
  async function* chunks(): AsyncIterable<Uint8Array> {
    for (const line of typed?.lines ?? []) yield Buffer.from(`${line}\n`);
    await createDeferred<void>().promise;
  }
  const exitCode = await runCommand(
    {
      ...machine,
      environment: { ...machine.environment, ...(typed?.kubeconfig && { KUBECONFIG: typed.kubeconfig }) },
      input: { ...machine.input, isTerminal, chunks },
      output: { ...machine.output, isTerminal: false, write },
      errors: { ...machine.errors, isTerminal, write },
      onInterrupt(run) {
        interrupt = run;
        return toDisposable(() => undefined);
      },
    },
    args.split(' '),
  );
  return `${text}[exit ${exitCode}]`;
}

/** Joins YAML documents. */
export const documents = (...texts: readonly string[]): string => texts.join('---\n');

/** Four lines. */
export const configMap = (name: string, value = 'one'): string => `apiVersion: v1
kind: ConfigMap
metadata: { name: ${name} }
data: { value: "${value}" }
`;

/** Its image is on line 13, and `more` continues the container. It is ready as soon as it runs. */
export const deployment = (
  name: string,
  image = 'nginx',
  more = '',
  spec = 'revisionHistoryLimit: 1',
): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  ${spec}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: main
          image: ${image}
          readinessProbe: { exec: { command: [sh, -c, "true"] }, periodSeconds: 1 }
${more === '' ? '' : `          ${more}\n`}`;

/** Its command is on line 12. */
export const job = (
  name: string,
  script: string,
  { image = 'busybox', metadata = '', spec = '', more = '' } = {},
): string => `apiVersion: batch/v1
kind: Job
metadata: { name: ${name}${metadata} }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: main
          image: ${image}
          command: [sh, -c, '${script}']
          ${more}
  ${spec}
`;

/** A Service for the pods of `deployment`. */
export const service = (name: string, type = 'ClusterIP'): string => `apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec:
  type: ${type}
  selector: { app: ${name} }
  ports: [{ port: 80 }]
`;

/** The files of a chart in the folder of its name. */
export const chart = (name: string, template: string, values = ''): Record<string, string> => ({
  [`${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 0.1.0\n`,
  [`${name}/values.yaml`]: values,
  [`${name}/templates/all.yaml`]: template,
});

/** An image `shop-api` that serves its page. */
export const image = {
  'api/Dockerfile': 'FROM nginx\nCOPY page /usr/share/nginx/html/index.html\n',
  'api/page': 'one',
};
