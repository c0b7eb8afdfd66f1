import { decodeText, messageOf, serverText } from '../../../base/index.ts';
import { alignRows } from '../../../formats/index.ts';
import { baseName, folderName, type Process, type Program, unlessFileError } from '../../../linux/kernel/index.ts';
import {
  type Command,
  defineCommand,
  defineSubcommand,
  doWork,
  flag,
  formatCalendar,
  printLines,
  printResult,
  UsageError,
} from '../../../linux/lib/index.ts';
import { matchesPattern } from '../../../linux/shell/index.ts';
import { journalLine, lastEntries } from './journalctl.ts';
import type { KubeletVerb, NodeAccess, ServiceUnit, UnitState } from './node-access.ts';
import { withUnitHint } from './unsimulated.ts';

interface UnitFilter {
  readonly types: readonly string[];
  readonly states: readonly string[];
}

/** From the Linux Standard Base, as in systemctl(1). */
const exitCodes = { inactive: 3, unknownUnit: 4, notInstalled: 5 };

const subStates = { active: 'running', activating: 'auto-restart', failed: 'failed', inactive: 'dead' };
const reloadWarning =
  "Warning: The unit file, source configuration file or drop-ins of kubelet.service changed on disk. Run 'systemctl daemon-reload' to reload units.";

/** Each verb accepts all flags, and replaces those that it reads. */
const otherFlags = {
  lineCount: flag.noEffect('-n --lines N', 'only status shows the log'),
  isQuiet: flag.noEffect('-q --quiet', 'it only silences is-active and is-enabled'),
  showsAll: flag.noEffect('-a --all', 'only list-units leaves units out'),
  startsNow: flag.noEffect('--now', 'it only changes enable and disable'),
  types: flag.noEffect('-t --type TYPE', 'it only filters lists'),
  states: flag.noEffect('--state STATE', 'it only filters lists'),
  pager: flag.noEffect('-l --full, --no-pager', 'there is no pager, and lines are never cut'),
};
const filterFlags = {
  ...otherFlags,
  types: flag.texts('-t --type TYPE', 'List only units of this type. All units here are of the type service'),
  states: flag.texts('--state STATE', 'List only units in this state'),
};
const listFlags = { ...filterFlags, showsAll: flag.boolean('-a --all', 'List stopped services too') };
const unitVerb = { usage: 'UNIT...', helpFlags: '-h', flags: otherFlags };

/** Shows, stops and starts the node's services. */
export function systemctl(node: NodeAccess): Program {
  const commands = verbsOf(node);
  return defineCommand({
    summary: "Show, stop and start the node's services",
    usage: '[COMMAND [UNIT]...]',
    details:
      'Units: containerd, kubelet, and nfs-server once it is installed\nSome commands do read -n, -q or --now. See systemctl COMMAND --help.',
    helpFlags: '-h',
    commands,
    flags: listFlags,
    // In `-ln 5 status`, the 5 must not be taken for the verb.
    rewrite: (args) => args.flatMap((arg) => (/^-[qal]+n$/.test(arg) ? [arg.slice(0, -1), '-n'] : arg)),
    run: (process, { showsAll, types, states }, [verb]) =>
      verb === undefined
        ? listUnits(node, process, { showsAll, types, states }, [])
        : process.complain(
            serverText(
              "Unknown command verb '{0}'. A simulated node has: {1}.",
              verb,
              Object.keys(commands).join(', '),
            ),
          ),
  });
}

/** The older way to say systemctl VERB UNIT. */
export const service = (node: NodeAccess): Program =>
  defineCommand({
    summary: 'Show, stop or start a service',
    usage: 'UNIT status|start|stop|restart',
    helpFlags: '-h',
    flags: {},
    run(process, _, [name = '', verb]) {
      if (verb === 'status') return showStatus(node, process, unitOf(name), '10');
      if (verb === 'start' || verb === 'stop' || verb === 'restart') return control(node, process, unitOf(name), verb);
      throw new UsageError('give a service and a command, as in: service kubelet status');
    },
  });

