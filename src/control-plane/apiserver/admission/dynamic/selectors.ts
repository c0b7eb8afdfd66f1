import {
  type KubernetesObject,
  type LabelSelector,
  type Namespace,
  type Selector,
  selectorOf,
} from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../../call.ts';
import { newNotFound } from '../../errors.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import { namespaceOf, type ReviewedObjects } from './review.ts';

const noLabels: Readonly<Record<string, string>> = Object.freeze({});

/** The selectors of a webhook or policy. Undefined matches everything. */
export interface Selectors {
  readonly namespaceSelector: Selector | undefined;
  readonly objectSelector: Selector | undefined;
}

/** Prepares the selectors. */
export function selectorsOf(given: Partial<Record<keyof Selectors, LabelSelector>>): Selectors {
  return { namespaceSelector: unlessEmpty(given.namespaceSelector), objectSelector: unlessEmpty(given.objectSelector) };
}

function unlessEmpty(selector: LabelSelector = {}): Selector | undefined {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return Object.keys(matchLabels).length === 0 && matchExpressions.length === 0 ? undefined : selectorOf(selector);
}

/**
 * True if the selectors match the request's namespace and one of its objects. Throws 404 if the namespace does not
 * exist. Kubernetes: webhook/predicates, namespace and object.
 */
export function isSelected(
  { namespaceSelector, objectSelector }: Selectors,
  namespaces: ResourceCache,
  call: AdmissionCall,
  { object, old }: ReviewedObjects,
): boolean {
  if (objectSelector !== undefined && !matchesLabels(objectSelector, object) && !matchesLabels(objectSelector, old))
    return false;
  return namespaceSelector === undefined || matchesNamespace(namespaceSelector, namespaces, call, object);
}

function matchesLabels(selector: Selector, object: KubernetesObject | undefined): boolean {
  // The options of a connection have no metadata.
  return object?.metadata !== undefined && selector.matches(object.metadata.labels ?? noLabels);
}

function matchesNamespace(
  selector: Selector,
  namespaces: ResourceCache,
  call: AdmissionCall,
  object: KubernetesObject | undefined,
): boolean {
  const { definition, subresource, operation } = call;
  const name = namespaceOf(call);
  const isNamespace = definition.resource === 'namespaces';
  // A namespace selector has no effect on objects without a namespace.
  if (name === '' && !isNamespace) return true;
  if (isNamespace && subresource === undefined && (operation === 'CREATE' || operation === 'UPDATE'))
    return matchesLabels(selector, object);
  const namespace = namespaces.objects.get('', name)?.object as Namespace | undefined;
  if (namespace === undefined) throw newNotFound({ group: '', resource: 'namespaces' }, name);
  return selector.matches(namespace.metadata.labels ?? noLabels);
}
