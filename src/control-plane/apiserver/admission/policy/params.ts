import {
  apiVersionOf,
  kindText,
  type KubernetesList,
  type KubernetesObject,
  type ParamKind,
  type ParamRef,
  type ResourceDefinition,
  selectorOf,
  splitApiVersion,
  StatusError,
} from '../../../../kubernetes/api/index.ts';
import type { Transport } from '../../../../kubernetes/client/index.ts';
import type { DynamicSources } from '../dynamic/sources.ts';

/** Says that a binding is not usable because of a mistake in it or its policy. */
export class ConfigurationError extends Error {}

const noParams: readonly [null] = [null];

/** The resource of a policy's parameters, if it has any. Throws a ConfigurationError if it is not served. */
export function paramResource(sources: DynamicSources, kind: ParamKind | undefined): ResourceDefinition | undefined {
  if (kind === undefined) return undefined;
  const { apiVersion = '', kind: kindName = '' } = kind;
  const { group, version } = splitApiVersion(apiVersion);
  const definition = sources.resources
    .all()
    .find((each) => each.kind === kindName && each.group === group && each.version === version);
  if (definition === undefined)
    throw new ConfigurationError(
      `failed to find resource referenced by paramKind: '${kindText(apiVersion, kindName)}'`,
    );
  return definition;
}

/**
 * The policy is evaluated once for each of these parameters. Returns [null] if the policy has none. Returns a promise
 * only if parameters must be read. Throws or rejects with a ConfigurationError. Kubernetes: policy/generic,
 * CollectParams.
 */
export function collectParams(
  sources: DynamicSources,
  definition: ResourceDefinition | undefined,
  ref: ParamRef | undefined,
  requestNamespace: string,
): readonly (KubernetesObject | null)[] | Promise<readonly (KubernetesObject | null)[]> {
  if (definition === undefined || ref === undefined) return noParams;
  let namespace = '';
  if (definition.namespaced) {
    namespace = ref.namespace ?? requestNamespace;
    if (namespace === '')
      throw new ConfigurationError(
        'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources',
      );
  } else if ((ref.namespace ?? '') !== '') {
    throw new ConfigurationError('paramRef.namespace must not be provided for a cluster-scoped `paramKind`');
  }
  if (!ref.name && ref.selector === undefined) throw new ConfigurationError('one of name or selector must be provided');
  return readParams(sources.transport(), definition, namespace, ref).then((params) => {
    if (params.length === 0 && ref.parameterNotFoundAction === 'Deny') {
      throw new ConfigurationError('no params found for policy binding with `Deny` parameterNotFoundAction');
    }
    return params;
  });
}

async function readParams(
  transport: Transport,
  { group, version, resource, kind }: ResourceDefinition,
  namespace: string,
  { name = '', selector }: ParamRef,
): Promise<readonly KubernetesObject[]> {
  const target = { group, version, resource, ...(namespace && { namespace }) };
  if (name === '') {
    const { items } = (await transport.request({ ...target, verb: 'list' })) as KubernetesList;
    const labels = selectorOf(selector);
    return items
      .filter((item) => labels.matches(item.metadata.labels ?? {}))
      .map((item) => (item.kind === kind ? item : { ...item, apiVersion: apiVersionOf(target), kind }));
  }
  try {
    return [(await transport.request({ ...target, verb: 'get', name })) as KubernetesObject];
  } catch (error) {
    if (error instanceof StatusError && error.code === 404) return [];
    throw error;
  }
}
