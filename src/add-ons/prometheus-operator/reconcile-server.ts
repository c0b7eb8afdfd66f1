import { encodeBase64, encodeText, type JsonObject, messageOf } from '../../base/index.ts';
import {
  configMaps,
  formatTime,
  hasReason,
  secrets,
  services,
  type StatefulSet,
  statefulSets,
} from '../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../kubernetes/client/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { doWork } from '../../linux/lib/index.ts';
import type { ClusterCache } from './cluster-cache.ts';
import { type ConfigGenerator, configurationFields } from './configuration.ts';
import { findOtherFields } from './fields.ts';
import { createOrUpdate, type ManagedMetadata } from './managed-objects.ts';
import type { Reporter } from './reporter.ts';
import { alertmanagers, prometheuses, type Server } from './resources.ts';
import { flagFields, layoutOf, makeStatefulSetSpec, workloadFields } from './stateful-set.ts';

/** What reconciling a server needs. */
export interface ServerDependencies {
  readonly process: Process;
  readonly client: Client;
  readonly cache: ClusterCache;
  readonly generator: ConfigGenerator;
  readonly reporter: Reporter;
  /** The image and the resources of the sidecar. */
  readonly reloader: JsonObject;
  /** The kinds whose status the operator's role lets it write. */
  readonly kindsWithStatus: ReadonlySet<string>;
}

/** Writes the objects and the status of a Prometheus or an Alertmanager. Resolves with false if it needs a retry. */
export async function reconcileServer(dependencies: ServerDependencies, server: Server): Promise<boolean> {
  const { client, process, reporter } = dependencies;
  if (server.metadata.deletionTimestamp) return true;
  let problem: string | undefined;
  try {
    if (!server.spec.paused) await writeObjects(dependencies, server);
  } catch (error) {
    // Another replica, or the StatefulSet's controller, was faster.
    if (hasReason(error, 'Conflict', 'AlreadyExists')) return false;
    problem = messageOf(error);
    reporter.report(server, 'Warning', 'ReconciliationFailed', `cannot be reconciled: ${problem}`);
  }

  const { app, name } = layoutOf(server);
  const set = await unlessGone(client.resource(statefulSets).get({ ...server.metadata, name }));
  const status = makeStatus(server, set, problem, formatTime(process.system.nowMs()));
  const ref = app === 'prometheus' ? prometheuses : alertmanagers;
  if (dependencies.kindsWithStatus.has(ref.kind))
    await unlessGone(client.resource(ref).patch(server.metadata, { status }, { subresource: 'status' }));
  return problem === undefined;
}

async function writeObjects(dependencies: ServerDependencies, server: Server): Promise<void> {
  const { process, client, generator, reporter } = dependencies;
  const { app, name, rulesName } = layoutOf(server);
  const known = [...workloadFields, ...(server.spec['shards'] === 1 ? ['shards'] : [])];
  if (app === 'prometheus') {
    known.push(...flagFields, ...configurationFields);
    const files = Object.entries(await doWork(process, generator.configFiles(server)));
    const data = Object.fromEntries(files.map(([key, content]) => [key, encodeBase64(encodeText(content))]));
    const rules = await doWork(process, generator.ruleFiles(server));
    await createOrUpdate(client, secrets, ownedBy(server, name), () => ({ data }));
    await createOrUpdate(client, configMaps, ownedBy(server, rulesName), () => ({ data: rules }));
  }
  reporter.noteWithoutEffect(server, findOtherFields('spec', server.spec, known));
  if (server.spec.serviceName === undefined) await writeService(client, server);
  await writeStatefulSet(dependencies, server);
}

/** The garbage collector deletes such an object after the server. */
function ownedBy({ apiVersion = '', kind = '', metadata }: Server, name: string, controller = true): ManagedMetadata {
  const owner = { apiVersion, kind, name: metadata.name, uid: metadata.uid, ...(controller && { controller }) };
  return { name, namespace: metadata.namespace ?? '', ownerReferences: [owner] };
}

async function writeService(client: Client, server: Server): Promise<void> {
  const { app, serviceName, port, portName } = layoutOf(server);
  const metadata = { ...ownedBy(server, serviceName, false), labels: { [`operated-${app}`]: 'true' } };
  const spec = { clusterIP: 'None', selector: { 'app.kubernetes.io/name': app }, ports: [{ name: portName, port }] };
  await createOrUpdate(client, services, metadata, (current) => ({ spec: current?.spec ?? spec }));
}

async function writeStatefulSet({ client, reloader, reporter }: ServerDependencies, server: Server): Promise<void> {
  const { name, selector } = layoutOf(server);
  const metadata = {
    ...ownedBy(server, name),
    labels: { ...server.metadata.labels, ...selector },
  };
  try {
    await createOrUpdate(client, statefulSets, metadata, (current) => ({
      spec: makeStatefulSetSpec(server, reloader, current),
    }));
  } catch (error) {
    if (!hasReason(error, 'Invalid') || !/updates to statefulset spec|is immutable/.test(messageOf(error))) throw error;
    reporter.report(server, 'Normal', 'Recreating', 'gets a new StatefulSet, because an immutable field has changed');
    await unlessGone(client.resource(statefulSets).delete(metadata));
  }
}

function makeStatus(server: Server, set: StatefulSet | undefined, problem: string | undefined, now: string): object {
  const { replicas = 0, updatedReplicas = 0, readyReplicas: availableReplicas = 0 } = set?.status ?? {};
  const wanted = server.spec.replicas ?? 1;
  const condition = (type: string, status: string, reason = '', message = ''): object => {
    const same = server.status?.conditions?.find((each) => each.type === type && each.status === status);
    const lastTransitionTime = same?.lastTransitionTime ?? now;
    return { type, status, reason, message, lastTransitionTime, observedGeneration: server.metadata.generation };
  };
  const [shortage, reason] = availableReplicas > 0 ? ['Degraded', 'SomePodsNotReady'] : ['False', 'NoPodReady'];
  return {
    paused: server.spec.paused === true,
    replicas,
    updatedReplicas,
    availableReplicas,
    unavailableReplicas: replicas - availableReplicas,
    conditions: [
      availableReplicas >= wanted
        ? condition('Available', 'True')
        : condition('Available', shortage, reason, `${availableReplicas} of ${wanted} pods are ready`),
      problem === undefined
        ? condition('Reconciled', 'True')
        : condition('Reconciled', 'False', 'ReconciliationFailed', problem),
    ],
  };
}
