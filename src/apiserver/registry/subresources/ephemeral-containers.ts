import { type Pod, prepareEphemeralContainers, validatePodEphemeralContainersUpdate } from '../../../api/index.ts';
import type { SubresourceHandler } from '../handlers.ts';
import { patchObject } from '../patch.ts';
import { getObject } from '../read.ts';
import { updateObject, type UpdateRules } from '../update.ts';

const rules: UpdateRules = {
  prepare: (next, old) => prepareEphemeralContainers(next as Pod, old as Pod),
  validate: (next, old) => validatePodEphemeralContainersUpdate(next as Pod, old as Pod),
};

/** pods/…/ephemeralcontainers: adds containers for debugging. Kubernetes: EphemeralContainersREST. */
export const podEphemeralContainers: SubresourceHandler = {
  get: getObject,
  update: (deps, call, name) => updateObject(deps, call, name, rules),
  patch: (deps, call, name) => patchObject(deps, call, name, rules),
};
