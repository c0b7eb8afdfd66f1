/** An app of one pod, in a namespace of its name. */
export interface App {
  readonly container?: object;
  readonly pod?: { readonly restartPolicy?: 'Never'; readonly volumes?: readonly object[] };
  readonly service?: object;
  /** The state to wait for: the columns STATUS and RESTARTS of its pod. */
  readonly state: RegExp;
  /** The reason of an event to wait for too. */
  readonly event?: string;
  /** How long to wait after that, because Why? is quiet at first. */
  readonly waitSeconds?: number;
  /** A script to run in the guest then. $id is the container's id. */
  readonly onNode?: string;
  /** What the kubelet sends as its log after that script. */
  readonly log?: RegExp;
  /** A part of the output of `drydock why`. */
  readonly why: string;
}

const sh = (line: string): object => ({ command: ['sh', '-c', line] });
const probe = (port: number, path: string): object => ({ httpGet: { port, path }, timeoutSeconds: 5 });
const web = {
  ...sh('echo hello >/tmp/index.html; echo listening on 8080; exec httpd -f -p 8080 -h /tmp'),
  ports: [{ containerPort: 8080 }],
};
const failing = sh('echo "error: DB_HOST is not set" >&2; exit 1');
const crashed = /^(Error|CrashLoopBackOff) [2-9]/;

/** All are broken, except the first. */
export const apps: Readonly<Record<string, App>> = {
  good: { container: web, service: {}, state: /^Running/, why: 'Problems found in the namespace good: 0' },
  'long-pull': {
    container: { image: 'localhost/large:1' },
    service: {},
    state: /^ContainerCreating/,
    event: 'Pulling',
    waitSeconds: 35,
    why: 'is still pulling the image localhost/large:1',
  },
  'load-balancer': {
    container: web,
    service: { type: 'LoadBalancer' },
    state: /^Running/,
    waitSeconds: 30,
    why: 'No load balancer has given this Service an external IP',
  },
  completed: { state: /^Completed [2-9]/, why: 'The program exits by itself' },
  crash: { container: failing, state: crashed, log: /DB_HOST/, why: 'error: DB_HOST is not set' },
  'no-image': {
    container: { image: 'localhost/shop:1' },
    state: /^ImagePullBackOff/,
    why: 'There is no image called “localhost/shop:1”',
  },
  'no-config': {
    container: { ...web, envFrom: [{ configMapRef: { name: 'settings' } }] },
    state: /^CreateContainerConfigError/,
    why: 'Create settings',
  },
  'no-secret': {
    container: { ...web, volumeMounts: [{ name: 'keys', mountPath: '/keys' }] },
    pod: { volumes: [{ name: 'keys', secret: { secretName: 'keys' } }] },
    state: /^ContainerCreating/,
    event: 'FailedMount',
    waitSeconds: 10,
    why: 'There is no Secret called “keys”',
  },
  'probe-port': {
    container: { ...web, readinessProbe: probe(80, '/') },
    state: /^Running/,
    event: 'Unhealthy',
    waitSeconds: 20,
    why: 'listens on 8080',
  },
  memory: {
    container: {
      command: ['dd', 'if=/dev/zero', 'of=/dev/null', 'bs=100M'],
      resources: { limits: { memory: '32Mi' } },
    },
    state: /^OOMKilled/,
    why: 'Its memory limit is 32Mi',
  },
  'bad-command': { container: { command: ['sleep 3600'] }, state: /^RunContainerError/, why: 'sleep 3600' },
  'non-root': {
    container: { ...web, securityContext: { runAsNonRoot: true } },
    state: /^CreateContainerConfigError/,
    why: 'runAsNonRoot',
  },
  'removed-log': {
    container: failing,
    pod: { restartPolicy: 'Never' },
    state: /^Error/,
    onNode: 'rm /var/log/pods/removed-log_*/app/0.log',
    log: /^failed to/,
    why: 'Its exit code was 1.\n  The editor offers',
  },
  // Last, because it restarts containerd, which only then forgets the container.
  'removed-container': {
    container: failing,
    pod: { restartPolicy: 'Never' },
    state: /^Error/,
    waitSeconds: 20,
    onNode: 'ctr -n k8s.io containers rm $id && kill $(cat /run/containerd.pid)',
    log: /^unable to retrieve/,
    why: 'Its exit code was 1.\n  The editor offers',
  },
};

/** The app's objects, as a List. */
export function manifestOf({ container, pod, service }: App): object {
  const labels = { app: 'app' };
  const metadata = { name: 'app', labels };
  const containers = [{ name: 'app', image: 'busybox:1.37', ...container }];
  const spec = { terminationGracePeriodSeconds: 2, automountServiceAccountToken: false, containers, ...pod };
  const deployment = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } };
  const workload =
    pod?.restartPolicy === 'Never'
      ? { apiVersion: 'v1', kind: 'Pod', metadata, spec }
      : { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: deployment };
  const routing = { selector: labels, ports: [{ port: 80, targetPort: 8080 }], ...service };
  const services = service ? [{ apiVersion: 'v1', kind: 'Service', metadata, spec: routing }] : [];
  return { apiVersion: 'v1', kind: 'List', items: [workload, ...services] };
}
