import { splitApiVersion, type Field, type ObjectSchema, type Schema } from '../../../kubernetes/api/index.ts';

/**
 * The lists that strategic merge patches merge, as `parent.field`, by the key that identifies their items. All other
 * lists are replaced. This table is much smaller than the API's schema. A test compares it with the schema.
 */
const mergedLists: Readonly<Record<string, string>> = {
  name: '.secrets .webhooks webhooks.matchConditions containers.env containerStatuses.allocatedResourcesStatus spec.containers spec.drivers spec.ephemeralContainers spec.imagePullSecrets spec.initContainers spec.matchConditions spec.resourceClaims spec.schedulingGates spec.variables spec.volumes status.resourceClaimStatuses',
  type: '.conditions status.addresses status.conditions',
  containerPort: 'containers.ports',
  devicePath: 'containers.volumeDevices',
  mountPath: 'containers.volumeMounts containerStatuses.volumeMounts',
  port: 'spec.ports',
  ip: 'spec.hostAliases status.hostIPs status.podIPs',
  uid: 'metadata.ownerReferences status.reservedFor',
  topologyKey: 'spec.topologySpreadConstraints',
  // lists of texts
  '': 'metadata.finalizers spec.podCIDRs',
};

const mergeKeys = new Map(
  Object.entries(mergedLists).flatMap(([key, places]) => places.split(' ').map((place) => [place, key] as const)),
);

/** Objects that lose all keys that the patch doesn't name (`$retainKeys`). */
const retaining = /^(spec\.volumes|spec\.resourceClaims|status\.resourceClaimStatuses|spec\.strategy)$/;

/** Exceptions: in these kinds the list is replaced, although other kinds merge the list with this name. */
const exceptions =
  /^(MutatingAdmissionPolicy spec\.variables|(ValidatingAdmissionPolicy|CertificateSigningRequest|CustomResourceDefinition) status\.conditions)$/;

const builtInGroups =
  /^(|apps|autoscaling|batch|policy|(admissionregistration|apiextensions|apiregistration|authentication|authorization|certificates|coordination|discovery|events|(flowcontrol|internal)\.apiserver|networking|node|rbac\.authorization|resource|scheduling|storage|storagemigration)\.k8s\.io)$/;

/**
 * The schema of a kind for strategic merge patches. Returns undefined for custom resources, which don't support them.
 */
export function patchSchemaOf(apiVersion: string, kind: string): ObjectSchema | undefined {
  return builtInGroups.test(splitApiVersion(apiVersion).group) ? objectBelow(kind, '') : undefined;
}

/** A schema that makes each field when it is read, because the table does not list all fields. */
function objectBelow(kind: string, parent: string): ObjectSchema {
  const fields = { get: (name: string) => fieldBelow(kind, parent, name) };
  return { type: 'object', goType: '', fields } as ObjectSchema;
}

function fieldBelow(kind: string, parent: string, name: string): Field {
  const place = `${parent.replace(/^(init|ephemeral)C/, 'c')}.${name}`;
  const items = objectBelow(kind, name);
  const mergeKey = name === 'x-kubernetes-validations' ? 'rule' : mergeKeys.get(place);
  const isMerged = mergeKey !== undefined && !exceptions.test(`${kind} ${place}`);
  const retainsKeys = retaining.test(place);
  const schema = isMerged
    ? { type: 'list', goType: '', items, mergesPatch: true, patchMergeKey: mergeKey || undefined, retainsKeys }
    : items;
  const replacedByPatch = kind === 'PodDisruptionBudget' && place === 'spec.selector';
  return { name, schema: schema as Schema, retainsKeys, replacedByPatch } as Field;
}
