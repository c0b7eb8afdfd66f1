import { decodeExactText, encodeBase64, encodeText, messageOf } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Generator, GeneratorOptions } from './kustomization.ts';
import { isNamed, type Resource } from './resource.ts';
import type { Root } from './root.ts';

/**
 * Makes a ConfigMap or Secret, or changes one that a base has made. Kubernetes: kustomize's ConfigMapGenerator and
 * SecretGenerator.
 */
export async function generate(
  root: Root,
  kind: 'ConfigMap' | 'Secret',
  generator: Generator,
  shared: GeneratorOptions,
  resources: readonly Resource[],
): Promise<readonly Resource[]> {
  const { name, namespace, behavior = 'create', type, options = {} } = generator;
  if (!name) throw new Error(`a ${kind.toLowerCase()} must have a name`);
  const values = await readValues(root, generator);
  const texts = new Map<string, string>();
  const bytesByKey = new Map<string, string>();
  for (const [key, bytes] of values) {
    const text = decodeExactText(bytes);
    if (kind === 'Secret') texts.set(key, encodeBase64(bytes));
    else if (text !== undefined) texts.set(key, text);
    else bytesByKey.set(key, encodeBase64(bytes));
  }
  const labels = { ...shared.labels, ...options.labels };
  const annotations = { ...shared.annotations, ...options.annotations };
  const made = {
    apiVersion: 'v1',
    kind,
    metadata: {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(Object.keys(labels).length === 0 ? {} : { labels }),
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
    },
    ...(texts.size === 0 ? {} : { data: Object.fromEntries(texts) }),
    ...(bytesByKey.size === 0 ? {} : { binaryData: Object.fromEntries(bytesByKey) }),
    ...(kind === 'Secret' ? { type: type ?? 'Opaque' } : {}),
    ...((options.immutable ?? shared.immutable) ? { immutable: true } : {}),
  } as KubernetesObject & { readonly data?: object };
  const isHashed = !(options.disableNameSuffixHash ?? shared.disableNameSuffixHash ?? false);
  if (behavior === 'create') return [...resources, { object: made, names: [], isHashed }];
  const index = resources.findIndex((resource) => resource.object.kind === kind && isNamed(resource, name));
  const base = resources[index];
  if (base === undefined)
    throw new Error(
      `merging from generator: id resid.ResId{Gvk:resid.Gvk{Group:"", Version:"v1", Kind:"${kind}", isClusterScoped:false}, Name:"${name}", Namespace:"${namespace ?? ''}"} does not exist; cannot merge or replace`,
    );
  const before = base.object as typeof made;
  const object = {
    ...before,
    ...made,
    metadata: {
      ...before.metadata,
      ...made.metadata,
      name: before.metadata.name,
      ...(before.metadata.labels === undefined ? {} : { labels: { ...before.metadata.labels, ...labels } }),
    },
    ...(behavior === 'merge' ? { data: { ...before.data, ...made.data } } : {}),
  };
  return resources.with(index, { ...base, object });
}

async function readValues(
  root: Root,
  { literals = [], files: sources = [], envs = [], env }: Generator,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const values = new Map<string, Uint8Array>();
  const failed =
    (kind: string, source: string) =>
    (error: unknown): never => {
      throw new Error(`loading KV pairs: ${kind}: [${source}]: ${messageOf(error)}`);
    };
  const set = (key: string, value: Uint8Array) => {
    if (values.has(key)) throw new Error(`configmap illegally repeats the key \`${key}\``);
    values.set(key, value);
  };
  for (const source of [...(env === undefined ? [] : [env]), ...envs])
    for (const line of (await root.readText(source).catch(failed('env source files', source))).split('\n')) {
      if (/^\s*(#|$)/.test(line)) continue;
      const [, key = '', value = ''] = /^\s*([^=]*)=?(.*)$/s.exec(line) ?? [];
      set(key, encodeText(value));
    }
  for (const source of sources) {
    const [, key, path = source] = /^([^=]+)=(.+)$/.exec(source) ?? [];
    set(key ?? (path.split(/[\\/]/).at(-1) as string), await root.read(path).catch(failed('file sources', source)));
  }
  for (const literal of literals) {
    const equals = literal.indexOf('=');
    if (equals < 1) throw new Error(`invalid literal source ${literal}, expected key=value`);
    set(literal.slice(0, equals), encodeText(literal.slice(equals + 1).replace(/^["']+|["']+$/g, '')));
  }
  return values;
}
