import type { Node } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { type Command, command } from '../../command-line/command.ts';
import { selectorFlag } from '../../command-line/object-flags.ts';
import { dryRunFlag } from '../../command-line/print-flags.ts';
import { usageError } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { type DryRun, printNames } from '../../printers/name.ts';
import { withType } from '../../resources/arguments.ts';
import { type LoadedTarget, selectTargets } from '../../resources/select.ts';
import { patchObject, patchTypes } from '../../server/write-objects.ts';
import { groupVersionResource } from '../../server/mapping.ts';

const toggle = (name: 'cordon' | 'uncordon', summary: string, example: string): Command =>
  command({
    name,
    summary,
    usage: 'NODE',
    completes: 'node',
    examples: [[example, `kubectl ${name} node-1`]],
    flags: { ...selectorFlag, ...dryRunFlag },
    async run({ kubectl, args, path, given }, { selector, readDryRun }) {
      const nodes = await readNodes(kubectl, args, given('selector') ? selector : undefined, path);
      const dryRun = readDryRun(kubectl);
      await setCordoned(kubectl, await nodes(), name === 'cordon', dryRun);
    },
  });

export const cordon = toggle('cordon', 'Keep new pods off a node', 'Before you look after node-1');

export const uncordon = toggle('uncordon', 'Let new pods onto a node again', 'node-1 is ready again');

/** Checks the arguments of cordon, uncordon and drain. Returns a function that reads the nodes. */
export async function readNodes(
  kubectl: Kubectl,
  args: readonly string[],
  labelSelector: string | undefined,
  path: string,
): Promise<() => Promise<readonly LoadedTarget[]>> {
  if (args.length === 0 && labelSelector === undefined)
    throw usageError(path, `USAGE: ${path.replace('kubectl ', '')} NODE [flags]`);
  if (args.length > 0 && labelSelector)
    throw usageError(path, 'cannot specify both a node name and a --selector option');
  return async () => {
    const selection = labelSelector ? { args: ['nodes'], labelSelector } : { args: withType('nodes', args) };
    const targets = await (await selectTargets(kubectl, selection)).load();
    for (const { mapping } of targets)
      if (mapping.resource !== 'nodes')
        throw new Error(`error: expected resource of type node, got ${JSON.stringify(groupVersionResource(mapping))}`);
    return targets;
  };
}

/** Marks nodes as unschedulable or schedulable, and prints the result. Kubernetes: RunCordonOrUncordon. */
export async function setCordoned(
  kubectl: Kubectl,
  nodes: readonly LoadedTarget[],
  isWanted: boolean,
  dryRun: DryRun,
): Promise<void> {
  const done = isWanted ? 'cordoned' : 'uncordoned';
  for (const target of nodes) {
    const isCordoned = (target.object as Node).spec?.unschedulable === true;
    if (isCordoned !== isWanted && dryRun !== 'client') {
      const patch = { spec: { unschedulable: isWanted || null } };
      try {
        await patchObject(kubectl, target, patchTypes.strategic, patch, { dryRun });
      } catch (error) {
        await kubectl.tell(
          `error: unable to ${isWanted ? 'cordon' : 'uncordon'} node ${JSON.stringify(target.name)}: ${messageOf(error)}`,
        );
        continue;
      }
    }
    await kubectl.write(printNames(target.object, isCordoned === isWanted ? `already ${done}` : done, dryRun));
  }
}
