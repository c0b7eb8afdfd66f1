import {
  configMaps,
  endpoints,
  type Ingress,
  ingressClasses,
  ingresses,
  type KubernetesObject,
  namespaces,
  oldestFirst,
  parseLabelSelector,
  type Pod,
  pods,
  type ResourceRef,
  secrets,
  type Service,
  services,
} from '../../../../kubernetes/api/index.ts';
import { ignoring, type Informer, type ReflectorSelection } from '../../../../kubernetes/client/index.ts';
import type { Tls } from '../../../../platform/index.ts';
import type { ControlLoop } from '../../shared/control-loop.ts';
import { collectMs } from '../nginx-objects.ts';
import { type ListPods, References } from '../references.ts';
import { type Flag, type Selection, selectsIngress } from './selection.ts';
import type { Settings } from './settings.ts';

/** One replica of an installed ingress-nginx. */
export interface Replica extends Pick<Selection, 'flag' | 'version'> {
  readonly namespace: string;
  readonly podName: string;
  readonly tls: Tls;
}

/** What a replica knows of its cluster. */
export interface Sources {
  readonly references: References;
  selects(ingress: Ingress): boolean;
  /** The oldest first, and of all classes. */
  ingresses(): readonly Ingress[];
  /** Those that it watches, and those of its own namespace. */
  services(): readonly Service[];
  /** Those of its own namespace. */
  pods(): readonly Pod[];
  settings(): Settings;
}

/** Splits a flag of the form NAMESPACE/NAME. Undefined if it is not set. Throws for another form. */
export function objectOfFlag({ flag }: Replica, name: Flag): readonly [namespace: string, name: string] | undefined {
  if (flag(name) === '') return undefined;
  const [, namespace, object] = /^([\w-]+)\/([\w.-]+)$/.exec(flag(name)) ?? [];
  if (namespace && object) return [namespace, object];
  throw new Error(`--${name}: invalid format (namespace/name) found in '${flag(name)}'`);
}

/** Watches only what the roles of all versions allow. Each change adds the key '' to the queue. Rejects for a bad flag. */
export async function watchSources(loop: ControlLoop, replica: Replica): Promise<Sources> {
  const { client, informers } = loop.context;
  const { flag, namespace } = replica;
  const watched = new Set<unknown>();
  const watch = <T extends KubernetesObject>(ref: ResourceRef<T>, selection?: ReflectorSelection): Informer<T> => {
    const informer = informers.informer(ref, selection);
    if (!watched.has(informer)) loop.onChange(informer, () => loop.queue.addAfter('', collectMs));
    watched.add(informer);
    return informer;
  };
  const scope = flag('watch-namespace') === '' ? {} : { namespace: flag('watch-namespace') };
  // Helm's records are large, and no Ingress needs them.
  const inScope = <T extends KubernetesObject>(ref: ResourceRef<T>): Informer<T> =>
    watch(ref, ref.kind === 'Secret' ? { ...scope, fieldSelector: 'type!=helm.sh/release.v1' } : scope);

  const config = objectOfFlag(replica, 'configmap');
  const configMap = config && watch(configMaps, { namespace: config[0], fieldSelector: `metadata.name=${config[1]}` });
  const labeled = parseLabelSelector(flag('watch-namespace-selector')).empty ? undefined : watch(namespaces);
  // A controller for one namespace may have no ClusterRole.
  const classes = (await ignoring(['Forbidden'], client.resource(ingressClasses).list())) && watch(ingressClasses);
  const serviceInformers = [inScope(services), ...(scope.namespace ? [watch(services, { namespace })] : [])];
  const [ingressInformer, podInformer] = [inScope(ingresses), watch(pods, { namespace })];
  inScope(secrets);
  await informers.waitForSync();

  // Old roles lack EndpointSlices. The watch begins with the first sticky session.
  const listPods: ListPods = (space, service, portName) =>
    (inScope(endpoints).lister.get(space, service)?.subsets ?? []).flatMap(({ addresses = [], ports = [] }) =>
      ports
        .filter(({ name = '' }) => name === portName)
        .flatMap(({ port }) => addresses.map(({ ip }) => `${ip}:${port}`)),
    );
  const selection: Selection = {
    ...replica,
    controllerOf: (name) => classes?.lister.getByKey(name)?.spec?.controller,
    labelsOf: (name) => labeled?.lister.getByKey(name)?.metadata.labels,
  };
  return {
    references: new References({ informer: inScope }, replica.tls, listPods),
    selects: (ingress) => selectsIngress(ingress, selection),
    ingresses: () => ingressInformer.lister.list().toSorted(oldestFirst),
    services: () => serviceInformers.flatMap(({ lister }) => lister.list()),
    pods: () => podInformer.lister.list(),
    settings: () => configMap?.lister.list()[0]?.data ?? {},
  };
}

/** The Service that a flag names, if it exists. */
export function serviceOfFlag(sources: Sources, replica: Replica, flag: Flag): Service | undefined {
  const [namespace, name] = objectOfFlag(replica, flag) ?? [];
  return sources.services().find(({ metadata }) => metadata.namespace === namespace && metadata.name === name);
}
