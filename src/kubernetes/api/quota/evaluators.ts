import { storageClassOf } from '../core/access-modes.ts';
import { addQuantities, compareQuantities, parseQuantity, type Quantity } from '../quantity.ts';
import type {
  PersistentVolumeClaim,
  ResourceV1ResourceClaim,
  ScopedResourceSelectorRequirement,
  Service,
} from '../types.ts';
import { podEvaluator } from './pod-evaluator.ts';
import {
  objectCountEvaluator,
  objectCountName,
  type QuotaEvaluator,
  selectorMatches,
} from './object-counts-and-scopes.ts';
import { type Amounts, countOf, zero } from './resource-list.ts';

const serviceCount = objectCountName('', 'services');
const serviceNames: readonly string[] = [serviceCount, 'services', 'services.nodeports', 'services.loadbalancers'];

/** Kubernetes: pkg/quota/v1/evaluator/core/services.go. */
const serviceEvaluator: QuotaEvaluator = {
  matchingResources: (names) => names.filter((name) => serviceNames.includes(name)),
  matchesScope: undefined,
  usage(object) {
    const { type, ports = [], allocateLoadBalancerNodePorts } = (object as Service).spec;
    const isBalancer = type === 'LoadBalancer';
    // Node ports are allocated later, so the ports that will get one count.
    const counted =
      isBalancer && allocateLoadBalancerNodePorts === false
        ? ports.filter(({ nodePort }) => (nodePort ?? 0) !== 0)
        : isBalancer || type === 'NodePort'
          ? ports
          : [];
    return new Map([
      [serviceCount, countOf(1)],
      ['services', countOf(1)],
      ['services.loadbalancers', countOf(isBalancer ? 1 : 0)],
      ['services.nodeports', countOf(counted.length)],
    ]);
  },
  updates: {
    subresources: [],
    admitted: () => true,
    replenishes: (next, old) => quotaType(next as Service) !== quotaType(old as Service),
  },
};

const quotaType = ({ spec: { type } }: Service): string => (type === 'NodePort' || type === 'LoadBalancer' ? type : '');

const claimCount = objectCountName('', 'persistentvolumeclaims');
const claimNames: readonly string[] = ['persistentvolumeclaims', 'requests.storage'];
const classSuffix = '.storageclass.storage.k8s.io/';
const nano = 1_000_000_000n;

/** Kubernetes: pkg/quota/v1/evaluator/core/persistent_volume_claims.go. */
const volumeClaimEvaluator: QuotaEvaluator = {
  matchingResources: (names) =>
    names.filter(
      (name) =>
        name === claimCount || claimNames.includes(name) || claimNames.some((own) => name.endsWith(classSuffix + own)),
    ),
  matchesScope(selector, object) {
    return (
      selector.scopeName === 'VolumeAttributesClass' &&
      matchesAttributesClass(selector, object as PersistentVolumeClaim)
    );
  },
  usage(object) {
    const claim = object as PersistentVolumeClaim;
    const usage = new Map<string, Quantity>([
      ['persistentvolumeclaims', countOf(1)],
      [claimCount, countOf(1)],
    ]);
    const storageClass = storageClassOf(claim);
    if (storageClass !== '') usage.set(`${storageClass}${classSuffix}persistentvolumeclaims`, countOf(1));
    const storage = storageOf(claim);
    if (storage === undefined) return usage;
    usage.set('requests.storage', storage);
    if (storageClass !== '') usage.set(`${storageClass}${classSuffix}requests.storage`, storage);
    return usage;
  },
  updates: {
    subresources: ['status'],
    admitted: (subresource, next, old) =>
      subresource === '' || claimChanged(next as PersistentVolumeClaim, old as PersistentVolumeClaim),
    replenishes: (next, old) => claimChanged(next as PersistentVolumeClaim, old as PersistentVolumeClaim),
  },
};

function matchesAttributesClass(selector: ScopedResourceSelectorRequirement, claim: PersistentVolumeClaim): boolean {
  const classes = attributesClassesOf(claim);
  return classes.length === 0
    ? selectorMatches(selector, undefined)
    : classes.some((name) => selectorMatches(selector, name));
}

