import { ownValue, serverText } from '../../../base/index.ts';
import { alignRows, humanDuration, decimalSize, parseDuration } from '../../../formats/index.ts';
import type { Process, Program } from '../../../linux/kernel/index.ts';
import {
  type Command,
  compileExpression,
  defineCommand,
  defineSubcommand,
  doWork,
  flag,
  parseCount,
  printResult,
  unsupported,
  UsageError,
} from '../../../linux/lib/index.ts';
import { inspectCommands } from './cri-inspect.ts';
import { findById, type ListedPod, listContainers, listPods } from './cri-listing.ts';
import { stopCommands } from './cri-stop.ts';
import type { NodeAccess } from './node-access.ts';

const shortIdLength = 13;

/** Asks the container runtime directly, so it works without the kubelet. Kubernetes: cri-tools. */
export function crictl(node: NodeAccess): Program {
  const commands = {
    ps: ps(node),
    pods: pods(node),
    images: images(node),
    logs: logs(node),
    ...inspectCommands(node),
    ...stopCommands(node),
  };
  return defineCommand({
    summary: "Ask the node's container runtime what it runs",
    syntax: 'operands',
    helpFlags: '-h',
    commands: Object.fromEntries(
      Object.entries(commands).map(([name, command]) => [name, needingRuntime(node, command)]),
    ),
    rewrite(line) {
      const [name = 'help', ...args] = withoutEndpoints(line);
      return [ownValue({ help: '--help', image: 'images', img: 'images' }, name) ?? name, ...args];
    },
    run: (process, _, [name = '']) =>
      process.complain(
        serverText(
          "crictl: unknown {0} '{1}'\ncrictl on a simulated node has these commands: {2}. See crictl --help.",
          name.startsWith('-') ? 'flag' : 'command',
          name,
          Object.keys(commands).join(', '),
        ),
      ),
  });
}

const needingRuntime = (node: NodeAccess, command: Command): Command => ({
  ...command,
  rewrite(args, process) {
    const problem = args.includes('-h') || args.includes('--help') ? undefined : node.runtimeProblem();
    if (problem !== undefined) throw new UsageError(problem);
    return command.rewrite?.(args, process) ?? args;
  },
});

/** A node has one runtime, so it does not matter which socket a guide names. */
function withoutEndpoints(line: readonly string[]): readonly string[] {
  let at = 0;
  while (/^(?:-[ri]|--(?:runtime|image)-endpoint)(?:=|$)/.test(line[at] ?? '')) at += line[at]?.includes('=') ? 1 : 2;
  return line.slice(at);
}

const formatFlags = {
  isQuiet: flag.boolean('-q --quiet', 'Print only the IDs'),
  showsFullIds: flag.boolean('--no-trunc', 'Do not shorten the IDs'),
};

const filterFlags = {
  idPrefix: flag.text('--id ID', 'Only those whose ID begins like this'),
  namePattern: flag.text('--name REGEXP', 'Only those whose name matches'),
  namespacePattern: flag.text('--namespace REGEXP', 'Only those whose namespace matches'),
  labels: flag.texts('--label KEY=VALUE', 'Only those with this label'),
  isLatest: flag.boolean('-l --latest', 'Only the newest one'),
};

const ps = (node: NodeAccess): Command =>
  defineSubcommand({
    summary: 'List the running containers',
    helpFlags: '-h',
    flags: {
      showsAll: flag.boolean('-a --all', 'Also those that do not run'),
      podPrefix: flag.text('-p --pod ID', 'Only those of this pod'),
      givenState: flag.text('-s --state STATE', 'Only created, running, exited or unknown ones'),
      ...filterFlags,
      ...formatFlags,
    },
    async run(
      process,
      {
        showsAll,
        podPrefix,
        givenState,
        idPrefix,
        namePattern,
        namespacePattern,
        labels,
        isLatest,
        isQuiet,
        showsFullIds,
      },
      operands,
    ) {
      refuseOperands(operands);
      const states = { created: 'Created', running: 'Running', exited: 'Exited', unknown: 'Unknown' };
      const wanted = parseState(givenState, Object.keys(states)) ?? (showsAll || isLatest ? undefined : 'running');
      let found = listContainers(node).filter(
        ({ id, pod, state }) =>
          state === (wanted ?? state) && id.startsWith(idPrefix ?? '') && pod.id.startsWith(podPrefix ?? ''),
      );
      found = await matching(process, found, namePattern, ({ name }) => name);
      found = await matching(process, found, namespacePattern, ({ pod }) => pod.namespace);
      found = found.filter(hasLabels(labels)).slice(0, isLatest ? 1 : undefined);
      if (isQuiet) return printIds(process, found);
      const shown = idFormat(showsFullIds);
      return printTable(process, [
        ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'],
        ...found.map(({ id, imageId, createdAtMs, state, name, attempt, pod }) => [
          shown(id),
          shown(digestOf(imageId)),
          ago(process, createdAtMs),
          states[state],
          name,
          attempt,
          shown(pod.id),
          pod.name,
          pod.namespace,
        ]),
      ]);
    },
  });