function verbsOf(node: NodeAccess): Readonly<Record<string, Command>> {
  const change = (verb: KubeletVerb, summary: string): Command => ({
    ...unitVerb,
    summary,
    run: (process, _, names) => forEachUnit(process, verb, names, (unit) => control(node, process, unit, verb)),
  });
  const atBoot = (verb: 'enable' | 'disable', now: KubeletVerb, summary: string): Command =>
    defineSubcommand({
      ...unitVerb,
      summary,
      flags: { ...otherFlags, startsNow: flag.boolean('--now', `Also ${now} it now`) },
      run: (process, { startsNow }, names) =>
        forEachUnit(
          process,
          verb,
          names,
          async (unit) =>
            (await control(node, process, unit, verb)) || (startsNow ? control(node, process, unit, now) : 0),
        ),
    });
  return {
    status: defineSubcommand({
      ...unitVerb,
      summary: "Show a service's state and the end of its log",
      flags: { ...otherFlags, lineCount: flag.text('-n --lines N', 'How many lines of the log to show (default: 10)') },
      run: (process, { lineCount = '10' }, names) =>
        forEachUnit(process, 'status', names, (unit) => showStatus(node, process, unit, lineCount)),
    }),
    start: change('start', 'Start a service'),
    stop: change('stop', 'Stop a service'),
    restart: change('restart', 'Stop a service, and start it again'),
    'is-active': stateQuery(node, 'active', 'Say if a service runs', (unit) => activeState(node, unit)),
    'is-enabled': stateQuery(node, 'enabled', 'Say if a service starts at boot', (unit) => enabledState(node, unit)),
    enable: atBoot('enable', 'start', 'Start a service at boot'),
    disable: atBoot('disable', 'stop', "Don't start a service at boot"),
    cat: {
      ...unitVerb,
      summary: "Show a service's unit file and drop-ins",
      run: (process, _, names) => forEachUnit(process, 'cat', names, (unit) => showFiles(node, process, unit)),
    },
    'list-units': defineSubcommand({
      summary: 'List the running services. This is the default',
      usage: '[PATTERN]...',
      helpFlags: '-h',
      flags: listFlags,
      run: (process, flags, patterns) => listUnits(node, process, flags, patterns),
    }),
    'list-unit-files': defineSubcommand({
      summary: 'List the installed services, and if they start at boot',
      usage: '[PATTERN]...',
      helpFlags: '-h',
      flags: filterFlags,
      run: (process, flags, patterns) => listUnitFiles(node, process, flags, patterns),
    }),
    'daemon-reload': {
      summary: 'Read the unit files again',
      helpFlags: '-h',
      flags: otherFlags,
      run(process, _flags, names) {
        if (names.length > 0) throw new UsageError('daemon-reload takes no arguments here');
        if (process.system.spec.user.uid !== 0) return process.complain('Failed to reload daemon: Access denied');
        for (const unit of node.units().values()) unit.reload?.();
        return 0;
      },
    },
  };
}

