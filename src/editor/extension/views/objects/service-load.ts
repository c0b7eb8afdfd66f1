// The load of *Start or Stop Load* comes from a normal pod, so the graph shows it, and kubectl can delete it.
import { type Message, MessageError, message } from '../../../../base/index.ts';
import { isPodReady, type Pod, resourceRefs, type Service } from '../../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../../kubernetes/client/index.ts';
import { type Clock, pollUntil } from '../../../../platform/index.ts';
import { describeRequest, startTraffic, type Traffic } from '../../../../project/trial/traffic/index.ts';

/** What a load sends. */
export interface Load {
  readonly url: string;
  readonly perSecond: number;
}

/** What has become of a load's requests so far. */
export interface LoadTally {
  readonly succeeded: number;
  readonly failed: number;
  /** Why the latest failed request has failed. */
  readonly failure?: Message | undefined;
}

/** A saturated app gets fewer requests, where a longer queue would only time out. */
export const loadUnderWayMax: number = 10;
const idleCommand = ['sleep', 'infinity'];
const startMsMax = 30_000;
const pollMs = 100;

/** The name of the pod that sends a Service's load. */
export const loadPodOf = ({ metadata }: Service): string => `load-${metadata.name}`;

/** The URL of a Service without a path. Undefined if it has no TCP port. */
export function originOfService({ metadata, spec }: Service): string | undefined {
  const ports = spec.ports?.filter(({ protocol = 'TCP' }) => protocol === 'TCP') ?? [];
  const port = ports.find((each) => each.name === 'http' || each.port === 80) ?? ports[0];
  return port && `http://${metadata.name}:${port.port}`;
}

/** Stops a Service's load, whichever window has started it. Resolves with false if none runs. */
export async function stopLoad(client: Client, service: Service): Promise<boolean> {
  const pod = await findLoadPod(client, service);
  if (pod === undefined) return false;
  const isSending = await sendsRequests(client, pod);
  if (isSending) await unlessGone(client.resource(resourceRefs.Pod).delete(pod.metadata));
  return isSending;
}

/** Starts a load in the lab. It ends with its pod, its Service or its client. */
export async function startLoad(
  { client, clock }: { readonly client: Client; readonly clock: Clock },
  service: Service,
  { url, perSecond }: Load,
  onTally: (tally: LoadTally) => void,
): Promise<Traffic> {
  const pods = client.resource(resourceRefs.Pod);
  const { metadata } = (await findLoadPod(client, service)) ?? (await createLoadPod(client, service, idleCommand));
  const { name, namespace = '' } = metadata;
  const isReady = async (): Promise<boolean> => isPodReady(await pods.get(metadata));
  if (!(await pollUntil(clock, isReady, { periodMs: pollMs, waitMsMax: startMsMax })))
    throw new MessageError(message('The pod {0} has not started. Look at: kubectl describe pod {0}', name));

  let tally: LoadTally = { succeeded: 0, failed: 0 };
  return startTraffic(client, {
    namespace,
    pod: name,
    urls: [url],
    perSecond,
    underWayMax: loadUnderWayMax,
    onRequest(request) {
      const isSuccess = typeof request.result === 'number' && request.result < 400;
      tally = isSuccess
        ? { ...tally, succeeded: tally.succeeded + 1 }
        : { ...tally, failed: tally.failed + 1, failure: describeRequest(request) };
      onTally(tally);
    },
  });
}

/** Starts a load on another cluster, which has no TrafficGenerator. The pod's log has the failures. */
export async function startLoadLoop(client: Client, service: Service, { url, perSecond }: Load): Promise<void> {
  const script = `while sleep ${(1 / perSecond).toFixed(3)}; do wget -q -O /dev/null "$0"; done`;
  await createLoadPod(client, service, ['sh', '-c', script, url]);
}

async function findLoadPod(client: Client, service: Service): Promise<Pod | undefined> {
  const { namespace = '', uid } = service.metadata;
  const pod = await unlessGone(client.resource(resourceRefs.Pod).get({ namespace, name: loadPodOf(service) }));
  return pod?.metadata.ownerReferences?.some((owner) => owner.uid === uid) ? pod : undefined;
}

/** A closed window or a restart of the lab leaves an idle pod behind. */
async function sendsRequests(client: Client, { metadata, spec }: Pod): Promise<boolean> {
  if (spec.containers[0]?.command?.join() !== idleCommand.join()) return true;
  const { items } = await client.resource(resourceRefs.TrafficGenerator).list();
  return items.some((each) => each.spec.namespace === metadata.namespace && each.spec.pod === metadata.name);
}

function createLoadPod(client: Client, service: Service, command: readonly string[]): Promise<Pod> {
  const { name, namespace = '', uid } = service.metadata;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Service', name, uid }];
  return client.resource(resourceRefs.Pod).create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace, name: loadPodOf(service), ownerReferences },
    spec: { terminationGracePeriodSeconds: 0, containers: [{ name: 'load', image: 'busybox', command }] },
  });
}
