import { serverText } from '../../../base/index.ts';
import type { Process } from '../../../linux/kernel/index.ts';
import { type Command, defineSubcommand, flag, parseCount, printResult, UsageError } from '../../../linux/lib/index.ts';
import { findById, type ListedPod, listContainers, listPods, stoppedBuiltIns } from './cri-listing.ts';
import type { NodeAccess } from './node-access.ts';

const removalFlags = {
  isForced: flag.boolean('-f --force', 'Even if it runs'),
  takesAll: flag.boolean('-a --all', 'All of them'),
};

/** crictl stop, rm, stopp and rmp. The kubelet notices what they did, and starts again what should run. */
export function stopCommands(node: NodeAccess): Readonly<Record<string, Command>> {
  const { runtime } = node;
  return {
    stop: defineSubcommand({
      summary: 'Stop containers',
      usage: 'CONTAINER-ID...',
      helpFlags: '-h',
      flags: { timeout: flag.text('-t --timeout SECONDS', 'Send SIGTERM, and kill only after this time') },
      run(process, { timeout = '0' }, ids) {
        const graceMs = Math.max(0, parseCount(timeout)) * 1000;
        return forEachId(process, required(ids), async (given) => {
          const { id, pod } = findById(listContainers(node), given, 'container');
          await stopBuiltIn(node, pod);
          await runtime.stopContainer(id, graceMs);
          return given;
        });
      },
    }),
    rm: defineSubcommand({
      summary: 'Remove containers, with their logs',
      usage: 'CONTAINER-ID...',
      helpFlags: '-h',
      flags: removalFlags,
      run: (process, { isForced, takesAll }, ids) =>
        forEachId(process, takesAll ? listContainers(node).map(({ id }) => id) : required(ids), async (given) => {
          const { id, pod, state } = findById(listContainers(node), given, 'container');
          if (state === 'running' && !isForced)
            throw new UsageError(`container "${given}" is running, please stop it first`);
          await stopBuiltIn(node, pod);
          await runtime.stopContainer(id, 0);
          await runtime.removeContainer(id);
          stoppedBuiltIns(node).delete(pod.id);
          return given;
        }),
    }),
    stopp: defineSubcommand({
      summary: 'Stop pod sandboxes',
      usage: 'POD-ID...',
      helpFlags: '-h',
      run: (process, _, ids) =>
        forEachId(process, required(ids), async (given) => {
          const pod = findById(listPods(node), given, 'pod');
          await stopBuiltIn(node, pod);
          await runtime.stopPodSandbox(pod.id);
          return `Stopped sandbox ${given}`;
        }),
    }),
    rmp: defineSubcommand({
      summary: 'Remove pod sandboxes, with their containers',
      usage: 'POD-ID...',
      helpFlags: '-h',
      flags: removalFlags,
      run: (process, { isForced, takesAll }, ids) =>
        forEachId(process, takesAll ? listPods(node).map(({ id }) => id) : required(ids), async (given) => {
          const pod = findById(listPods(node), given, 'pod');
          if (pod.isReady && !isForced) throw new UsageError(`pod sandbox "${given}" is running, please stop it first`);
          await stopBuiltIn(node, pod);
          await runtime.removePodSandbox(pod.id);
          stoppedBuiltIns(node).delete(pod.id);
          return `Removed sandbox ${given}`;
        }),
    }),
  };
}

function required(ids: readonly string[]): readonly string[] {
  if (ids.length === 0) throw new UsageError('ID cannot be empty');
  return ids;
}

/** Prints the result for each ID. A failure does not stop the others. */
async function forEachId(
  process: Process,
  ids: readonly string[],
  act: (id: string) => Promise<string>,
): Promise<number> {
  let exitCode = 0;
  for (const id of ids) {
    try {
      await printResult(process, await process.block(act(id)));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      exitCode = await process.complain(`crictl: ${error.message}`);
    }
  }
  return exitCode;
}

/** The runtime does not know the IDs of built-in components, and ignores them. */
async function stopBuiltIn(node: NodeAccess, pod: ListedPod): Promise<void> {
  if (pod.component === undefined || !pod.isReady) return;
  if (pod.component.stop === undefined)
    throw new UsageError(
      serverText(
        "cannot stop {0}: it is a part of the lab's own process, and has no manifest here. A Fault can stop it: see kubectl explain fault.spec",
        pod.component.name,
      ),
    );
  await pod.component.stop();
  const ended = { state: 'exited', finishedAtMs: node.host.clock.nowMs(), pid: 0 } as const;
  const containers = pod.containers.map((container) => ({ ...container, ...ended }));
  stoppedBuiltIns(node).set(pod.id, { ...pod, isReady: false, containers });
}
