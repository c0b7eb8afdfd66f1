import {
  type FieldSelector,
  type KubernetesObject,
  parseFieldSelector,
  parseLabelSelector,
  requiredValue,
} from '../../../kubernetes/api/index.ts';
import type { RequestQuery } from '../../../kubernetes/client/index.ts';
import { newBadRequest } from '../errors.ts';
import type { Selection } from '../watchcache/index.ts';
import { type Endpoint, present } from './endpoint.ts';

/** Caches have an index for this field. */
const indexedField = 'spec.nodeName';

/** What a list, watch or deletecollection selects. Throws a BadRequest with upstream's message. */
export function compileSelection(
  endpoint: Endpoint,
  namespace: string,
  pathName: string | undefined,
  query: RequestQuery,
): Selection {
  const { definition } = endpoint;
  const inNamespace = definition.namespaced ? (namespace === '' ? {} : { namespace }) : { namespace: '' };
  if (pathName === undefined && !query.labelSelector && !query.fieldSelector) return inNamespace;
  const labels = query.labelSelector ? parseLabelSelector(query.labelSelector) : undefined;
  const fields = query.fieldSelector ? parseFieldSelector(query.fieldSelector) : undefined;
  if (fields !== undefined) checkFields(endpoint, fields);
  const name = pathName ?? (fields === undefined ? undefined : requiredValue(fields, 'metadata.name'));
  const fieldNamespace = fields === undefined ? undefined : requiredValue(fields, 'metadata.namespace');
  const node =
    fields !== undefined && indexedField in definition.selectableFields
      ? requiredValue(fields, indexedField)
      : undefined;
  const matchesFields =
    fields === undefined || fields.requirements.length === 0 ? undefined : compileFields(endpoint, fields);
  // If a webhook converts the objects, the selector reads the stored version.
  const convert =
    endpoint.conversion !== undefined && endpoint.conversion.remote === undefined && matchesFields !== undefined;
  const matches = (object: KubernetesObject): boolean => {
    if (labels !== undefined && !labels.matches(object.metadata.labels)) return false;
    return matchesFields === undefined || matchesFields(convert ? present(endpoint, object) : object);
  };
  return {
    ...inNamespace,
    ...(inNamespace.namespace === undefined && fieldNamespace !== undefined ? { namespace: fieldNamespace } : {}),
    ...(name === undefined ? {} : { name }),
    ...(node === undefined ? {} : { indexed: { field: indexedField, value: node } }),
    ...((labels === undefined || labels.empty) && matchesFields === undefined ? {} : { matches }),
  };
}

/** Kubernetes: each kind's AddFieldLabelConversionFunc; for kinds without one, runtime.DefaultMetaV1FieldSelectorConversion. */
function checkFields(endpoint: Endpoint, selector: FieldSelector): void {
  const { selectableFields } = endpoint.definition;
  for (const { field } of selector.requirements) {
    if (field === 'metadata.name' || field === 'metadata.namespace' || Object.hasOwn(selectableFields, field)) continue;
    if (Object.keys(selectableFields).length > 0 || endpoint.definition.custom !== undefined)
      throw newBadRequest(`field label not supported: ${field}`);
    throw newBadRequest(
      `${JSON.stringify(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`,
    );
  }
}

/** Returns a quick function for a single field, because kubelets and kubectl use that. */
function compileFields(endpoint: Endpoint, selector: FieldSelector): (object: KubernetesObject) => boolean {
  const checks = selector.requirements.map(({ field, operator, value }) => {
    const read = readerOf(endpoint, field);
    return operator === '='
      ? (object: KubernetesObject) => read(object) === value
      : (object: KubernetesObject) => read(object) !== value;
  });
  const [first] = checks;
  return checks.length === 1 && first !== undefined ? first : (object) => checks.every((check) => check(object));
}

function readerOf(endpoint: Endpoint, field: string): (object: KubernetesObject) => string {
  if (field === 'metadata.name') return (object) => object.metadata.name;
  if (field === 'metadata.namespace') return (object) => object.metadata.namespace ?? '';
  return endpoint.definition.selectableFields[field] as (object: KubernetesObject) => string;
}
