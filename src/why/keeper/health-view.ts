import { differenceReason } from '../../base/index.ts';
import {
  claimNamesOf,
  type Event,
  type KubernetesObject,
  type Pod,
  type ResourceRef,
  labelServiceName,
  placeholderConditionPrefix,
  uidOnNode,
} from '../../kubernetes/api/index.ts';
import { byControllerUid, combinedPrefix, type Informer } from '../../kubernetes/client/index.ts';
import { type HealthView, type LogFacts, type PodGroup, type ViewedKinds, viewedResources } from '../index.ts';
import { releaseIn } from './stored-release.ts';

/** What the view reads from. */
export interface HealthSources {
  /** The informer of a resource. Asking for it starts its watch. */
  informer<T extends KubernetesObject>(
    ref: ResourceRef<T>,
    selection?: { readonly labelSelector: string },
  ): Informer<T>;
  /** Only the events that a field selector chooses. */
  events(fieldSelector: string): Informer<Event>;
  logOf(pod: Pod, container: string, recordUid?: string): LogFacts | undefined;
  isPast(ms: number): boolean;
  readonly isOtherCluster?: boolean;
  /** False if some objects may be missing from the informer. Default: all are there. */
  isWhole?(ref: ResourceRef<KubernetesObject>, namespace: string | undefined): boolean;
}

const bySubject = 'subject';
const byService = 'service';
const byNode = 'node';
const byHost = 'host';
const byLabel = 'label-pair';
const byPlaceholder = 'placeholder';
const byClaim = 'claim';
const byNameAndAddress = 'name-and-address';

