// Makes TypeScript types for the Kubernetes API objects from the facts in src/kubernetes/api/schema/facts.json.
import { type Facts, folderOf, isStringAlias, meta, typedGroups } from './facts.ts';

const metaTypes = [
  'ObjectMeta',
  'ListMeta',
  'OwnerReference',
  'LabelSelector',
  'LabelSelectorRequirement',
  'Condition',
  'DeleteOptions',
  'Preconditions',
  'ManagedFieldsEntry',
  'Status',
  'StatusDetails',
  'StatusCause',
  'APIResource',
  'APIResourceList',
  'APIGroup',
  'APIGroupList',
  'GroupVersionForDiscovery',
  'FieldSelectorRequirement',
  'ServerAddressByClientCIDR',
  'PartialObjectMetadata',
  'ShardInfo',
];
/** Kinds without metadata. They are the requests to webhooks. */
const reviews = [
  'io.k8s.api.admission.v1.AdmissionReview',
  'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ConversionReview',
];
const metaRoots = ['Status', 'APIResourceList', 'APIGroupList', 'Condition', 'DeleteOptions'];

const primitives: Readonly<Record<string, string>> = {
  string: 'string',
  bool: 'boolean',
  byte: 'number',
  float64: 'number',
  any: 'unknown',
  'interface{}': 'unknown',
};
const specialTypes: Readonly<Record<string, string>> = {
  Time: 'string',
  MicroTime: 'string',
  Duration: 'string',
  Quantity: 'string',
  IntOrString: 'number | string',
  RawExtension: 'unknown',
  FieldsV1: 'unknown',
  UID: 'string',
  Verbs: 'readonly string[]',
  ExtraValue: 'readonly string[]',
  ResourceList: 'Readonly<Record<string, string>>',
  Object: 'unknown',
  Unknown: 'unknown',
  JSON: 'unknown',
  ObjectName: 'string',
  GroupVersionKind: '{ readonly group: string; readonly version: string; readonly kind: string }',
  GroupVersionResource: '{ readonly group: string; readonly version: string; readonly resource: string }',
  JSONSchemaPropsOrBool: 'JSONSchemaProps | boolean',
  JSONSchemaPropsOrArray: 'JSONSchemaProps | readonly JSONSchemaProps[]',
  JSONSchemaPropsOrStringArray: 'JSONSchemaProps | readonly string[]',
};
/** Fields that every object from the server has. */
const serverFilled = new Set(['name', 'uid', 'resourceVersion', 'creationTimestamp']);

/** Optional fields that are always written, even if they are empty. The types treat them as required. */
const alwaysThere = new Set(['PriorityClass.value', 'EndpointSlice.endpoints', 'TokenRequestSpec.audiences']);

const header = `/** Made by scripts/generate-types. */

export interface TypeMeta {
  readonly apiVersion?: string;
  readonly kind?: string;
}

`;