const pods = (node: NodeAccess): Command =>
  defineSubcommand({
    summary: 'List the pod sandboxes',
    helpFlags: '-h',
    flags: {
      givenState: flag.text('-s --state STATE', 'Only ready or notready ones'),
      ...filterFlags,
      ...formatFlags,
    },
    async run(
      process,
      { givenState, idPrefix, namePattern, namespacePattern, labels, isLatest, isQuiet, showsFullIds },
      operands,
    ) {
      refuseOperands(operands);
      const wanted = parseState(givenState, ['ready', 'notready']);
      let found = listPods(node).filter(
        ({ id, isReady }) =>
          (wanted === undefined || isReady === (wanted === 'ready')) && id.startsWith(idPrefix ?? ''),
      );
      found = await matching(process, found, namePattern, ({ name }) => name);
      found = await matching(process, found, namespacePattern, ({ namespace }) => namespace);
      found = found.filter(hasLabels(labels)).slice(0, isLatest ? 1 : undefined);
      if (isQuiet) return printIds(process, found);
      const shown = idFormat(showsFullIds);
      return printTable(process, [
        ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'],
        ...found.map(({ id, createdAtMs, isReady, name, namespace }) => [
          shown(id),
          ago(process, createdAtMs),
          isReady ? 'Ready' : 'NotReady',
          name,
          namespace,
          0,
          '(default)',
        ]),
      ]);
    },
  });

const images = (node: NodeAccess): Command =>
  defineSubcommand({
    summary: 'List the images (also: image, img)',
    helpFlags: '-h',
    flags: formatFlags,
    run(process, { isQuiet, showsFullIds }, operands) {
      refuseOperands(operands);
      const found = node.images().map((image) => ({ ...image, id: digestOf(image.id) }));
      if (isQuiet) return printIds(process, found);
      const shown = idFormat(showsFullIds);
      const rows = found.flatMap(({ id, tags, sizeBytes }) =>
        (tags.length > 0 ? tags : ['<none>:<none>']).map((tag) => [
          ...tag.split(/:(?=[^:]*$)/),
          shown(id),
          decimalSize(sizeBytes),
        ]),
      );
      return printTable(process, [['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], ...rows.sort()]);
    },
  });

const logs = (node: NodeAccess): Command =>
  defineSubcommand({
    summary: "Show a container's log",
    usage: 'CONTAINER-ID',
    helpFlags: '-h',
    flags: {
      follow: flag.boolean('-f --follow', 'Keep showing new lines'),
      showsPrevious: flag.boolean('-p --previous', 'Show the log of the attempt before it'),
      timestamps: flag.boolean('-t --timestamps', 'Begin each line with its time'),
      tail: flag.text('--tail N', 'Only the last N lines'),
      since: flag.text('--since TIME', 'Begin at a timestamp, or so long ago, such as 5m'),
    },
    async run(process, { follow, showsPrevious, timestamps, tail, since }, [id = '', ...extra]) {
      refuseOperands(extra);
      const named = findById(listContainers(node), id, 'container');
      const container = showsPrevious
        ? named.pod.containers.find(({ name, attempt }) => name === named.name && attempt === named.attempt - 1)
        : named;
      if (container === undefined)
        return process.complain(`crictl: previous terminated container ${named.name} not found`);
      const tailLines = parseCount(tail ?? '-1');
      const reader = container.readLog({
        follow,
        timestamps,
        ...(tailLines >= 0 && { tailLines }),
        ...(since !== undefined && { sinceMs: parseSince(since, process.system.nowMs()) }),
      });
      process.onExit(() => reader.cancel());
      const read = () => process.block(reader.read());
      for (let chunk = await read(); chunk !== undefined; chunk = await read()) await process.write(1, chunk);
      return 0;
    },
  });

function refuseOperands([operand]: readonly string[]): void {
  if (operand !== undefined) throw unsupported(`the argument '${operand}'`);
}

function parseState(given: string | undefined, states: readonly string[]): string | undefined {
  const state = given?.toLowerCase();
  if (state !== undefined && !states.includes(state))
    throw new UsageError(`--state should be one of ${states.join(', ')}`);
  return state;
}

function parseSince(text: string, nowMs: number): number {
  const timeMs = /^\d{4}-/.test(text) ? Date.parse(text) : nowMs - parseDuration(text);
  if (Number.isNaN(timeMs)) throw new UsageError(`--since needs a duration such as 5m or a timestamp, not '${text}'`);
  return timeMs;
}

async function matching<T>(
  process: Process,
  items: T[],
  pattern: string | undefined,
  fieldOf: (item: T) => string,
): Promise<T[]> {
  if (pattern === undefined) return items;
  const expression = await compileExpression(process, pattern, { syntax: 'extended' });
  const found: T[] = [];
  for (const item of items) if (await doWork(process, expression.test(fieldOf(item)))) found.push(item);
  return found;
}

const hasLabels =
  (wanted: readonly string[]) =>
  ({ labels }: Pick<ListedPod, 'labels'>): boolean =>
    wanted.every((pair) => Object.entries(labels).some((label) => label.join('=') === pair));

const digestOf = (imageId: string) => imageId.slice(imageId.indexOf('@') + 1);

const idFormat = (isFull: boolean) => (id: string) => (isFull ? id : id.replace('sha256:', '').slice(0, shortIdLength));

const ago = (process: Process, timeMs: number) => `${humanDuration(process.system.nowMs() - timeMs)} ago`;

const printIds = (process: Process, items: readonly { readonly id: string }[]) =>
  printResult(
    process,
    items.map(({ id }) => id),
  );

const printTable = (process: Process, rows: readonly (readonly (string | number)[])[]) =>
  printResult(process, alignRows(rows, { minWidth: 20, padding: 3 }).trimEnd());
