// The manifests of the remedies' cases. Their programs are shell scripts, so they run in virtual time.

/** How an app differs from one that passes each scenario. An empty string leaves a part out. */
export interface Variation {
  readonly kind?: string;
  /** Fields of the workload, of the pod and of the container, one to a line. */
  readonly spec?: string;
  readonly pod?: string;
  readonly container?: string;
  /** Shell commands: at the stop signal, before the server, for the server, and after it. */
  readonly stop?: string;
  readonly start?: string;
  readonly serve?: string;
  readonly last?: string;
  /** Directives of nginx. */
  readonly answer?: string;
  readonly probe?: string;
  readonly preStop?: string;
  readonly service?: string;
  readonly budget?: string;
  /** Further documents. */
  readonly more?: readonly string[];
}

export const indented = (width: number, text: string): string => text.replace(/^(?=.)/gm, ' '.repeat(width));

const withoutEmptyLines = (text: string): string => text.replace(/\n\s*\n/g, '\n');

export const server: string = "nginx -c /w/conf -g 'daemon off;'";

/** Answers `/alive` at once, and `/` as `answer` says. */
function scriptOf(variation: Variation): string {
  const { start = '', stop = 'exit 0', answer = 'return 200;', serve = `${server} &`, last = 'wait' } = variation;
  return `mkdir -p /w; echo alive >/w/alive
echo 'events {} http { access_log off; server { listen 8080; root /w; location = /alive {} location / { ${answer} } } }' >/w/conf
${stop && `trap '${stop}' TERM QUIT`}
${start}
${serve}
${last}`;
}

/** The workload `shop`, its Service and its budget. */
export function shop(variation: Variation = {}): string {
  const {
    kind = 'Deployment',
    spec = 'replicas: 2',
    probe = 'httpGet: { path: /alive, port: 8080 }',
    preStop = 'sleep: { seconds: 5 }',
    budget = 'maxUnavailable: 1',
    pod = '',
    container = '',
    service = '',
    more = [],
  } = variation;
  const workload = `apiVersion: apps/v1
kind: ${kind}
metadata:
  name: shop # the front end
spec:
${indented(2, spec)}
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
${indented(6, pod)}
      containers:
        - name: shop
          image: nginx:alpine
          command:
            - sh
            - -c
            - |
${indented(14, scriptOf(variation))}
          imagePullPolicy: IfNotPresent
${indented(10, container)}
${probe && indented(10, `readinessProbe:\n  ${probe}\n  periodSeconds: 1`)}
${preStop && indented(10, `lifecycle:\n  preStop:\n    ${preStop}`)}
`;
  const documents = [workload, serviceOf('shop', `ports: [{ port: 80, targetPort: 8080 }]\n${service}`)];
  return withoutEmptyLines([...documents, ...(budget ? [budgetOf('shop', budget)] : []), ...more].join('---\n'));
}

const serviceOf = (name: string, spec: string): string => `apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  selector: { app: ${name} }
${indented(2, spec)}
`;

export const budgetOf = (name: string, limit: string, app = 'shop'): string => `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ${name}
spec:
  ${limit}
  selector:
    matchLabels: { app: ${app} }
`;

export const claimOf = (name: string, mode = 'ReadWriteOnce'): string => `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ${name}
spec:
  accessModes: [${mode}]
  resources:
    requests: { storage: 1Gi }
`;

export const quotaOf = (pods: number): string => `apiVersion: v1
kind: ResourceQuota
metadata:
  name: small
spec:
  hard:
    pods: "${pods}"
`;

export const autoscaler: string = `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
  minReplicas: 1
  maxReplicas: 4
`;

/** A Redis that is told to keep its data, and its Service. */
export function store({ kind = 'Deployment', spec = '', pod = '', container = '' }: Variation = {}): string {
  const workload = `apiVersion: apps/v1
kind: ${kind}
metadata:
  name: store
spec:
${indented(2, spec)}
  selector:
    matchLabels: { app: store }
  template:
    metadata:
      labels: { app: store }
    spec:
${indented(6, pod)}
      containers:
        - name: store
          image: redis:7
          args: [--appendonly, "yes"]
          readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 1 }
${indented(10, container)}
`;
  return withoutEmptyLines([workload, serviceOf('store', 'ports: [{ port: 6379 }]')].join('---\n'));
}
