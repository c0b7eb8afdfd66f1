import { alignRows } from '../../../formats/index.ts';
import type { Process, Program } from '../../../linux/kernel/index.ts';
import {
  type Command,
  defineCommand,
  defineSubcommand,
  flag,
  formatCalendar,
  printLines,
  printResult,
  UsageError,
} from '../../../linux/lib/index.ts';
import { journalLine, lastEntries } from './journalctl.ts';
import type { KubeletVerb, NodeAccess } from './node-access.ts';

const descriptions: ReadonlyMap<string, string> = new Map([
  ['containerd', 'container runtime (simulated)'],
  ['kubelet', 'Kubernetes node agent (simulated)'],
]);
/** From the Linux Standard Base, as in systemctl(1). */
const exitCodes = { inactive: 3, unknownUnit: 4, notInstalled: 5 };

/** Each verb accepts all flags, and replaces those that it reads. */
const otherFlags = {
  lineCount: flag.noEffect('-n --lines N', 'only status shows the log'),
  isQuiet: flag.noEffect('-q --quiet', 'it only silences is-active and is-enabled'),
  showsAll: flag.noEffect('-a --all', 'only list-units leaves units out'),
  startsNow: flag.noEffect('--now', 'it only changes enable'),
  pager: flag.noEffect('-l --full, --no-pager', 'there is no pager, and lines are never cut'),
};
const listFlags = { ...otherFlags, showsAll: flag.boolean('-a --all', 'List stopped services too') };
const unitVerb = { usage: 'UNIT...', helpFlags: '-h', flags: otherFlags };

/** Shows the node's services, and stops and starts its kubelet. */
export function systemctl(node: NodeAccess): Program {
  const commands = verbsOf(node);
  return defineCommand({
    summary: "Show the node's services, and stop and start its kubelet",
    usage: '[COMMAND [UNIT]...]',
    details: `Units: ${[...descriptions.keys()].join(', ')}\nSome commands do read -n, -q or --now. See systemctl COMMAND --help.`,
    helpFlags: '-h',
    commands,
    flags: listFlags,
    // In `-ln 5 status`, the 5 must not be taken for the verb.
    rewrite: (args) => args.flatMap((arg) => (/^-[qal]+n$/.test(arg) ? [arg.slice(0, -1), '-n'] : arg)),
    run: (process, { showsAll }, [verb]) =>
      verb === undefined
        ? printResult(process, unitTable(node, showsAll))
        : process.complain(
            `Unknown command verb '${verb}'. A simulated node has: ${Object.keys(commands).join(', ')}.`,
          ),
  });
}

function verbsOf(node: NodeAccess): Readonly<Record<string, Command>> {
  const change = (verb: KubeletVerb, summary: string): Command => ({
    ...unitVerb,
    summary,
    run: (process, _, names) => forEachUnit(process, verb, names, (unit) => control(node, process, unit, verb)),
  });
  return {
    status: defineSubcommand({
      ...unitVerb,
      summary: "Show a service's state and the end of its log",
      flags: { ...otherFlags, lineCount: flag.text('-n --lines N', 'How many lines of the log to show (default: 10)') },
      run: (process, { lineCount = '10' }, names) =>
        forEachUnit(process, 'status', names, (unit) => showStatus(node, process, unit, lineCount)),
    }),
    start: change('start', 'Start the kubelet'),
    stop: change('stop', 'Stop the kubelet'),
    restart: change('restart', 'Stop the kubelet, and start it again'),
    'is-active': stateQuery('active', 'Say if a service runs', (unit) => activeState(node, unit)),
    'is-enabled': stateQuery('enabled', 'Say if a service starts at boot', enabledState),
    enable: defineSubcommand({
      ...unitVerb,
      summary: 'Start a service at boot, as both do already',
      flags: { ...otherFlags, startsNow: flag.boolean('--now', 'Also start it now') },
      run: (process, { startsNow }, names) =>
        forEachUnit(process, 'enable', names, (unit) => control(node, process, unit, startsNow ? 'start' : 'enable')),
    }),
    'list-units': defineSubcommand({
      summary: 'List the running services. This is the default',
      helpFlags: '-h',
      flags: listFlags,
      run(process, { showsAll }, names) {
        if (names.length > 0) throw new UsageError('list-units takes no arguments here');
        return printResult(process, unitTable(node, showsAll));
      },
    }),
    'daemon-reload': {
      summary: 'Do nothing, as this node has no unit files',
      helpFlags: '-h',
      flags: otherFlags,
      run(_process, _flags, names) {
        if (names.length > 0) throw new UsageError('daemon-reload takes no arguments here');
        return 0;
      },
    },
  };
}

