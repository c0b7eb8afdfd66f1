// A mistyped reference leaves the object that it has meant without a link. So the report lists the objects of that kind.
import { fieldsOf, type JsonObject, textOf } from '../../../base/index.ts';
import type { DockerContainer } from '../../../kubernetes/api/index.ts';
import { type Item, looksUnhealthy, nameOfItem, nameOfObject } from './inventory.ts';

/** The kind that a field names, by itself or in its `name`. */
const kindsByField: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ConfigMap: 'configMap configMapRef configMapKeyRef',
    Secret: 'secret secretName secretRef secretKeyRef imagePullSecrets certificateRefs',
    PersistentVolumeClaim: 'claimName',
    ServiceAccount: 'serviceAccountName',
    Service: 'service serviceName backendRefs',
    Gateway: 'parentRefs',
  }).flatMap(([kind, fields]) => fields.split(' ').map((field) => [field, kind] as const)),
);
const roleKinds = ['ServiceAccount', 'Role', 'RoleBinding', 'ClusterRoleBinding'];
/** Example: postgres://me:x@db:5432 */
const hostOfUrl = /:\/\/(?:[^@/\s]{1,256}@)?([a-z][\w-]{0,62})(?![\w.@-])/;
const depthMax = 20;

/** The kinds of which the chosen items miss an object. `callers` has `namespace/name` of pods whose calls have failed. */
export function findLackingKinds(
  chosen: readonly Item[],
  all: readonly Item[],
  callers: ReadonlySet<string>,
): ReadonlySet<string> {
  const existing = new Set(all.map(nameOfItem));
  return new Set(
    chosen.flatMap((item) => {
      const isMissing = ({ kind, name }: Reference): boolean =>
        name !== 'default' && name !== 'localhost' && !existing.has(nameOfObject({ kind, name, namespace: item.home }));
      const references = referencesIn(fieldsOf(item.object, 'spec'), '', 0);
      return [...references.filter(isMissing).map(({ kind }) => kind), ...impliedKinds(item, callers)];
    }),
  );
}

/** What an item needs without naming it. */
function impliedKinds(item: Item, callers: ReadonlySet<string>): readonly string[] {
  const { kind, object, pods } = item;
  if (roleKinds.includes(kind)) return roleKinds;
  if (kind === 'Ingress') return ['IngressClass', 'Ingress'];
  if (kind === 'PersistentVolumeClaim' && looksUnhealthy(item)) return ['StorageClass', 'PersistentVolume'];
  if (kind === 'DockerContainer') return (object as DockerContainer).report?.calls?.length ? [kind] : [];
  const hasFailedCall = pods.some(({ metadata }) => callers.has(`${metadata.namespace}/${metadata.name}`));
  return hasFailedCall ? ['Service', ...roleKinds] : [];
}

interface Reference {
  readonly kind: string;
  readonly name: string;
}

function referencesIn(value: unknown, field: string, depth: number): readonly Reference[] {
  if (depth > depthMax) return [];
  if (Array.isArray(value)) return value.flatMap((each) => referencesIn(each, field, depth + 1));
  const fields = fieldsOf(value);
  const kind = field === 'scaleTargetRef' ? textOf(fields['kind']) : kindsByField.get(field);
  const name = textOf(value) || textOf(fields['name']);
  if (kind !== undefined && name !== '') return name === 'kube-root-ca.crt' ? [] : [{ kind, name }];
  const host = hostOf(value, fields);
  if (host !== undefined) return [{ kind: 'Service', name: host }];
  return Object.entries(fields).flatMap(([key, each]) => referencesIn(each, key, depth + 1));
}

/** The host of a URL or of a variable such as DB_HOST, if it has no domain. */
function hostOf(value: unknown, variable: JsonObject): string | undefined {
  if (typeof value === 'string') return hostOfUrl.exec(value)?.[1];
  return /HOST$/.test(textOf(variable['name'])) ? /^[a-z][\w-]*$/.exec(textOf(variable['value']))?.[0] : undefined;
}
