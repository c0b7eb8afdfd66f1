import {
  type CustomResourceRules,
  type KubernetesObject,
  nestedInteger,
  nestedText,
  type Scale,
  withNested,
} from '../../../kubernetes/api/index.ts';
import type { Call } from '../call.ts';
import { newBadRequest, newInternalError } from '../errors.ts';
import type { SubresourceHandler } from '../registry/handlers.ts';
import { newUnsupportedPatch } from '../registry/patch-body.ts';
import { getNow, whenReadable } from '../registry/get-and-watch.ts';
import { type Scaling, writeScale } from '../registry/subresources/scale.ts';

type Paths = NonNullable<CustomResourceRules['scale']>;

/** The scale subresource of custom resources. Kubernetes: registry/customresource, ScaleREST. */
export const customScale: SubresourceHandler = {
  async get(deps, call, name) {
    await whenReadable(deps, call);
    const paths = pathsOf(call);
    const { scale, found } = scaleFrom(getNow(call, name), paths);
    if (!found)
      throw newInternalError(`the spec replicas field ${JSON.stringify(paths.specReplicasPath)} does not exist`);
    return scale;
  },
  update: (deps, call, name) => writeScale(deps, call, name, scalingOf(pathsOf(call))),
  patch(deps, call, name) {
    if (call.patchType === undefined) throw newUnsupportedPatch();
    return writeScale(deps, call, name, scalingOf(pathsOf(call)));
  },
};

function scalingOf(paths: Paths): Scaling {
  return {
    read: (object) => scaleFrom(object, paths).scale,
    write(object, wanted) {
      const { scale, found } = scaleFrom(object, paths);
      const replicas = wanted.spec?.replicas;
      if (replicas === undefined && !found)
        throw newBadRequest(`the spec replicas field ${JSON.stringify(paths.specReplicasPath)} cannot be empty`);
      return found && replicas === scale.spec.replicas
        ? object
        : (withNested(object as never, paths.specReplicasPath, replicas ?? 0) as unknown as KubernetesObject);
    },
  };
}

function pathsOf(call: Call): Paths {
  return call.definition.custom?.scale as Paths;
}

/** Kubernetes: scaleFromCustomResource. */
function scaleFrom(object: KubernetesObject, paths: Paths): { readonly scale: Scale; readonly found: boolean } {
  const value = object as unknown as Readonly<Record<string, unknown>>;
  const spec = valueOf(nestedInteger(value, paths.specReplicasPath));
  const status = valueOf(nestedInteger(value, paths.statusReplicasPath));
  const selector = paths.labelSelectorPath ? valueOf(nestedText(value, paths.labelSelectorPath)) : undefined;
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  return {
    found: spec !== undefined,
    scale: {
      kind: 'Scale',
      apiVersion: 'autoscaling/v1',
      metadata: { name, ...(namespace === undefined ? {} : { namespace }), uid, resourceVersion, creationTimestamp },
      spec: { replicas: spec ?? 0 },
      status: { replicas: status ?? 0, ...(selector ? { selector } : {}) },
    },
  };
}

function valueOf<T>(found: { readonly value: T } | { readonly error: string }): T {
  if ('error' in found) throw newInternalError(found.error);
  return found.value;
}