function stateQuery(wanted: 'active' | 'enabled', summary: string, stateOf: (unit: string) => string): Command {
  return defineSubcommand({
    ...unitVerb,
    summary,
    flags: { ...otherFlags, isQuiet: flag.boolean('-q --quiet', 'Answer only with the exit code') },
    async run(process, { isQuiet }, names) {
      if (names.length === 0) return askForUnit(process, `is-${wanted}`);
      const units = names.map(unitOf);
      const states = units.map(stateOf);
      if (!isQuiet) await printLines(process, states);
      if (states.includes(wanted)) return 0;
      return units.some((unit) => descriptions.has(unit)) ? exitCodes.inactive : exitCodes.unknownUnit;
    },
  });
}

/** Resolves with the exit code of the first unit that fails. */
async function forEachUnit(
  process: Process,
  verb: string,
  names: readonly string[],
  act: (unit: string) => Promise<number>,
): Promise<number> {
  if (names.length === 0) return askForUnit(process, verb);
  let exitCode = 0;
  for (const name of names) {
    const code = await act(unitOf(name));
    exitCode ||= code;
  }
  return exitCode;
}

const unitOf = (name: string): string => name.replace(/\.service$/, '');

const askForUnit = (process: Process, verb: string): Promise<number> =>
  process.complain(`Too few arguments. Try: systemctl ${verb} kubelet`);

const activeState = ({ processes }: NodeAccess, unit: string) =>
  descriptions.has(unit) && processes.daemons.has(unit) ? 'active' : 'inactive';

const enabledState = (unit: string) => (descriptions.has(unit) ? 'enabled' : 'not-found');

function unitTable(node: NodeAccess, showsAll: boolean): string {
  const rows = [...descriptions].flatMap(([unit, description]) => {
    const state = activeState(node, unit);
    const row = [`  ${unit}.service`, 'loaded', state, state === 'active' ? 'running' : 'dead', description];
    return showsAll || state === 'active' ? [row] : [];
  });
  return alignRows([['  UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'], ...rows], {
    minWidth: 0,
    padding: 1,
  }).trimEnd();
}

async function control(
  node: NodeAccess,
  process: Process,
  unit: string,
  verb: KubeletVerb | 'enable',
): Promise<number> {
  const fail = (reason: string, code = 1) => process.complain(`Failed to ${verb} ${unit}.service: ${reason}`, code);
  if (!descriptions.has(unit)) return fail(`Unit ${unit}.service not found.`, exitCodes.notInstalled);
  if (process.system.spec.user.uid !== 0) return fail('Access denied');
  if (verb === 'enable') return 0; // both units always are
  if (unit !== 'kubelet') return verb === 'start' ? 0 : fail('on a simulated node, only the kubelet can be stopped.');
  await process.block(node.kubelet.control(verb));
  return 0;
}

async function showStatus(node: NodeAccess, process: Process, unit: string, lineCount: string): Promise<number> {
  if (!descriptions.has(unit))
    return process.complain(`Unit ${unit}.service could not be found.`, exitCodes.unknownUnit);
  const daemon = node.processes.daemons.get(unit);
  const entries = node.journal.read().filter((entry) => entry.unit === unit);
  const log = lastEntries(entries, lineCount).map((entry) => journalLine(node, entry));
  const nowMs = process.system.nowMs();
  const sinceMs = daemon?.startedAtMs ?? entries.findLast(({ pid }) => pid === 1)?.timeMs ?? nowMs;
  const since = `since ${formatCalendar('%a %Y-%m-%d %T', sinceMs)} UTC; ${formatAge(nowMs - sinceMs)} ago`;
  const processLines = daemon && [
    `   Main PID: ${daemon.pid} (${unit})`,
    `     CGroup: /system.slice/${unit}.service`,
    `             └─${daemon.pid} ${daemon.args.join(' ')}`,
  ];
  await printLines(process, [
    `${daemon ? '●' : '○'} ${unit}.service - ${descriptions.get(unit)}`,
    '     Loaded: loaded (built into the lab; enabled)',
    `     Active: ${daemon ? 'active (running)' : 'inactive (dead)'} ${since}`,
    ...(processLines ?? []),
    ...(log.length > 0 ? ['', ...log] : []),
  ]);
  return daemon ? 0 : exitCodes.inactive;
}

function formatAge(ageMs: number): string {
  const seconds = Math.floor(ageMs / 1000);
  const minutes = Math.floor(seconds / 60);
  if (minutes >= 60) return `${Math.floor(minutes / 60)}h ${minutes % 60}min`;
  if (minutes >= 5) return `${minutes}min`;
  return minutes > 0 ? `${minutes}min ${seconds % 60}s` : `${seconds}s`;
}
