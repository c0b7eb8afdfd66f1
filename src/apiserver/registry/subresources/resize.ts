import { type Pod, preparePodResize, validatePodResize } from '../../../api/index.ts';
import type { SubresourceHandler } from '../handlers.ts';
import { patchObject } from '../patch.ts';
import { getObject } from '../read.ts';
import { updateObject, type UpdateRules } from '../update.ts';

const rules: UpdateRules = {
  prepare: (next, old) => preparePodResize(next as Pod, old as Pod),
  validate: (next, old) => validatePodResize(next as Pod, old as Pod),
};

/** pods/…/resize: changes the CPU and memory of a running pod. Kubernetes: registry/core/pod/storage, ResizeREST. */
export const podResize: SubresourceHandler = {
  get: getObject,
  update: (deps, call, name) => updateObject(deps, call, name, rules),
  patch: (deps, call, name) => patchObject(deps, call, name, rules),
};
