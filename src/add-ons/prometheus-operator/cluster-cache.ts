import { decodeBase64, decodeText, ownValue } from '../../base/index.ts';
import {
  configMaps,
  type KubernetesObject,
  namespaces,
  type ResourceRef,
  secrets,
  selectorOf,
  statefulSets,
} from '../../kubernetes/api/index.ts';
import { type Informer, type InformerFactory, onEveryChange } from '../../kubernetes/client/index.ts';
import { isManaged } from './managed-objects.ts';
import {
  alertmanagers,
  podMonitors,
  prometheuses,
  prometheusRules,
  type SecretOrConfigMap,
  type SelectorPrefix,
  type Server,
  serviceMonitors,
} from './resources.ts';

/** What the operator's flags let it see. */
export interface Scope {
  readonly secretFieldSelector: string;
  includes(object: KubernetesObject): boolean;
}

/** The objects that the operator reads. */
export class ClusterCache {
  private readonly informers: InformerFactory;
  private readonly scope: Scope;
  /** The Secrets and ConfigMaps that were looked up, also missing ones, as `NAMESPACE/NAME`. */
  private readonly referenced = new Set<string>();

  /** Starts to watch. `onChange` is called for each change that may concern a Prometheus or an Alertmanager. */
  constructor(informers: InformerFactory, scope: Scope, onChange: () => void) {
    this.informers = informers;
    this.scope = scope;
    for (const ref of [prometheuses, alertmanagers, serviceMonitors, podMonitors, prometheusRules, namespaces])
      onEveryChange(this.informer<KubernetesObject>(ref), onChange);
    for (const ref of [secrets, configMaps, statefulSets])
      onEveryChange(this.informer<KubernetesObject>(ref), (object) => {
        if (isManaged(object) || this.referenced.has(nameOf(object))) onChange();
      });
  }

  /** The objects in scope, sorted, so that all replicas of the operator generate the same files. */
  list<T extends KubernetesObject>(ref: ResourceRef<T>): T[] {
    const objects = this.informer(ref).lister.list().filter(this.scope.includes);
    return objects.sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
  }

  /** The objects that a Prometheus selects. Without a namespace selector, it looks only in its own namespace. */
  select<T extends KubernetesObject>(prometheus: Server, prefix: SelectorPrefix, ref: ResourceRef<T>): T[] {
    const selector = selectorOf(prometheus.spec[`${prefix}Selector`]);
    const namespaceSelector = prometheus.spec[`${prefix}NamespaceSelector`];
    const hasNamespace = (name = ''): boolean =>
      namespaceSelector
        ? selectorOf(namespaceSelector).matches(this.informer(namespaces).lister.get(undefined, name)?.metadata.labels)
        : name === prometheus.metadata.namespace;
    return this.list(ref).filter(
      ({ metadata }) => selector.matches(metadata.labels) && hasNamespace(metadata.namespace),
    );
  }

  /** Reads a key. Undefined if the reference is empty. Throws if the key is missing and not optional. */
  readKey(namespace: string | undefined, { secret, configMap }: SecretOrConfigMap): string | undefined {
    const { name, key = '', optional } = secret ?? configMap ?? {};
    if (!name) return undefined;
    this.referenced.add(`${namespace}/${name}`);
    const holder = (secret ? this.informer(secrets) : this.informer(configMaps)).lister.get(namespace, name);
    const value = ownValue(holder?.data ?? {}, key);
    if (value !== undefined) return secret ? decodeText(decodeBase64(value) ?? new Uint8Array()) : value;
    if (optional) return undefined;
    throw new Error(`${holder ? `key "${key}" in ` : ''}${secret ? 'secret' : 'configmap'} "${name}" not found`);
  }

  /** Call this before a pass over all servers, which reads again each key that is still needed. */
  forgetReferences(): void {
    this.referenced.clear();
  }

  private informer<T extends KubernetesObject>(ref: ResourceRef<T>): Informer<T> {
    return this.informers.informer(ref, ref.kind === 'Secret' ? { fieldSelector: this.scope.secretFieldSelector } : {});
  }
}

const nameOf = ({ metadata }: KubernetesObject): string => `${metadata.namespace}/${metadata.name}`;
