import { parseLabelSelector, type Pod } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { command } from '../../command-line/command.ts';
import { boolean, duration, integer, text } from '../../../shared/index.ts';
import { selectorFlag } from '../../command-line/object-flags.ts';
import { dryRunFlag } from '../../command-line/print-flags.ts';
import { Errors, fail } from '../../errors.ts';
import { printNames } from '../../printers/name.ts';
import { choosePods } from './choose-pods.ts';
import { readNodes, setCordoned } from './cordon.ts';
import { removePods } from './remove-pods.ts';

export const drain = command({
  name: 'drain',
  summary: 'Move all pods off a node',
  usage: 'NODE',
  description:
    'Keep new pods off a node and evict the pods that run there. Their controllers start new ones on other nodes. Evictions respect PodDisruptionBudgets.',
  completes: 'node',
  examples: [
    ['Empty node-1 before you shut it down', 'kubectl drain node-1 --ignore-daemonsets'],
    [
      'Also pods that nobody starts again, and those with data in an emptyDir',
      'kubectl drain node-1 --ignore-daemonsets --force --delete-emptydir-data',
    ],
  ],
  flags: {
    ...selectorFlag,
    ...dryRunFlag,
    'chunk-size': integer('Read long lists in parts of this size; 0 reads them as a whole', { default: 500 }),
    'delete-emptydir-data': boolean('Continue even if data in emptyDir volumes is lost'),
    'disable-eviction': boolean('Delete pods even if PodDisruptionBudgets forbid it'),
    force: boolean('Continue even if some pods have no controller that replaces them'),
    'grace-period': integer('How many seconds containers have to stop; below 0: the pod’s own value', { default: -1 }),
    'ignore-daemonsets': boolean('Leave pods of DaemonSets where they are'),
    'pod-selector': text('Only pods with these labels'),
    'skip-wait-for-delete-timeout': integer('Don’t wait for pods whose deletion began more than this many seconds ago'),
    timeout: duration('How long to wait; 0 has no limit'),
  },
  async run(
    { kubectl, args, path, given },
    {
      selector,
      'pod-selector': podSelector,
      force,
      'ignore-daemonsets': ignoreDaemonsets,
      'delete-emptydir-data': deleteEmptydirData,
      'skip-wait-for-delete-timeout': skipWaitForDeleteTimeout,
      'chunk-size': chunkSize,
      'grace-period': gracePeriod,
      'disable-eviction': disableEviction,
      timeout,
      readDryRun,
    },
  ) {
    const read = await readNodes(kubectl, args, given('selector') ? selector : undefined, path);
    const dryRun = readDryRun(kubectl);
    try {
      parseLabelSelector(podSelector);
    } catch {
      fail('--pod-selector=<pod_selector> must be a valid label selector');
    }
    const nodes = await read();
    await setCordoned(kubectl, nodes, true, dryRun);

    const choice = {
      force,
      ignoreDaemonSets: ignoreDaemonsets,
      deleteEmptyDirData: deleteEmptydirData,
      podSelector,
      skipSeconds: skipWaitForDeleteTimeout,
      chunkSize,
    };
    const drainNode = async (name: string): Promise<void> => {
      const { pods, warning } = await choosePods(kubectl, name, choice);
      if (warning !== '') await kubectl.warn(warning);
      if (dryRun === 'client') {
        for (const { metadata } of pods)
          await kubectl.print(`evicting pod ${metadata.namespace}/${metadata.name} (dry run)`);
        return;
      }
      try {
        await removePods(kubectl, pods, {
          gracePeriodSeconds: gracePeriod,
          isServerDryRun: dryRun === 'server',
          evicts: !disableEviction,
          timeoutMs: timeout,
          skipSeconds: skipWaitForDeleteTimeout,
        });
      } catch (error) {
        const left = await choosePods(kubectl, name, choice).catch(() => ({ pods: [] as readonly Pod[] }));
        if (left.pods.length > 0)
          await kubectl.tell(
            `There are pending pods in node ${JSON.stringify(name)} when an error occurred: ${messageOf(error)}`,
          );
        for (const { metadata } of left.pods) await kubectl.tell(`pod/${metadata.name}`);
        throw error;
      }
    };
    const errors: unknown[] = [];
    const remaining: string[] = [];
    for (const { name, object } of nodes) {
      try {
        await drainNode(name);
        await kubectl.write(printNames(object, 'drained', dryRun));
      } catch (error) {
        await kubectl.tell(
          `error: unable to drain node ${JSON.stringify(name)} due to error: ${messageOf(error)}, continuing command...`,
        );
        errors.push(...(error instanceof Errors ? error.errors : [error]));
        remaining.push(` ${name}`);
      }
    }
    if (errors.length === 0) return;
    await kubectl.tell(['There are pending nodes to be drained:', ...remaining].join('\n'));
    throw new Errors(errors);
  },
});
