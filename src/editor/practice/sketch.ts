import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import { withFields } from './fields.ts';

/** An object in short. lessons/practice/README.md explains it. Recorded codes depend on what it stands for. */
export interface Sketch {
  /** The kind and the name: `Deployment web`. */
  readonly make: string;
  /** A line of sh, which the container runs in busybox. Without it, the container is an nginx. */
  readonly run?: string;
  readonly [path: string]: unknown;
}

const apiVersions: Readonly<Record<string, string>> = {
  ...{ Deployment: 'apps/v1', DaemonSet: 'apps/v1', StatefulSet: 'apps/v1', Job: 'batch/v1' },
  ...{ Ingress: 'networking.k8s.io/v1', NetworkPolicy: 'networking.k8s.io/v1' },
  ...{ Role: 'rbac.authorization.k8s.io/v1', RoleBinding: 'rbac.authorization.k8s.io/v1' },
};

/** What an object of a kind has, until the sketch says otherwise. */
function usualFields(kind: string, labels: object, pod: object): Readonly<Record<string, unknown>> {
  if (kind === 'Pod') return { 'metadata.labels': labels, spec: pod };
  if (kind === 'Service') return { spec: { selector: labels, ports: [{ port: 80 }] } };
  if (kind === 'Job') return { 'spec.template': { metadata: { labels }, spec: { ...pod, restartPolicy: 'Never' } } };
  if (apiVersions[kind] !== 'apps/v1') return {};
  return { spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } } };
}

/** The object that a sketch stands for. A whole object stays as it is. ofPods: more fields for the spec of its pods. */
export function fromSketch(source: object, ofPods: object = {}): KubernetesObject {
  if (!('make' in source)) return source as KubernetesObject;
  const { make, run, ...fields } = source as Sketch;
  const [kind = '', name] = make.split(' ');
  const program = run === undefined ? { image: 'nginx:1.27' } : { image: 'busybox:1.36', command: ['sh', '-c', run] };
  const pod = { ...ofPods, containers: [{ name: 'app', ...program }] };
  const head = { apiVersion: apiVersions[kind] ?? 'v1', kind, metadata: { name } } as KubernetesObject;
  const inPod = (path: string) => path.replace(/^pod\./, 'spec.').replace(/^container\./, 'spec.containers.0.');
  const changes = Object.entries(fields).map(([path, value]) => [kind === 'Pod' ? inPod(path) : path, value]);
  return withFields(withFields(head, usualFields(kind, { app: name }, pod)), Object.fromEntries(changes));
}
