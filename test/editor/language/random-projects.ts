/** A right app, random mistakes in its values, and random ways to write it. */
import { Document, isCollection, isScalar, type Node, parseAllDocuments, visit } from 'yaml';
import type { Project } from './project.ts';

/** Returns one of the items. */
export type Pick = <T>(items: readonly T[]) => T;

const app = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: store, labels: {app: store, version: "1"}}
spec:
  replicas: 2
  selector: {matchLabels: {app: store, version: "1"}}
  template:
    metadata: {labels: {app: store, version: "1"}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        imagePullPolicy: Always
        resources: {requests: {memory: 64Mi, cpu: 50m}}
        ports: [{name: http, containerPort: 80}]
        readinessProbe: {httpGet: {port: http}}
        envFrom: [{configMapRef: {name: settings}}]
        env: [{name: LEVEL, value: "2"}]
      - name: helper
        image: nginx:1.27
        resources: {requests: {cpu: 50m}}
        command: [sh, -c, "sleep 999\\n# the end\\n\\n"]
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec: {selector: {app: store, version: "1"}, ports: [{port: 81, targetPort: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: entry}
spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: store, port: {number: 81}}}}]}}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: store}
spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: store}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  serviceName: store
  selector: {matchLabels: {cache: "true"}}
  template: {metadata: {labels: {cache: "true"}}, spec: {containers: [{name: redis, image: redis}]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {DEBUG: "true", NOTE: "one\\ntwo\\n"}
`;

export const rightObjects: readonly unknown[] = parseAllDocuments(app).map((document) => document.toJS());

const typo = (word: string): string => word.slice(0, 2) + word.slice(1);
const ofString = (change: (value: string) => unknown) => (value: unknown) =>
  typeof value === 'string' ? change(value) : value;
const valueMistakes: readonly ((value: unknown) => unknown)[] = [
  () => undefined,
  () => null,
  (value) => (typeof value === 'object' ? {} : ''),
  (value) => (typeof value === 'number' ? value + 1 : value),
  (value) => (typeof value === 'number' ? String(value) : Array.isArray(value) ? value[0] : value),
  ofString(typo),
  ofString((value) => value.toUpperCase()),
  ofString((value) => (/^(\d+|true)$/.test(value) ? JSON.parse(value) : value.replace(/v1$/, 'v1beta1'))),
  ofString((value) => value.replace('Mi', 'MB').replace(/^1$/, '2')),
];

/** The app with one field misspelt, or with one wrong value. */
export function withMistake(pick: Pick): readonly unknown[] {
  const objects = structuredClone(rightObjects);
  const fieldsOf = (parent: any): [any, string][] =>
    typeof parent === 'object'
      ? Object.keys(parent).flatMap((key): [any, string][] => [[parent, key], ...fieldsOf(parent[key])])
      : [];
  const [parent, key] = pick(objects.flatMap(fieldsOf));
  const value = parent[key];
  parent[key] = pick(valueMistakes.map((mistake) => mistake(value)).filter((wrong) => wrong !== value));
  if (parent[key] === undefined && pick([true, false])) parent[typo(key)] = value;
  return JSON.parse(JSON.stringify(objects));
}

/** Writes the objects into one or two files of a folder. */
export function writeProject(folder: string, objects: readonly unknown[], pick: Pick): Project {
  const texts = objects.map((object) => writeObject(object, pick));
  const cut = pick([1, 3, texts.length]);
  const file = (documents: readonly string[]): string =>
    documents
      .join('---\n')
      .replace(/:([,}])/g, ': $1') // kubectl would read the colon as a part of the key
      .replace(/(?<!\n)\n$/, pick(['\n', '']))
      .replaceAll('\n', pick(['\n', '\r\n']));
  return { [`${folder}/a.yaml`]: file(texts.slice(0, cut)), [`${folder}/b.yaml`]: file(texts.slice(cut)) };
}

function writeObject(object: unknown, pick: Pick): string {
  const document = new Document(object, { version: '1.1' });
  const seen = new Map<string, Node>();
  const hasAliases = pick([true, false, false]);
  const sometimes = (): boolean => pick([true, false, false, false, false, false]);
  visit(document, (key, node, { length: depth }) => {
    if (key === 'key' || !(isScalar(node) || isCollection(node)) || depth === 1) return undefined;
    const json = JSON.stringify(node);
    const equal = seen.get(json);
    if (hasAliases && equal !== undefined && pick([true, false])) return document.createAlias(equal as any);
    seen.set(json, node);
    if (isCollection(node)) node.flow = sometimes();
    else if (typeof node.value === 'string' && node.value !== '' && sometimes())
      node.type = pick(['QUOTE_DOUBLE', 'QUOTE_SINGLE', 'BLOCK_LITERAL'] as const);
    if (isScalar(node) && sometimes()) node.comment = ' note';
    return undefined;
  });
  return document.toString({
    directives: false,
    indent: pick([2, 4]),
    indentSeq: pick([true, false]),
    nullStr: /[[,]null/.test(JSON.stringify(object)) ? '~' : pick(['', '~', 'null']),
    lineWidth: pick([0, 60]),
  });
}