/** The cluster as the rules of `src/why` see it, read from watches. A kind's watch starts when a rule asks for it. */
export function createHealthView(sources: HealthSources): HealthView {
  const known = <K extends keyof ViewedKinds>(kind: K) => {
    const informer = sources.informer<ViewedKinds[K]>(viewedResources[kind]);
    return informer.hasSynced ? informer.lister : undefined;
  };
  const isWhole = (kind: keyof ViewedKinds, namespace: string | undefined) =>
    sources.isWhole?.(viewedResources[kind], namespace) ?? true;
  const pods = sources.informer(viewedResources.Pod);
  pods.addControllerIndex();
  pods.addIndex(byNode, ({ spec }) => spec.nodeName);
  const slices = sources.informer(viewedResources.EndpointSlice);
  slices.addIndex(
    byService,
    ({ metadata }) => `${metadata.namespace ?? ''}/${metadata.labels?.[labelServiceName] ?? ''}`,
  );
  const events = new Map<string, Informer<Event>>();
  const eventsOf = ({ metadata }: KubernetesObject, selector: string): readonly Event[] => {
    const informer = events.get(selector) ?? sources.events(selector);
    events.set(selector, informer);
    informer.addIndex(bySubject, ({ involvedObject }) => involvedObject.uid);
    return [...new Set([metadata.uid, uidOnNode({ metadata })])]
      .flatMap((uid) => informer.lister.byIndex(bySubject, uid ?? ''))
      .toSorted(newestFirst)
      .map(asSaidFirst);
  };

  return {
    isOtherCluster: sources.isOtherCluster === true,
    list: (kind, namespace) => {
      const lister = known(kind);
      if (!isWhole(kind, namespace)) return undefined;
      // Many rules only ask whether a kind is known, so the list is made when it is read.
      return (
        lister && {
          [Symbol.iterator]: () => (namespace === undefined ? lister.list() : lister.listNamespace(namespace)).values(),
        }
      );
    },
    get: (kind, namespace, name) => known(kind)?.get(namespace, name),
    *podGroups(namespace): Iterable<PodGroup> {
      for (const controller of pods.lister.indexValues(byControllerUid)) {
        const first = pods.lister.firstByIndex(byControllerUid, controller);
        if (first === undefined || first.metadata.namespace !== namespace) continue; // all its pods are in one namespace
        if (controller.startsWith('orphans/'))
          for (const pod of pods.lister.byIndex(byControllerUid, controller)) yield { first: pod, count: 1 };
        else yield { first, count: pods.lister.countByIndex(byControllerUid, controller) };
      }
    },
    slicesOf({ metadata }) {
      return slices.hasSynced && isWhole('EndpointSlice', metadata.namespace)
        ? slices.lister.byIndex(byService, `${metadata.namespace ?? ''}/${metadata.name}`)
        : undefined;
    },
    warningsOf: (object) => eventsOf(object, 'type=Warning'),
    killsOf: (pod) => eventsOf(pod, 'reason=Killing'),
    pullsOf(pod) {
      const pulls = [...eventsOf(pod, 'reason=Pulled'), ...eventsOf(pod, 'reason=Pulling')];
      return events.get('reason=Pulled')?.hasSynced ? pulls.sort(newestFirst) : [];
    },
    differencesOf: (pod) => eventsOf(pod, `reason=${differenceReason}`),
    syncsOf: (ingress) => eventsOf(ingress, 'reason=Sync'),
    ingressesOf(host) {
      const ingresses = sources.informer(viewedResources.Ingress);
      ingresses.addIndex(byHost, ({ spec }) => [...new Set(spec?.rules?.map((rule) => `${rule.host ?? ''}/`))]);
      return ingresses.lister.byIndex(byHost, `${host}/`);
    },
    podsOf: (uid) => pods.lister.byIndex(byControllerUid, uid),
    replicaSetsOf({ metadata }) {
      const sets = sources.informer(viewedResources.ReplicaSet);
      sets.addControllerIndex();
      return sets.lister.byIndex(byControllerUid, metadata.uid);
    },
    podsOn: (node) => pods.lister.byIndex(byNode, node),
    placeholderPods() {
      if (sources.isOtherCluster) return [];
      pods.addIndex(byPlaceholder, ({ status }) =>
        status?.conditions?.some(({ type }) => type.startsWith(placeholderConditionPrefix)) ? 'yes' : undefined,
      );
      return pods.lister.byIndex(byPlaceholder, 'yes');
    },
    podsLabeled(key, value) {
      // Only a cluster with a selector that misses its pods pays for this index.
      pods.addIndex(byLabel, ({ metadata }) => Object.entries(metadata.labels ?? {}).map((label) => label.join('=')));
      return pods.lister.byIndex(byLabel, `${key}=${value}`);
    },
    podsUsing({ metadata }) {
      // Most clusters have no claim, and so never pay for this index.
      pods.addIndex(byClaim, (pod) => claimNamesOf(pod).map((name) => `${pod.metadata.namespace}/${name}`));
      return pods.lister.byIndex(byClaim, `${metadata.namespace}/${metadata.name}`);
    },
    servicesBy(nameOrAddress) {
      const services = sources.informer(viewedResources.Service);
      services.addIndex(byNameAndAddress, ({ metadata, spec }) => [metadata.name, spec.clusterIP ?? '']);
      return services.lister.byIndex(byNameAndAddress, nameOrAddress);
    },
    secretsLabeled: (labelSelector) => sources.informer(viewedResources.Secret, { labelSelector }).lister.list(),
    releaseIn,
    logOf: (pod, container, recordUid) => sources.logOf(pod, container, recordUid),
    isPast: (ms) => sources.isPast(ms),
  };
}

/** After some time, similar events are combined, and their message gets a prefix. The rules need not know. */
const asSaidFirst = (event: Event): Event =>
  event.message?.startsWith(combinedPrefix) ? { ...event, message: event.message.slice(combinedPrefix.length) } : event;
const newestFirst = (a: Event, b: Event) => timeOf(b) - timeOf(a);
const timeOf = ({ series, lastTimestamp, eventTime, metadata }: Event) =>
  Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp ?? '');