/** The text of src/kubernetes/api/generated/types.ts. */
export function generateTypes(facts: Facts): string {
  const names = shortNames(facts);
  const roots = [
    ...typedGroups.flatMap((group) =>
      Object.keys(facts.types).filter((name) => name.startsWith(folderOf(group)) && isKind(facts, name)),
    ),
    ...reviews,
    ...metaRoots.map((name) => meta + name),
  ];
  const isRoot = new Set(roots);
  const declarations = new Map<string, string>();
  const queue: string[] = [];
  const need = (name: string): string => {
    if (!declarations.has(name)) {
      declarations.set(name, '');
      queue.push(name);
    }
    return names.get(name) ?? '';
  };
  for (const root of roots) need(root);

  for (let name = queue.shift(); name !== undefined; name = queue.shift()) {
    const folder = name.slice(0, name.lastIndexOf('.'));
    const lines: string[] = [];
    const bases: string[] = [];
    for (const [field, goType, , extra] of facts.types[name] ?? []) {
      if (extra?.inline === true || field === null || field === '') {
        bases.push(goType.includes('TypeMeta') ? 'TypeMeta' : resolve(folder, goType));
        continue;
      }
      let type = resolve(folder, goType);
      const isRequired =
        extra?.required === true ||
        alwaysThere.has(`${name.slice(folder.length + 1)}.${field}`) ||
        field === 'metadata' ||
        (isRoot.has(name) && field === 'spec') ||
        (name === `${meta}ObjectMeta` && serverFilled.has(field));
      // A template's metadata has neither uid nor resourceVersion.
      const isTemplate = field === 'metadata' && !isRoot.has(name);
      if (isTemplate && type === 'ObjectMeta') type = 'Partial<ObjectMeta>';
      const key = /^[A-Za-z_$][\w$]*$/.test(field) ? field : `'${field}'`;
      lines.push(`  readonly ${key}${isRequired && !isTemplate ? '' : '?'}: ${type};`);
    }
    const heritage = bases.length === 0 ? '' : ` extends ${bases.join(', ')}`;
    declarations.set(
      name,
      `export interface ${names.get(name)}${heritage} {${lines.length === 0 ? '' : `\n${lines.join('\n')}\n`}}\n`,
    );
  }
  const byShortName = [...declarations].sort(([a], [b]) => compare(names.get(a) ?? '', names.get(b) ?? ''));
  return header + byShortName.map(([, text]) => text).join('\n');

  function resolve(folder: string, goType: string): string {
    if (goType.startsWith('*')) return resolve(folder, goType.slice(1));
    if (goType === '[]byte') return 'string';
    if (goType.startsWith('[]')) {
      const item = resolve(folder, goType.slice(2));
      return /^[\w.]+$/.test(item) ? `readonly ${item}[]` : `readonly (${item})[]`;
    }
    const map = /^map\[[^\]]+\](.*)$/.exec(goType);
    if (map !== null) return `Readonly<Record<string, ${resolve(folder, map[1] ?? '')}>>`;
    if (primitives[goType] !== undefined) return primitives[goType];
    if (/^u?int(\d+)?$/.test(goType)) return 'number';
    const special = specialTypes[goType.split('.').at(-1) ?? ''];
    if (special !== undefined) return special;
    for (const candidate of candidates(folder, goType)) {
      if (facts.types[candidate] !== undefined && names.has(candidate)) return need(candidate);
      if (facts.enums[candidate] !== undefined) return 'string';
      const alias = facts.aliases[candidate];
      if (alias !== undefined) return resolve(candidate.slice(0, candidate.lastIndexOf('.')), alias);
    }
    if (isStringAlias(goType)) return 'string';
    process.stderr.write(`generate-types: unknown type ${goType} in ${folder}\n`);
    return 'unknown';
  }
}

/** The full names that the short name of a Go type can mean in a package. */
function candidates(folder: string, goType: string): readonly string[] {
  const [alias = '', name] = goType.split('.');
  if (name === undefined) return [`${folder}.${goType}`, meta + goType];
  if (alias === 'metav1') return [meta + name];
  return [`io.k8s.api.${alias.slice(0, -2)}.v1.${name}`];
}

function isKind(facts: Facts, name: string): boolean {
  const fields = facts.types[name] ?? [];
  return (
    !name.endsWith('List') &&
    fields.some(([field]) => field === 'metadata') &&
    fields.some(([, type, , extra]) => extra?.inline === true && type.includes('TypeMeta'))
  );
}

/**
 * The names of types in types.ts, by their full names. This is the Go name; if two groups have it, the later group's
 * has the group as a prefix.
 */
function shortNames(facts: Facts): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  const used = new Set<string>();
  for (const name of Object.keys(facts.types)) {
    if (!name.startsWith(meta) || !metaTypes.includes(name.slice(meta.length))) continue;
    names.set(name, name.slice(meta.length));
    used.add(name.slice(meta.length));
  }
  for (const group of typedGroups) {
    const prefix = folderOf(group);
    for (const name of Object.keys(facts.types)) {
      if (!name.startsWith(prefix)) continue;
      const plain = name.slice(prefix.length);
      const short = used.has(plain)
        ? group
            .split('.')
            .map((part) => part.charAt(0).toUpperCase() + part.slice(1))
            .join('') + plain
        : plain;
      names.set(name, short);
      used.add(short);
    }
  }
  return names;
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
