import { type NewObject, type Pod, resourceRefs, type Service } from '../../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../../kubernetes/client/index.ts';

/** What `switchLoad` has done, and the name of the pod that makes the load. */
export interface LoadOutcome {
  readonly did: 'started' | 'stopped' | 'noPort';
  readonly pod: string;
}

/**
 * Starts a pod that sends one request after another to a Service, or deletes it if it is there. It is a normal pod, so
 * the learner can read its command and delete it with kubectl.
 */
export async function switchLoad(client: Client, service: Service): Promise<LoadOutcome> {
  const { name, namespace = '', uid } = service.metadata;
  const pod = `load-${name}`;
  const pods = client.resource(resourceRefs.Pod);
  const old = await unlessGone(pods.get({ namespace, name: pod }));
  if (old?.metadata.ownerReferences?.some((owner) => owner.uid === uid) === true) {
    await pods.delete(old.metadata);
    return { did: 'stopped', pod };
  }
  const ports = service.spec.ports?.filter(({ protocol = 'TCP' }) => protocol === 'TCP') ?? [];
  const port = ports.find((each) => each.name === 'http' || each.port === 80) ?? ports[0];
  if (port === undefined) return { did: 'noPort', pod };
  const script = `while sleep 0.01; do wget -q -O /dev/null http://${name}:${port.port} || sleep 1; done`;
  const body: NewObject<Pod> = {
    apiVersion: 'v1',
    kind: 'Pod',
    // The load ends with its Service.
    metadata: { namespace, name: pod, ownerReferences: [{ apiVersion: 'v1', kind: 'Service', name, uid }] },
    spec: {
      terminationGracePeriodSeconds: 0,
      containers: [{ name: 'load', image: 'busybox', command: ['sh', '-c', script] }],
    },
  };
  await pods.create(body);
  return { did: 'started', pod };
}
