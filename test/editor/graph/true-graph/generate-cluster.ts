// Draws a small cluster from a seed: the objects to create, and what happens to them afterwards.
import { createSeededRandom } from '../../../../src/platform/simulated/index.ts';

/** An object to create in the namespace default. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly [field: string]: unknown };
  readonly [field: string]: unknown;
}

/** Happens when the objects have come to rest. `at` is in [0, 1), and chooses the pod or the node. */
export interface Change {
  readonly type: (typeof changeTypes)[number];
  readonly at: number;
}

export interface GeneratedCluster {
  readonly manifests: readonly Manifest[];
  readonly changes: readonly Change[];
}

const changeTypes = ['add-label', 'remove-label', 'list-by-hand', 'evict', 'delete', 'cordon', 'lose-node'] as const;

/** Selectors use it, and only a change gives it to a pod. */
export const addedLabel = { picked: 'yes' } as const;
/** Templates have it, but their workloads do not select by it. */
export const removableLabel = 'tier';
/** The Service without a selector. */
export const manualService = 'manual';

type Labels = Readonly<Record<string, string>>;

class Dice {
  readonly next: () => number;

  constructor(seed: number) {
    this.next = createSeededRandom(seed).next;
  }

  chance(probability: number): boolean {
    return this.next() < probability;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.next() * choices.length)] as T;
  }

  /** The value, or nothing to spread. */
  maybe<T extends object>(probability: number, value: T): T | undefined {
    return this.chance(probability) ? value : undefined;
  }

  /** Makes a number of things, which is one of `counts`. */
  some<T>(counts: readonly number[], make: (index: number) => T): readonly T[] {
    return Array.from({ length: this.pick(counts) }, (_, index) => make(index));
  }
}

/** Every ready pod answers on port 80, and no NetworkPolicy blocks that. So a request fails only for what lines show. */
export function generateCluster(seed: number): GeneratedCluster {
  const dice = new Dice(seed);
  const workloads = dice.some([2, 3, 3, 4], (index) => drawWorkload(dice, `app${index}`));
  const selectors: readonly Labels[] = [
    ...workloads.flatMap(({ kind, metadata: { name } }) => [
      { app: name },
      kind === 'StatefulSet' ? { 'statefulset.kubernetes.io/pod-name': `${name}-0` } : { app: name },
    ]),
    { [removableLabel]: 'front' },
    { [removableLabel]: 'back' },
    addedLabel,
    { app: 'absent' },
  ];
  const services = dice.some([1, 2, 3, 4], (index) => drawService(dice, `service${index}`, dice.pick(selectors)));
  const manual = dice.some([0, 0, 1], () =>
    manifest('v1', 'Service', manualService, { spec: { ports: [{ name: 'web', port: 80 }] } }),
  );
  const external = dice.some([0, 0, 0, 1], () =>
    manifest('v1', 'Service', 'outside', { spec: { type: 'ExternalName', externalName: 'db.example.test' } }),
  );
  const backends = [...services, ...manual].map(({ metadata }) => metadata.name);
  return {
    manifests: [
      ...referenced,
      ...workloads,
      ...services,
      ...manual,
      ...external,
      ...dice.some([0, 1, 2, 3], (index) => drawIngress(dice, `ingress${index}`, backends)),
      ...dice.some([0, 1, 2], (index) =>
        manifest('networking.k8s.io/v1', 'NetworkPolicy', `policy${index}`, {
          spec: { podSelector: drawSelector(dice, selectors), ingress: [{ ports: [{ port: 80 }] }] },
        }),
      ),
      ...dice.some([0, 1], () =>
        manifest('policy/v1', 'PodDisruptionBudget', 'budget', {
          spec: { selector: drawSelector(dice, selectors), maxUnavailable: 1 },
        }),
      ),
    ],
    changes: changeTypes
      .filter((type) => dice.chance(type === 'lose-node' || type === 'cordon' ? 0.2 : 0.5))
      .map((type) => ({ type, at: dice.next() })),
  };
}

const manifest = (apiVersion: string, kind: string, name: string, fields: object): Manifest => ({
  apiVersion,
  kind,
  metadata: { name },
  ...fields,
});

const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
const referenced: readonly Manifest[] = [
  ...['one', 'two'].flatMap((name) => [
    manifest('v1', 'ConfigMap', name, { data: { key: 'value' } }),
    manifest('v1', 'Secret', name, { stringData: { key: 'value' } }),
  ]),
  manifest('v1', 'PersistentVolumeClaim', 'one', { spec: claimSpec }),
];

