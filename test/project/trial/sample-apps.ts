// Weak and sound apps for trials, as variations of one manifest. The benchmark uses them too.

/** How an app differs from the sound one. */
export interface Variation {
  readonly replicas?: number;
  /** The server's: `WARM_UP_MS`, `WORK_MS`, `IGNORES_SIGTERM`, and `STORE` for a Redis that it needs. */
  readonly env?: Readonly<Record<string, string | number>>;
  readonly hasProbe?: boolean;
  /** 0: no hook. */
  readonly preStopSeconds?: number;
  /** A line of the budget's spec. Empty: no budget. */
  readonly budget?: string;
  /** A line of the Deployment's spec, and one of the pod's. */
  readonly spec?: string;
  readonly podSpec?: string;
  /** The last line of the Dockerfile. */
  readonly start?: string;
  /** Files in place of the usual ones, or beside them. */
  readonly files?: Readonly<Record<string, string>>;
  /** Further documents. */
  readonly more?: string;
}

/** An app with a weakness. */
interface WeakApp extends Variation {
  /** The scenario that must fail, and what it must measure. */
  readonly scenario: string;
  readonly type: string;
  /** What the cause's sentence or advice must name. */
  readonly names: RegExp;
}

const server = `const { WARM_UP_MS = 0, WORK_MS = 0, IGNORES_SIGTERM, STORE } = process.env;
const reachStore = () =>
  new Promise((resolve) => {
    const socket = require('net').connect(6379, STORE).setTimeout(1000);
    for (const event of ['connect', 'error', 'timeout'])
      socket.on(event, () => (socket.destroy(), resolve(event === 'connect')));
  });
const server = require('http').createServer(async (request, response) => {
  if (request.url === '/ready') return response.end();
  if (STORE && !(await reachStore())) response.statusCode = 503;
  setTimeout(() => response.end('cart'), Number(WORK_MS));
});
setTimeout(() => server.listen(8080), Number(WARM_UP_MS));
if (!IGNORES_SIGTERM) process.on('SIGTERM', () => server.close(() => process.exit()));
`;

/** The files of a project, whose manifests are in k8s/app.yaml. */
export const filesOfApp = (variation: Variation): Readonly<Record<string, string>> => ({
  'cart/Dockerfile': `FROM node:24\nCOPY server.js .\n${variation.start ?? 'CMD ["node", "server.js"]'}\n`,
  'cart/server.js': server,
  'k8s/app.yaml': manifestOf(variation),
  ...variation.files,
});

function manifestOf(variation: Variation): string {
  const { replicas = 2, env = {}, hasProbe = true, preStopSeconds = 4, budget = 'maxUnavailable: 1' } = variation;
  const variables = Object.entries(env).map(([name, value]) => `{ name: ${name}, value: "${value}" }`);
  const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: { name: cart }
spec:
  replicas: ${replicas}
  ${variation.spec ?? ''}
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      ${variation.podSpec ?? ''}
      containers:
        - name: cart
          image: cart:1
          ports: [{ containerPort: 8080 }]
          env: [${variables.join(', ')}]
          ${hasProbe ? 'readinessProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 1 }' : ''}
          ${preStopSeconds > 0 ? `lifecycle: { preStop: { sleep: { seconds: ${preStopSeconds} } } }` : ''}
`;
  const disruptionBudget = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: cart }
spec:
  ${budget}
  selector: { matchLabels: { app: cart } }
`;
  const documents = [deployment, serviceOf('cart', 80, 8080), budget && disruptionBudget, variation.more];
  return documents.filter(Boolean).join('---\n').replace(/^ +\n/gm, '');
}

/** A Service for the pods with the label `app: NAME`. */
export const serviceOf = (name: string, port: number, targetPort = port): string => `apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec:
  selector: { app: ${name} }
  ports: [{ port: ${port}, targetPort: ${targetPort} }]
`;

/** `setting` is a line of the container. With a folder, it has a claim. */
interface Database {
  readonly setting: string;
  readonly folder?: string;
  readonly periodSeconds?: number;
}

/** A StatefulSet with one pod, and its Service. */
export const databaseOf = (
  name: string,
  image: string,
  port: number,
  { setting, folder, periodSeconds = 1 }: Database,
): string =>
  `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ${name} }
spec:
  serviceName: ${name}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - name: ${name}
          image: ${image}
          ${setting}
          readinessProbe: { tcpSocket: { port: ${port} }, periodSeconds: ${periodSeconds} }
${folder === undefined ? '' : claimAt(folder)}---
${serviceOf(name, port)}`;

const claimAt = (folder: string): string => `          volumeMounts: [{ name: data, mountPath: ${folder} }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`;

/** An Ingress that sends each path to port 80 of a Service. */
export const ingressOf = (services: Readonly<Record<string, string>>): string => `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: app }
spec:
  ingressClassName: nginx
  rules:
    - host: app.localhost
      http:
        paths:
${Object.entries(services)
  .map(
    ([path, name]) =>
      `          - { path: ${path}, pathType: Prefix, backend: { service: { name: ${name}, port: { number: 80 } } } }\n`,
  )
  .join('')}`;

const oneForEachNode =
  'affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: cart } } }] } }';
const rollout = 'rollout/default/deployment/cart';

/** Each must pass. */
export const soundApps = {
  plain: { env: { WARM_UP_MS: 500, WORK_MS: 200 } },
  'behind an Ingress': { env: { WARM_UP_MS: 2000, WORK_MS: 200 }, more: ingressOf({ '/': 'cart' }) },
  'with a store': {
    env: { STORE: 'store' },
    more: databaseOf('store', 'redis:7', 6379, { setting: 'args: [--appendonly, "yes"]', folder: '/data' }),
  },
} satisfies Record<string, Variation>;

/** Each has one weakness. */
export const weakApps = {
  'no readiness probe': {
    hasProbe: false,
    env: { WARM_UP_MS: 3000 },
    scenario: rollout,
    type: 'lost-requests',
    names: /readinessProbe/,
  },
  'no preStop hook': { preStopSeconds: 0, scenario: rollout, type: 'lost-requests', names: /preStop/ },
  'the strategy Recreate': {
    spec: 'strategy: { type: Recreate }',
    env: { WARM_UP_MS: 2000 },
    scenario: rollout,
    type: 'lost-requests',
    names: /Recreate/,
  },
  'no handler for SIGTERM': {
    env: { IGNORES_SIGTERM: 1 },
    podSpec: 'terminationGracePeriodSeconds: 10',
    scenario: rollout,
    type: 'killed',
    names: /SIGTERM/,
  },
  'no node for a new pod': {
    replicas: 3,
    podSpec: oneForEachNode,
    scenario: rollout,
    type: 'stuck',
    names: /podAntiAffinity|maxUnavailable/,
  },
  'one replica': {
    replicas: 1,
    budget: '',
    env: { WARM_UP_MS: 8000 },
    scenario: 'drain',
    type: 'lost-requests',
    names: /replicas/,
  },
  'a budget without room': { budget: 'minAvailable: 2', scenario: 'drain', type: 'stuck', names: /minAvailable/ },
  'a database without a volume': {
    more: databaseOf('db', 'postgres:17', 5432, { setting: 'env: [{ name: POSTGRES_PASSWORD, value: example }]' }),
    scenario: 'data/default/statefulset/db',
    type: 'data-lost',
    names: /\/var\/lib\/postgresql/,
  },
} satisfies Record<string, WeakApp>;
