import {
  apiVersionOf,
  builtinResources,
  decodeBody,
  type FieldError,
  type KubernetesObject,
  type Pod,
  type ResourceDefinition,
  schemaOf,
} from '../../../kubernetes/api/index.ts';

const definitions = new Map(
  builtinResources.map((definition) => [kindKey(apiVersionOf(definition), definition.kind), definition]),
);

/**
 * Checks an object with the API server's own rules for its kind. What depends on other objects or on the cluster's
 * settings is left to the API server.
 */
export function findFieldErrors(body: unknown): readonly FieldError[] {
  const { apiVersion, kind } = body as Partial<KubernetesObject>;
  const definition = definitions.get(kindKey(apiVersion ?? '', kind ?? ''));
  const schema = definition === undefined ? undefined : schemaOf(definition.schema);
  if (definition === undefined || schema === undefined || definition.computed === true) return [];
  try {
    const { object } = decodeBody(body, schema, 'Ignore');
    const { strategy } = definition;
    return strategy.validateCreate(
      strategy.prepareForCreate(admitted(strategy.defaults(withIdentity(object, definition)))),
    );
  } catch {
    return []; // it cannot be read as this kind: the API server says why
  }
}

/**
 * The server sets the uid, the namespace and a generated name before it checks an object. It removes the namespace of a
 * kind that has none.
 */
function withIdentity(object: KubernetesObject, { namespaced }: ResourceDefinition): KubernetesObject {
  const { namespace, ...metadata } = object.metadata;
  return {
    ...object,
    metadata: {
      ...metadata,
      uid: 'not-known-yet',
      ...(namespaced ? { namespace: namespace ?? 'default' } : {}),
      ...(metadata.name === undefined && metadata.generateName !== undefined
        ? { name: `${metadata.generateName}xxxxx` }
        : {}),
    },
  };
}

/**
 * Admission gives each pod a service account, and a volume with its token needs one. No rule asks for the other fields
 * that admission sets: priority, tolerations, default classes.
 */
function admitted(object: KubernetesObject): KubernetesObject {
  if (object.apiVersion !== 'v1' || object.kind !== 'Pod') return object;
  const pod = object as Pod;
  const serviceAccountName = pod.spec.serviceAccountName || 'default';
  return { ...pod, spec: { ...pod.spec, serviceAccountName } } as KubernetesObject;
}

function kindKey(apiVersion: string, kind: string): string {
  return `${apiVersion} ${kind}`;
}