function stateQuery(
  node: NodeAccess,
  wanted: 'active' | 'enabled',
  summary: string,
  stateOf: (unit: string) => string,
): Command {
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
      if (states.includes('disabled')) return 1;
      return units.some((unit) => node.units().has(unit)) ? exitCodes.inactive : exitCodes.unknownUnit;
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

const unitOf = (name: string): string => name.replace(/\.service$/, '').replace(/^nfs-kernel-server$/, 'nfs-server');

const askForUnit = (process: Process, verb: string): Promise<number> =>
  process.complain(`Too few arguments. Try: systemctl ${verb} kubelet`);

const unitState = (node: NodeAccess, unit: string): UnitState | undefined => node.units().get(unit)?.state();

function activeState(node: NodeAccess, unit: string): keyof typeof subStates {
  if (node.units().has(unit) && node.processes.daemons.has(unit)) return 'active';
  const failure = unitState(node, unit)?.failure;
  if (failure === undefined) return 'inactive';
  return failure.restarts ? 'activating' : 'failed';
}

function enabledState(node: NodeAccess, unit: string): string {
  const state = unitState(node, unit);
  if (!node.units().has(unit) || state?.load === 'not-found') return 'not-found';
  return state?.isEnabled === false ? 'disabled' : 'enabled';
}

async function listUnits(
  node: NodeAccess,
  process: Process,
  { showsAll, types, states }: UnitFilter & { readonly showsAll: boolean },
  patterns: readonly string[],
): Promise<number> {
  const rows = (await unitsMatching(node, process, types, patterns)).flatMap(([unit, description]) => {
    const state = activeState(node, unit);
    const cells = ['loaded', state, subStates[state]];
    const isShown = states.length > 0 ? selects(states, cells) : showsAll || state !== 'inactive';
    return isShown ? [[`  ${unit}.service`, ...cells, description]] : [];
  });
  return printResult(process, table([['  UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'], ...rows]));
}

async function listUnitFiles(
  node: NodeAccess,
  process: Process,
  { types, states }: UnitFilter,
  patterns: readonly string[],
): Promise<number> {
  const rows = (await unitsMatching(node, process, types, patterns)).flatMap(([unit]) => {
    const state = enabledState(node, unit);
    return state !== 'not-found' && selects(states, [state]) ? [[`${unit}.service`, state, 'enabled']] : [];
  });
  await printLines(process, [
    table([['UNIT FILE', 'STATE', 'PRESET'], ...rows]),
    '',
    `${rows.length} unit files listed.`,
  ]);
  return rows.length > 0 ? 0 : 1;
}

/** The names and descriptions of the units that have one of the types, and match one of the patterns. */
async function unitsMatching(
  node: NodeAccess,
  process: Process,
  types: readonly string[],
  patterns: readonly string[],
): Promise<readonly [string, string][]> {
  if (!selects(types, ['service'])) return [];
  const matched = new Set<string>();
  for (const pattern of patterns)
    for (const unit of node.units().keys())
      if (await doWork(process, matchesPattern(pattern, `${unit}.service`))) matched.add(unit);
  return [...node.units()]
    .filter(([unit]) => patterns.length === 0 || matched.has(unit))
    .map(([unit, { description }]) => [unit, description]);
}

/** Each use of a flag gives a list with commas. A flag that is not used selects everything. */
const selects = (lists: readonly string[], values: readonly string[]): boolean =>
  lists.length === 0 || lists.some((list) => list.split(',').some((value) => values.includes(value)));

const table = (rows: readonly string[][]): string => alignRows(rows, { minWidth: 0, padding: 1 }).trimEnd();

async function control(
  node: NodeAccess,
  process: Process,
  unit: string,
  verb: KubeletVerb | 'enable' | 'disable',
): Promise<number> {
  const fail = (reason: string, code = 1) => process.complain(`Failed to ${verb} ${unit}.service: ${reason}`, code);
  const service = node.units().get(unit);
  if (service === undefined) return fail(withUnitHint(`Unit ${unit}.service not found.`, unit), exitCodes.notInstalled);
  if (process.system.spec.user.uid !== 0) return fail('Access denied');
  if (verb === 'enable' || verb === 'disable') return setEnabled(service, process, verb === 'enable');
  if (service.state().needsReload) await process.complain(reloadWarning);
  const reason = await process.block(service.control(verb).then(() => undefined, messageOf));
  return reason === undefined ? 0 : fail(reason);
}

async function setEnabled(service: ServiceUnit, process: Process, isWanted: boolean): Promise<number> {
  service.reload?.();
  const { files } = process.system;
  const link = service.enabledLink;
  const { load, paths, isEnabled } = service.state();
  const [unitFile = `/usr/lib/systemd/system/${baseName(link)}`] = paths;
  if (isEnabled === isWanted) return 0;
  if (!isWanted) {
    files.remove(link);
    return process.complain(`Removed "${link}".`, 0);
  }
  if (load === 'not-found') return process.complain('Failed to enable unit: Unit file kubelet.service does not exist.');
  files.makeFolders(folderName(link));
  files.makeLink(unitFile, link);
  return process.complain(`Created symlink ${link} → ${unitFile}.`, 0);
}

async function showFiles(node: NodeAccess, process: Process, unit: string): Promise<number> {
  const { paths = [], needsReload } = unitState(node, unit) ?? {};
  if (paths.length === 0) return process.complain(`No files found for ${unit}.service.`);
  if (needsReload) await process.complain(`# ${reloadWarning}`);
  for (const [index, path] of paths.entries()) {
    await printLines(process, [...(index > 0 ? [''] : []), `# ${path}`]);
    await process.print(decodeText(unlessFileError(() => process.system.files.readFile(path)) ?? new Uint8Array()));
  }
  return 0;
}

async function showStatus(node: NodeAccess, process: Process, unit: string, lineCount: string): Promise<number> {
  const service = node.units().get(unit);
  if (service === undefined)
    return process.complain(withUnitHint(`Unit ${unit}.service could not be found.`, unit), exitCodes.unknownUnit);
  const daemon = node.processes.daemons.get(unit);
  const entries = node.journal.read().filter((entry) => entry.unit === unit);
  const log = lastEntries(entries, lineCount).map((entry) => journalLine(node, entry));
  const nowMs = process.system.nowMs();
  const sinceMs = daemon?.startedAtMs ?? entries.findLast(({ pid }) => pid === 1)?.timeMs ?? nowMs;
  const since = `since ${formatCalendar('%a %Y-%m-%d %T', sinceMs)} UTC; ${formatAge(nowMs - sinceMs)} ago`;
  const state = activeState(node, unit);
  const files = service.state();
  const { failure } = files;
  const hasExited = failure !== undefined && failure.status !== 'resources';
  const result = failure === undefined ? '' : ` (Result: ${hasExited ? 'exit-code' : 'resources'})`;
  if (files.needsReload) await process.complain(reloadWarning);
  const processLines = daemon && [
    `   Main PID: ${daemon.pid} (${unit})`,
    `     CGroup: /system.slice/${unit}.service`,
    `             └─${daemon.pid} ${daemon.args.join(' ')}`,
  ];
  await printLines(process, [
    `${{ active: '●', activating: '●', failed: '×', inactive: '○' }[state]} ${unit}.service - ${service.description}`,
    ...loadedLines(files),
    `     Active: ${state}${state === 'failed' ? '' : ` (${subStates[state]})`}${result} ${since}`,
    ...(hasExited ? [`    Process: ExecStart=${failure.command} (code=exited, status=${failure.status})`] : []),
    ...(processLines ?? []),
    ...(log.length > 0 ? ['', ...log] : []),
  ]);
  return daemon ? 0 : exitCodes.inactive;
}

function loadedLines(state: UnitState): readonly string[] {
  const [path = 'built into the lab', ...dropIns] = state.paths;
  const details = {
    loaded: `${path}; ${state.isEnabled ? 'enabled' : 'disabled'}; preset: enabled`,
    'not-found': 'Reason: Unit kubelet.service not found.',
    'bad-setting': 'Reason: Unit kubelet.service has a bad unit file setting.',
  };
  return [
    `     Loaded: ${state.load} (${details[state.load]})`,
    ...dropIns.flatMap((file, index) => [
      `${index === 0 ? '    Drop-In: ' : ' '.repeat(13)}${folderName(file)}`,
      `             └─${baseName(file)}`,
    ]),
  ];
}

function formatAge(ageMs: number): string {
  const seconds = Math.floor(ageMs / 1000);
  const minutes = Math.floor(seconds / 60);
  if (minutes >= 60) return `${Math.floor(minutes / 60)}h ${minutes % 60}min`;
  if (minutes >= 5) return `${minutes}min`;
  return minutes > 0 ? `${minutes}min ${seconds % 60}s` : `${seconds}s`;
}
