/** The lab's checks of a chart, for the user's own helm. */
import {
  findCommand,
  type Flags,
  type Machine,
  type ParsedArguments,
  parseFlags,
  type ProgramCall,
} from '../../shared/index.ts';
import { sortManifests } from '../chart/manifests.ts';
import type { Cluster } from '../release/release.ts';
import { historyOf } from '../release/secret-storage.ts';
import { mannerOf } from './change-flags.ts';
import { checkForLab, type RenderedObjects } from './check-for-lab.ts';
import type { GlobalValues } from './command.ts';
import { root } from './command-list.ts';
import { createConnection } from './connect.ts';
import { renderFlags } from './render-chart.ts';

/** With these, the chart goes nowhere or to another cluster, or has values that `helm template` does not know. */
const skippingFlag = /^(?:help|dry-run|kube.*|.*reuse-values)$/;
/** A pipe can be read only once. */
const readsPipe = /[=,](?:-|\/dev\/[^,]*)(?:,|$)/;

/**
 * Before an install or an upgrade, lets that helm render the chart, and checks the result. If that fails,
 * the real command goes on, and says what is wrong.
 */
export async function checkBeforeInstalledHelm(machine: Machine, call: ProgramCall): Promise<void> {
  const { name, flags, args } = findCommand(root, call.args);
  const parsed = name === 'install' || name === 'upgrade' ? readArguments(flags, args) : undefined;
  if (parsed === undefined) return;
  const connection = createConnection(machine, parsed.values as GlobalValues, `helm ${name}`);
  try {
    const cluster = await connection.cluster().catch(() => undefined);
    const rendered = cluster?.config.isLab && (await render(cluster, call, parsed).catch(() => undefined));
    if (cluster && rendered) await checkForLab(cluster, rendered, mannerOf(parsed.values));
  } finally {
    connection.dispose();
  }
}

/** Undefined if the check does not apply, or if only the real helm knows a flag. */
function readArguments(flags: Flags, args: readonly string[]): ParsedArguments | undefined {
  try {
    const parsed = parseFlags(flags, args);
    const skips = [...parsed.given].some((flag) => skippingFlag.test(flag));
    return skips || parsed.written.some((word) => readsPipe.test(word)) ? undefined : parsed;
  } catch {
    return undefined;
  }
}

async function render(
  cluster: Cluster,
  call: ProgramCall,
  { given, written, positional }: ParsedArguments,
): Promise<RenderedObjects | undefined> {
  // An upgrade without values keeps those of the release.
  const hasValues = [...given].some((flag) => /^(?:values|set.*|reset-values)$/.test(flag));
  if (!hasValues && (await historyOf(cluster, positional[0] ?? '')).some(({ config }) => config)) return undefined;
  const flags = written.filter((word) =>
    /^--([^=]*)/.exec(word)?.some((flag) => flag in renderFlags || flag === 'namespace'),
  );
  const args = ['template', ...flags, '--', ...positional];
  const { exitCode, output } = await cluster.machine.run({ ...call, args, input: '', capture: true });
  if (exitCode !== 0) return undefined;
  const files = output.split(/^---\n(?=# Source: )/m).flatMap((text) => {
    const name = /^# Source: (.*)/.exec(text)?.[1];
    return name === undefined ? [] : { name, file: name, text, placeOf: (line: number) => ({ file: name, line }) };
  });
  return sortManifests(files, () => undefined);
}
