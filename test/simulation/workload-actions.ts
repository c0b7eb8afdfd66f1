import type { DaemonSet, Job, KubernetesObject, StatefulSet } from '../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../src/kubernetes/client/index.ts';
import { type Action, cascades, chooser, namespaces } from './choices.ts';
import type { Lab } from './lab.ts';
import { pickTemplate } from './templates.ts';

const scripts = ['true', 'sleep 2', 'sleep 20', 'sleep 5; exit 1', 'sleep 3; exit $(($(date +%s) % 2))'];
const indexed = { completionMode: 'Indexed' };
const jobKinds = [
  { backoffLimit: 3 },
  { backoffLimit: 1, podReplacementPolicy: 'Failed' },
  { backoffLimit: 3, activeDeadlineSeconds: 25, ttlSecondsAfterFinished: 30 },
  { ...indexed, backoffLimit: 3 },
  { ...indexed, backoffLimitPerIndex: 1 },
  { ...indexed, backoffLimit: 3, successPolicy: { rules: [{ succeededCount: 1 }] } },
];
const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };

/** What the user does with Jobs, CronJobs, DaemonSets, StatefulSets, claims and quotas. */
export function workloadActions(lab: Lab): readonly Action[] {
  const { pick, pickExisting } = chooser(lab);

  const create = async (resource: string, names: readonly string[], specOf: (name: string) => object) => {
    const namespace = resource === 'persistentvolumes' ? '' : pick(namespaces);
    const name = pick(names);
    const spec = specOf(name);
    await lab.admin.create(resource, namespace, { metadata: { name }, spec });
    return `${namespace}/${name} ${JSON.stringify(spec, (key, value) => (key === 'containers' ? value[0].command : value))}`;
  };
  const change = async <T extends KubernetesObject>(resource: string, specOf: (object: T) => object) => {
    const object = await pickExisting<T>(resource);
    if (object === undefined) return undefined;
    const { namespace = '', name } = object.metadata;
    const spec = specOf(object);
    await lab.admin.patch(resource, namespace, name, { spec });
    return `${namespace}/${name} ${JSON.stringify(spec)}`;
  };
  const remove = async (resource: string) => {
    const object = await pickExisting(resource);
    if (object === undefined) return undefined;
    const { namespace = '', name } = object.metadata;
    const options = pick(cascades);
    await lab.admin.delete(resource, namespace, name, options);
    return `${resource} ${namespace}/${name} ${JSON.stringify(options)}`;
  };

  const jobSpec = () => ({
    ...pick(jobKinds),
    completions: pick([1, 3, 5]),
    parallelism: pick([1, 2, 3]),
    template: {
      spec: {
        restartPolicy: 'Never',
        containers: [{ name: 'c', image: 'busybox', command: ['sh', '-c', pick(scripts)] }],
      },
    },
  });
  const cronJobSpec = () => ({
    schedule: pick(['* * * * *', '*/3 * * * *']),
    concurrencyPolicy: pick(['Allow', 'Forbid', 'Replace']),
    successfulJobsHistoryLimit: 1,
    jobTemplate: { spec: { ...jobSpec(), completions: 1 } },
  });
  const setSpec = (app: string) => ({
    selector: { matchLabels: { app } },
    revisionHistoryLimit: 2,
    template: { metadata: { labels: { app } }, spec: pickTemplate(lab.random)[1] },
  });
  const daemonSetSpec = (app: string) => ({
    ...setSpec(app),
    updateStrategy: { rollingUpdate: pick([{ maxUnavailable: 1 }, { maxUnavailable: 0, maxSurge: 1 }]) },
  });
  const statefulSetSpec = (app: string) => {
    const { template, ...rest } = setSpec(app);
    const volumeMounts = [{ name: 'data', mountPath: '/data' }];
    const containers = template.spec.containers.map((container) => ({ ...container, volumeMounts }));
    return {
      ...rest,
      template: { ...template, spec: { ...template.spec, containers } },
      replicas: pick([1, 2, 3]),
      podManagementPolicy: pick(['OrderedReady', 'Parallel']),
      persistentVolumeClaimRetentionPolicy: {
        whenDeleted: pick(['Retain', 'Delete']),
        whenScaled: pick(['Retain', 'Delete']),
      },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }],
    };
  };
  const volumeSpec = (name: string) => ({
    accessModes: claimSpec.accessModes,
    capacity: { storage: '1Gi' },
    storageClassName: 'manual',
    hostPath: { path: `/mnt/${name}` },
  });
  const restart = () => ({ template: { metadata: { annotations: { restartedAt: String(lab.world.clock.nowMs()) } } } });
  const sets = ['daemonsets', 'statefulsets'];

  return [
    [6, 'create a job', () => create('jobs', ['sum', 'sort', 'scan'], jobSpec)],
    [2, 'suspend or resume a job', () => change<Job>('jobs', ({ spec }) => ({ suspend: spec.suspend !== true }))],
    [2, 'scale a job', () => change('jobs', () => ({ parallelism: pick([1, 2, 4]) }))],
    [2, 'create a cron job', () => create('cronjobs', ['tick'], cronJobSpec)],
    [2, 'delete a job or cron job', () => remove(pick(['jobs', 'jobs', 'cronjobs']))],
    [3, 'create a daemon set', () => create('daemonsets', ['agent'], daemonSetSpec)],
    [4, 'create a stateful set', () => create('statefulsets', ['db', 'queue'], statefulSetSpec)],
    [3, 'scale a stateful set', () => change('statefulsets', () => ({ replicas: pick([0, 1, 2, 3]) }))],
    [4, 'restart a set', () => change<DaemonSet | StatefulSet>(pick(sets), restart)],
    [2, 'delete a set', () => remove(pick(sets))],
    [2, 'create a volume', () => create('persistentvolumes', ['left', 'right'], volumeSpec)],
    [
      3,
      'create a claim',
      () => create('persistentvolumeclaims', ['a', 'b', 'c'], () => ({ ...claimSpec, storageClassName: 'manual' })),
    ],
    [2, 'delete a claim', () => remove('persistentvolumeclaims')],
    [1, 'create a quota', () => create('resourcequotas', ['few'], () => ({ hard: { pods: pick(['3', '8']) } }))],
  ];
}

/** Lets the cluster come to rest: no more Jobs are started, and quotas have room for all. */
export async function calmWorkloads({ admin }: Lab): Promise<void> {
  const changes = { cronjobs: { suspend: true }, resourcequotas: { hard: { pods: '1000' } } };
  for (const [resource, spec] of Object.entries(changes))
    for (const { metadata } of await admin.list(resource))
      await unlessGone(admin.patch(resource, metadata.namespace ?? '', metadata.name, { spec }));
}