function attributesClassesOf({ spec, status }: PersistentVolumeClaim): readonly string[] {
  const names = [
    spec.volumeAttributesClassName,
    status?.currentVolumeAttributesClassName,
    status?.modifyVolumeStatus?.targetVolumeAttributesClassName,
  ];
  return [...new Set(names.filter((name): name is string => name !== undefined && name !== ''))].sort();
}

/** The storage of a claim. While a volume is resized, the allocated size may be larger than the request. */
function storageOf({ spec, status }: PersistentVolumeClaim): Quantity | undefined {
  const wanted = spec.resources?.requests?.['storage'];
  if (wanted === undefined) return undefined;
  const request = parseQuantity(wanted);
  const allocatedText = status?.allocatedResources?.['storage'];
  const allocated = allocatedText === undefined ? undefined : parseQuantity(allocatedText);
  const { nanos, format } = allocated !== undefined && compareQuantities(allocated, request) > 0 ? allocated : request;
  return { nanos: nanos % nano > 0n ? (nanos / nano + 1n) * nano : nanos, format };
}

/** Kubernetes: RequiresQuotaReplenish. */
function claimChanged(next: PersistentVolumeClaim, old: PersistentVolumeClaim): boolean {
  if (next.status?.allocatedResources?.['storage'] !== old.status?.allocatedResources?.['storage']) return true;
  return attributesClassesOf(next).join() !== attributesClassesOf(old).join();
}

const deviceClaimCount = objectCountName('resource.k8s.io', 'resourceclaims');
const deviceSuffix = '.deviceclass.resource.k8s.io/devices';
/** The highest number of devices for "all devices". Kubernetes: resource.AllocationResultsMaxSize. */
const devicesMax = 32;

/**
 * It does not support extended resources of device classes.
 * Kubernetes: pkg/quota/v1/evaluator/core/resource_claims.go.
 */
const deviceClaimEvaluator: QuotaEvaluator = {
  matchingResources: (names) => names.filter((name) => name === deviceClaimCount || name.endsWith(deviceSuffix)),
  matchesScope: undefined,
  usage(object) {
    const usage = new Map<string, Quantity>([[deviceClaimCount, countOf(1)]]);
    for (const { exactly, firstAvailable } of (object as ResourceV1ResourceClaim).spec.devices?.requests ?? []) {
      const most = new Map<string, Quantity>();
      const candidates = firstAvailable?.length ? firstAvailable : exactly ? [exactly] : [];
      for (const { deviceClassName, allocationMode, count } of candidates) {
        const devices = countOf(
          allocationMode === 'ExactCount' ? (count ?? 0) : allocationMode === 'All' ? devicesMax : 0,
        );
        const name = deviceClassName + deviceSuffix;
        if (compareQuantities(devices, most.get(name) ?? zero) >= 0) most.set(name, devices);
      }
      for (const [name, devices] of most) usage.set(name, addQuantities(usage.get(name) ?? zero, devices));
    }
    return usage satisfies Amounts;
  },
  updates: { subresources: [], admitted: () => true, replenishes: () => false },
};

const special: ReadonlyMap<string, QuotaEvaluator> = new Map([
  ['pods.', podEvaluator],
  ['services.', serviceEvaluator],
  ['persistentvolumeclaims.', volumeClaimEvaluator],
  ['resourceclaims.resource.k8s.io', deviceClaimEvaluator],
  ...['configmaps', 'resourcequotas', 'replicationcontrollers', 'secrets'].map(
    (resource) => [`${resource}.`, objectCountEvaluator('', resource, resource)] as const,
  ),
]);

/**
 * Resources that quotas never count: reviews, bindings and events.
 * Kubernetes: pkg/quota/v1/install, ignoredResources.
 */
const ignored: ReadonlySet<string> = new Set([
  'bindings.',
  'componentstatuses.',
  'tokenreviews.authentication.k8s.io',
  'selfsubjectreviews.authentication.k8s.io',
  'subjectaccessreviews.authorization.k8s.io',
  'selfsubjectaccessreviews.authorization.k8s.io',
  'localsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectrulesreviews.authorization.k8s.io',
  'events.',
  'events.events.k8s.io',
]);

/** Finds the evaluator of a resource, also of custom ones. Returns undefined if quotas never count it. */
export function quotaEvaluatorOf(group: string, resource: string): QuotaEvaluator | undefined {
  const key = `${resource}.${group}`;
  if (ignored.has(key)) return undefined;
  return special.get(key) ?? objectCountEvaluator(group, resource);
}