function drawWorkload(dice: Dice, name: string): Manifest {
  const kind = dice.pick([
    'Deployment',
    'Deployment',
    'StatefulSet',
    'StatefulSet',
    'DaemonSet',
    'Job',
    'CronJob',
    'Pod',
  ]);
  // These sort before the labels that selectors use.
  const filler = dice.some([0, 0, 0, 13], (index) => [`a${index}`, 'x']);
  const labels = { ...Object.fromEntries(filler), app: name, [removableLabel]: dice.pick(['front', 'back']) };
  const isTask = kind === 'Job' || kind === 'CronJob' || (kind === 'Pod' && dice.chance(0.5));
  const template = { metadata: { labels }, spec: drawPodSpec(dice, isTask) };
  const selector = { matchLabels: { app: name } };
  const replicas = dice.pick([0, 1, 1, 2, 2, 3, 6]);
  const job = {
    template,
    backoffLimit: 1,
    ...dice.pick([{}, {}, { completions: 3, parallelism: 2 }, { parallelism: 2 }]),
  };
  switch (kind) {
    case 'Pod':
      return { apiVersion: 'v1', kind, metadata: { name, labels }, spec: template.spec };
    case 'Job':
      return manifest('batch/v1', kind, name, { spec: job });
    case 'CronJob': {
      const spec = { schedule: '* * * * *', concurrencyPolicy: 'Forbid', jobTemplate: { spec: job } };
      return manifest('batch/v1', kind, name, { spec });
    }
    case 'StatefulSet': {
      const claims = dice.maybe(0.4, { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }] });
      return manifest('apps/v1', kind, name, {
        spec: { replicas, selector, template, podManagementPolicy: 'Parallel', ...claims },
      });
    }
    default:
      return manifest('apps/v1', kind, name, {
        spec: { selector, template, ...(kind === 'Deployment' && { replicas }) },
      });
  }
}

const busybox = (name: string, script: string) => ({ name, image: 'busybox', command: ['sh', '-c', script] });
const requesting = (cpu: string, memory: string) => ({ resources: { requests: { cpu, memory } } });

function drawPodSpec(dice: Dice, isTask: boolean): object {
  // A controller that keeps its pods running would replace evicted ones for ever.
  const flaws = [
    'image',
    'unready',
    'crash',
    'init',
    'unschedulable',
    ...(isTask ? ['storage', 'storage', 'storage'] : []),
  ];
  const flaw = dice.chance(0.3) ? dice.pick(flaws) : undefined;
  const server = {
    name: 'web',
    image: flaw === 'image' ? 'nginx:0.0' : 'nginx',
    ports: [{ name: 'http', containerPort: 80 }],
    ...(flaw === 'unready' && { readinessProbe: { tcpSocket: { port: 81 } } }),
    ...dice.maybe(0.5, requesting('50m', '32Mi')),
    ...dice.maybe(0.3, drawVariables(dice)),
    // A pod that is deleted stays for this long.
    ...(flaw !== 'storage' && dice.maybe(0.5, { lifecycle: { preStop: { sleep: { seconds: 600 } } } })),
  };
  const filler = {
    ...busybox('filler', 'head -c 4096 /dev/zero >/scratch/file; sleep 3600'),
    volumeMounts: [{ name: 'scratch', mountPath: '/scratch' }],
  };
  const containers = [
    ...(isTask ? [busybox('work', flaw === 'crash' ? 'exit 1' : 'true')] : []),
    ...(!isTask || dice.chance(0.3) ? [server] : []),
    ...(flaw === 'crash' && !isTask ? [busybox('crasher', 'exit 1')] : []),
    ...(flaw === 'storage' ? [filler] : []),
  ];
  const initContainers = [
    ...dice.some([0, 0, 0, 1], () => ({
      ...busybox('sidecar', 'trap exit TERM; sleep 3600 & wait'),
      restartPolicy: 'Always',
      ...dice.maybe(0.6, requesting('70m', '16Mi')),
    })),
    ...dice.some(flaw === 'init' ? [1] : [0, 0, 0, 0, 1, 1, 3], (index) => ({
      ...busybox(`init${index}`, flaw === 'init' ? dice.pick(['exit 1', 'sleep 3600']) : 'true'),
      ...dice.maybe(0.5, requesting('120m', '64Mi')),
      ...dice.maybe(0.4, drawVariables(dice)),
    })),
  ];
  const volumes = [
    ...dice.some([0, 0, 1, 2], (index) => ({ name: `volume${index}`, ...drawVolumeSource(dice) })),
    ...(containers.includes(filler) ? [{ name: 'scratch', emptyDir: { sizeLimit: '1Ki' } }] : []),
  ];
  return {
    containers,
    initContainers,
    volumes,
    restartPolicy: isTask ? 'Never' : 'Always',
    terminationGracePeriodSeconds: containers.includes(filler) ? 1 : 600,
    ...(flaw === 'unschedulable' && { nodeSelector: { disk: 'absent' } }),
    ...dice.maybe(0.15, requesting('200m', '128Mi')),
    ...dice.maybe(0.1, { imagePullSecrets: [{ name: dice.pick(['one', 'absent']) }] }),
  };
}

