import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { runAdmit, runValidate } from '../admission/index.ts';
import type { AdmissionOperation, Call } from '../call.ts';
import type { RegistryDeps } from './deps.ts';

/** Runs the plugins that may change the object. Returns a promise only if one of them has to wait. */
export function admitted(
  deps: RegistryDeps,
  call: Call,
  operation: AdmissionOperation,
  name: string,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): KubernetesObject | Promise<KubernetesObject> {
  call.operation = operation;
  call.objectName = name;
  call.reinvocation = undefined;
  return runAdmit(deps.admission.stepsFor(call), call, object, old);
}

/** Runs the plugins that only check the object. Returns undefined if none of them has to wait. */
export function validated(
  deps: RegistryDeps,
  call: Call,
  operation: AdmissionOperation,
  name: string,
  object: KubernetesObject | undefined,
  old: KubernetesObject | undefined,
): Promise<void> | undefined {
  call.operation = operation;
  call.objectName = name;
  return runValidate(deps.admission.stepsFor(call), call, object, old);
}
