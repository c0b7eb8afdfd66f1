import { messageOf, serverText } from '../../../../base/index.ts';
import { FlagError, parseIpv4 } from '../../../../formats/index.ts';
import { ProcessKilled, type Program } from '../../../../linux/kernel/index.ts';
import type { ComponentName } from '../../control-planes/index.ts';
import { version } from '../../version.ts';
import type { ClusterAccess, ConfiguredNode } from '../types.ts';
import { type FlagTable, invalidValue, itemsOf, parseFlags } from './flags.ts';
import { FatalError, log, type Run } from './run.ts';
import { changedFlags, relayLog } from './running.ts';

/** What sets one program of the control plane apart from the others. */
export interface Component {
  readonly name: ComponentName;
  readonly flags: FlagTable;
  /** The flags that act in the lab. The others are only checked. */
  readonly effectiveFlags: readonly string[];
  /** Reads the flags and files. Resolves with the function that then holds the component. Both throw to exit. */
  configure(run: Run): Promise<() => Promise<void>>;
}

/** Makes a component's program for one node. Kubernetes: component-base/cli, Run. */
export function componentProgram(cluster: ClusterAccess, node: ConfiguredNode, component: Component): Program {
  const { name, effectiveFlags } = component;
  return async (process) => {
    process.handle('TERM', () => process.finish(0));
    try {
      const { flags, operands } = parseFlags(process.args.slice(1), component.flags);
      const quoted = operands.map((operand) => JSON.stringify(operand)).join(' ');
      if (operands.some(Boolean))
        return process.complain(`Error: "${name}" does not take any arguments, got [${quoted}]`);
      if (flags.get('version') === 'true') await process.print(`Kubernetes ${version.gitVersion}\n`);
      else if (flags.get('help') === 'true')
        await process.print(
          serverText(
            "The lab's {0} accepts the real flags, and acts on these:\n  --{1}\n",
            name,
            effectiveFlags.join('\n  --'),
          ),
        );
      else await serve({ cluster, node, process, flags, name }, component);
      return 0;
    } catch (error) {
      if (error instanceof ProcessKilled) throw error;
      if (error instanceof FlagError) return process.complain(`Error: ${error.message}`);
      const isFatal = error instanceof FatalError;
      const text = isFatal ? error.message : `"command failed" err=${JSON.stringify(messageOf(error))}`;
      await log({ process, name }, isFatal ? 'F' : 'E', text);
      return isFatal ? 255 : 1;
    }
  };
}

async function serve(run: Run, { configure, effectiveFlags }: Component): Promise<void> {
  const { cluster, node, process, flags, name } = run;
  if (!node.isControlPlane || !node.isStaticPod(process))
    throw new Error(serverText("the lab's {0} runs only as a static pod of the control-plane node", name));
  checkSharedFlags(run);
  const work = await configure(run);
  await log(run, 'I', `Version: ${version.gitVersion} (built into Drydock, whatever the image's tag)`);
  for (const flag of changedFlags(cluster, name, flags))
    if (!effectiveFlags.includes(flag))
      await log(run, 'W', serverText('{0} has no effect in the lab', `${flags.has(flag) ? '' : 'removing '}--${flag}`));
  relayLog(cluster, name, process);
  await work();
  await process.block(process.exited);
}

function checkSharedFlags({ flags, name }: Run): void {
  for (const flag of ['bind-address', 'advertise-address']) {
    const ip = flags.get(flag);
    if (ip && parseIpv4(ip) === undefined && !URL.canParse(`http://[${ip}]`))
      throw invalidValue(flag, ip, `failed to parse IP: ${JSON.stringify(ip)}`);
  }
  const bare = itemsOf(flags.get('feature-gates')).find((gate) => gate !== '' && !gate.includes('='));
  if (bare !== undefined) throw new Error(`missing bool value for ${bare}`);
  const port = Number(flags.get('secure-port') ?? 1);
  const [first, zero] =
    name === 'kube-apiserver' ? [1, 'It cannot be turned off with 0'] : [0, '0 for turning off secure port'];
  if (port < first || port > 65_535)
    throw new Error(`--secure-port ${port} must be between ${first} and 65535, inclusive. ${zero}`);
}