const drawReference = (dice: Dice): { readonly name: string; readonly optional?: boolean } =>
  dice.chance(0.85) ? { name: dice.pick(['one', 'two']) } : { name: 'absent', optional: dice.chance(0.5) };

function drawVariables(dice: Dice): object {
  const reference = drawReference(dice);
  return dice.pick([
    { envFrom: [{ configMapRef: reference }] },
    { envFrom: [{ secretRef: reference }] },
    { env: [{ name: 'VALUE', valueFrom: { configMapKeyRef: { ...reference, key: 'key' } } }] },
    { env: [{ name: 'VALUE', valueFrom: { secretKeyRef: { ...reference, key: 'key' } } }] },
  ]);
}

function drawVolumeSource(dice: Dice): object {
  const reference = drawReference(dice);
  return dice.pick([
    { configMap: reference },
    { secret: { secretName: reference.name, optional: reference.optional } },
    { projected: { sources: [{ configMap: reference }] } },
    { projected: { sources: [{ secret: reference }] } },
    { persistentVolumeClaim: { claimName: reference.name === 'absent' ? 'absent' : 'one' } },
    { ephemeral: { volumeClaimTemplate: { spec: claimSpec } } },
  ]);
}

function drawService(dice: Dice, name: string, selector: Labels): Manifest {
  const form = dice.pick([{}, {}, { type: 'NodePort' }, { type: 'LoadBalancer' }, { clusterIP: 'None' }]);
  const targetPort = dice.pick([80, 80, 80, 'http', 'http', 'http', 'absent']);
  // The clients of a headless Service dial the pod's own port.
  const hasSecondPort = !('clusterIP' in form) && dice.chance(0.5);
  const ports = [
    { name: 'web', port: 80, targetPort },
    ...(hasSecondPort ? [{ name: 'admin', port: 8080, targetPort }] : []),
  ];
  // A LoadBalancer of another class stays pending, and leaves this computer's port 8080 to other tests.
  const loadBalancerClass =
    'type' in form && form.type === 'LoadBalancer' && hasSecondPort ? 'example.test/absent' : undefined;
  const spec = { ...form, loadBalancerClass, selector, ports, publishNotReadyAddresses: dice.chance(0.2) };
  return manifest('v1', 'Service', name, { spec });
}

function drawIngress(dice: Dice, name: string, services: readonly string[]): Manifest {
  const service = dice.chance(0.1) ? 'absent' : dice.pick(services);
  const first = dice.pick(dice.chance(0.85) ? [{ number: 80 }, { name: 'web' }] : [{ number: 81 }, { name: 'absent' }]);
  const ports = dice.pick([[first], [first], [first], [first, { number: 8080 }], [{ name: 'admin' }, first]]);
  const paths = ports.map((port, index) => ({
    path: `/${name}-${index}`,
    pathType: 'Prefix',
    backend: { service: { name: service, port } },
  }));
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name, annotations: { 'nginx.ingress.kubernetes.io/rewrite-target': '/' } },
    spec: {
      ingressClassName: dice.chance(0.12) ? 'absent' : dice.pick([undefined, 'nginx']),
      rules: [{ http: { paths } }],
    },
  };
}

function drawSelector(dice: Dice, selectors: readonly Labels[]): object {
  if (dice.chance(0.6)) return { matchLabels: dice.pick(selectors) };
  const key = removableLabel;
  return {
    matchExpressions: dice.pick([
      [],
      [{ key, operator: 'In', values: ['front'] }],
      [{ key, operator: 'NotIn', values: ['front'] }],
      [{ key, operator: 'Exists' }],
      [{ key, operator: 'DoesNotExist' }],
    ]),
  };
}
