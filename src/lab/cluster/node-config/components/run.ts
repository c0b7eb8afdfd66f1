import { decodeText, type Disposable, messageOf, serverText } from '../../../../base/index.ts';
import { type Process, ProcessKilled } from '../../../../linux/kernel/index.ts';
import { klogTime } from '../../component-log.ts';
import type { ComponentName, HeldSettings } from '../../control-planes/index.ts';
import { withPathError } from '../path-error.ts';
import type { ClusterAccess, ConfiguredNode } from '../types.ts';

/** A larger file would hold up the lab while it is parsed. */
const fileBytesMax = 256 * 1024;

/** One run of a component's program. */
export interface Run {
  readonly cluster: ClusterAccess;
  readonly node: ConfiguredNode;
  readonly process: Process;
  readonly flags: ReadonlyMap<string, string>;
  readonly name: ComponentName;
}

/** Ends a program as klog.Fatal does, with exit code 255. */
export class FatalError extends Error {}

/** Writes a line in klog's format. */
export function log(
  { process, name }: Pick<Run, 'process' | 'name'>,
  severity: 'I' | 'W' | 'E' | 'F',
  text: string,
): Promise<void> {
  return process.write(2, `${severity}${klogTime(process.system.nowMs())}       1 ${name}] ${text}\n`);
}

/** Reads a file of the container. Throws in the words of Go's os.ReadFile. */
export function readText({ process }: Run, path: string): string {
  const bytes = withPathError('read', path, () => process.system.files.readFile(process.path(path)));
  if (bytes.length > fileBytesMax)
    throw new Error(serverText('read {0}: the lab reads at most {1} KiB', path, fileBytesMax / 1024));
  return decodeText(bytes);
}

/** Puts text around the message of an error. */
export function wrapped<T>(before: string, work: () => T, after = ''): T {
  try {
    return work();
  } catch (error) {
    throw new Error(`${before}${messageOf(error)}${after}`);
  }
}

/** Holds the component on until the result is disposed or the process ends. Throws if it runs already. */
export function hold<Name extends ComponentName>(
  run: Run,
  name: Name,
  port: number,
  settings: HeldSettings[Name],
): Disposable {
  const { cluster, process, flags } = run;
  if (process.exitCode !== undefined) throw new ProcessKilled();
  const held = cluster.planes.holds.hold(name, settings);
  if (held === undefined) {
    if (Number(flags.get('secure-port') ?? port) !== port)
      throw new Error(serverText('the lab runs only one {0}', name));
    const address = `${flags.get('bind-address') ?? '0.0.0.0'}:${port}`;
    throw new Error(
      `failed to create listener: failed to listen on ${address}: listen tcp ${address}: bind: address already in use`,
    );
  }
  process.onExit(() => held.dispose());
  return held;
}
