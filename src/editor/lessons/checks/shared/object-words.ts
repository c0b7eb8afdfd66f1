import { type Message, message } from '../../../../base/index.ts';
import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';

/** The kinds for which the course has a word of its own, in English or in Korean. */
const wordsByKind: ReadonlyMap<string, (name: string) => Message> = new Map([
  ['Pod', (name: string) => message('pod {0}', name)],
  ['Node', (name: string) => message('node {0}', name)],
  ['Namespace', (name: string) => message('namespace {0}', name)],
  ['Deployment', (name: string) => message('Deployment {0}', name)],
  ['ReplicaSet', (name: string) => message('ReplicaSet {0}', name)],
  ['StatefulSet', (name: string) => message('StatefulSet {0}', name)],
  ['DaemonSet', (name: string) => message('DaemonSet {0}', name)],
  ['Job', (name: string) => message('Job {0}', name)],
  ['CronJob', (name: string) => message('CronJob {0}', name)],
  ['Service', (name: string) => message('Service {0}', name)],
  ['Ingress', (name: string) => message('Ingress {0}', name)],
  ['ConfigMap', (name: string) => message('ConfigMap {0}', name)],
  ['Secret', (name: string) => message('Secret {0}', name)],
  ['ServiceAccount', (name: string) => message('ServiceAccount {0}', name)],
  ['PersistentVolumeClaim', (name: string) => message('PVC {0}', name)],
  ['HorizontalPodAutoscaler', (name: string) => message('HPA {0}', name)],
  ['RaftMember', (name: string) => message('member {0}', name)],
  ['', (name: string) => message('object {0}', name)],
  ['DockerContainer', (name: string) => message('container {0}', name)],
  ['DockerImage', (name: string) => message('image {0}', name)],
]);

/** Names an object for a sentence, without an article: `Deployment kubia`. */
export const nameWithKind = (kind: string, name: string): Message =>
  wordsByKind.get(kind)?.(name) ?? message('{0}', `${kind} ${name}`);

/** The same for a live object. */
export const describeObject = ({ kind = '', metadata }: KubernetesObject): Message => nameWithKind(kind, metadata.name);
