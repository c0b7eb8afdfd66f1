import { inEnglish } from '../../../src/base/index.ts';
import {
  applyEdits,
  createLanguageWorkspace,
  type LanguageWorkspace,
  type TextEdit,
} from '../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';

/** Texts by path. */
export type Project = Readonly<Record<string, string>>;

const schema = loadApiSchema();

/** A workspace in which all files are open, beside an empty cluster. */
export function openProject(project: Project): LanguageWorkspace {
  const workspace = createLanguageWorkspace(schema, inEnglish);
  for (const [file, text] of Object.entries(project)) workspace.setText(file, text);
  const kinds = 'ConfigMap Service Pod Deployment StatefulSet DaemonSet ReplicationController ReplicaSet';
  workspace.setLiveObjects(new Map(kinds.split(' ').map((kind) => [kind, []])));
  return workspace;
}

/** The project after edits that were offered in a file. */
export function edited(project: Project, offeredIn: string, edits: readonly TextEdit[]): Project {
  const editsOf = (path: string) => edits.filter(({ file = offeredIn }) => file === path);
  return Object.fromEntries(Object.entries(project).map(([path, text]) => [path, applyEdits(text, editsOf(path))]));
}

export const object = (apiVersion: string, kind: string, name: string, rest = ''): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}\n`;

export const deployment = (name: string, labels = 'app: web', container = ''): string =>
  object(
    'apps/v1',
    'Deployment',
    name,
    `spec:
  selector: {matchLabels: {${labels}}}
  template:
    metadata: {labels: {${labels}}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        ${container}`,
  );

export const service = (name: string, port = 80, labels = ''): string =>
  object('v1', 'Service', name, `spec: {selector: {${labels}}, ports: [{port: ${port}}]}`);

export const ingress = (name: string, port = 80): string =>
  object(
    'networking.k8s.io/v1',
    'Ingress',
    'entry',
    `spec: {defaultBackend: {service: {name: ${name}, port: {number: ${port}}}}}`,
  );

export const autoscaler = object(
  'autoscaling/v2',
  'HorizontalPodAutoscaler',
  'web',
  'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}',
);

export const policy = (name: string, peer: string): string =>
  object('networking.k8s.io/v1', 'NetworkPolicy', name, `spec: {podSelector: {}, ingress: [{from: [{${peer}}]}]}`);
