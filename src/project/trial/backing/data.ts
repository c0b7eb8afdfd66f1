import { type Message, message } from '../../../base/index.ts';
import type { AppliedObject } from '../../../formats/messages/index.ts';
import { type Pod, podCondition, resourceRefs } from '../../../kubernetes/api/index.ts';
import { joinProcess, type Kubectl, RemoteExitError } from '../../../tools/kubectl/index.ts';
import { isServing, setCordon } from '../disruptions/index.ts';
import type { Scenario, ScenarioOutcome, ScenarioRun } from '../scenarios/scenario.ts';
import type { BackingService } from './backing-services.ts';
import { findObstacle, notTried, restartAfterwards } from './outage.ts';

/** Runs a command in a container, and resolves with its exit code. */
export type Exec = (pod: Pod, container: string, command: readonly string[]) => Promise<number>;

const markerName = '.drydock-trial';

/** Puts a marker into a database's data folder, replaces its pod, and looks for the marker. */
export function dataScenario(service: BackingService, exec: Exec): Scenario {
  return { key: { kind: 'data', workload: service.workload }, run: (context) => run(context, service, exec) };
}

/** As `kubectl exec`. */
export const execWith =
  (kubectl: Kubectl): Exec =>
  ({ metadata: { namespace, name } }, container, command) => {
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/exec`;
    const ignored = { write: async () => undefined };
    return joinProcess(kubectl, path, { container, command }, { stderr: ignored }).then(
      () => 0,
      (error: unknown) => (error instanceof RemoteExitError ? error.exitCode : Promise.reject(error)),
    );
  };

async function run(context: ScenarioRun, service: BackingService, exec: Exec): Promise<ScenarioOutcome> {
  const { workload, database } = service;
  const { name } = workload;
  const obstacle = findObstacle(service);
  const [pod] = context.podsOf(workload);
  if (obstacle !== undefined || database === undefined || pod === undefined)
    return obstacle ?? notTried(message('{0} has no pod.', name));
  const { container, folder, role, savesNothing } = database;
  if (role === 'replica') return notTried(message('{0} is a replica, and gets its data from another server.', name));

  const marker = `${folder}/${markerName}`;
  context.act(message('Put a marker into {0}', folder));
  if ((await exec(pod, container, ['touch', marker])) !== 0)
    return notTried(message('The container {0} may not write a marker into {1}.', container, folder));

  const successor = await replace(context, workload, pod);
  context.act(message('Look for the marker'));
  if ((await exec(successor, container, ['sh', '-c', 'test -e "$0" && { rm -f "$0"; true; }', marker])) === 0)
    return { weaknesses: [], notes: savesNothing ? [describeUnsaved(name)] : [] };
  if (role === 'store') {
    restartAfterwards(context, service.callers);
    return { weaknesses: [{ type: 'data-lost', workload, container, folder }], notes: [] };
  }
  const note = message(
    '{0} lost its data with its pod. It has no setting for persistence, so it counts as a cache.',
    name,
  );
  return { weaknesses: [], notes: [note] };
}

const describeUnsaved = (name: string): Message =>
  message('{0} saves nothing into its volume, because its persistence is off. It counts as a cache.', name);

/** Resolves with the pod's successor, once that is ready. It gets another node if it can, since a hostPath stays behind. */
async function replace(context: ScenarioRun, workload: AppliedObject, pod: Pod): Promise<Pod> {
  const { client } = context;
  const { name } = pod.metadata;
  const { nodeName = '' } = pod.spec;
  const earlier = context.podsOf(workload).map(({ metadata }) => metadata.uid);
  const findSuccessor = (): Pod | undefined =>
    context
      .podsOf(workload)
      .find(
        ({ metadata }) =>
          !earlier.includes(metadata.uid) && (workload.kind !== 'StatefulSet' || metadata.name === name),
      );
  const awaited = message('{0} has not been replaced.', name);

  context.act(message('Replace {0}', name));
  await setCordon(client, nodeName, true);
  await client.resource(resourceRefs.Pod).delete(pod.metadata);
  const isDecided = (each: Pod | undefined): boolean =>
    each !== undefined && (each.spec.nodeName ?? podCondition(each, 'PodScheduled')) !== undefined;
  await context.waitUntil(() => isDecided(findSuccessor()), awaited);
  await setCordon(client, nodeName, false);

  let successor = pod;
  await context.waitUntil(() => {
    successor = findSuccessor() ?? pod;
    // While the old pod is routed, a caller that is restarted may fail to create its tables.
    return successor !== pod && isServing(successor) && !context.app.hasOldPods(workload);
  }, awaited);
  return successor;
}
