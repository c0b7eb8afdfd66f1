import { addTo } from '../../../../base/index.ts';
import {
  type KubernetesObject,
  newStatusError,
  type ResourceDefinition,
  type StatusError,
  type StatusReason,
  type ValidatingAdmissionPolicy,
} from '../../../../kubernetes/api/index.ts';
import { annotate, type AdmissionCall, warn } from '../../call.ts';
import { newForbidden } from '../../errors.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { type ReviewedObjects, reviewedObjects } from '../dynamic/review.ts';
import { inVersions } from '../dynamic/versions.ts';
import { type Invocation, invocationsOf, isReady, shownName } from '../policy/invocations.ts';
import { type AnyBinding, type PolicyHook, policySource } from '../policy/policy-source.ts';
import { requestInput } from '../policy/request-input.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import { isExempt } from '../dynamic/kinds.ts';
import { type CompiledPolicy, compilePolicy, decide, type Denial } from './verdict.ts';

type Hook = PolicyHook<ValidatingAdmissionPolicy, CompiledPolicy>;

const annotationLengthMax = 10 * 1024;
const codes: Readonly<Record<string, number>> = { Forbidden: 403, Unauthorized: 401, RequestEntityTooLarge: 413 };

/** Checks requests with ValidatingAdmissionPolicies. Kubernetes: apiserver/pkg/admission/plugin/policy/validating. */
export function validatingAdmissionPolicy(sources: DynamicSources): AdmissionPlugin {
  const hooksFor = policySource(sources, 'validating', compilePolicy);
  return {
    name: 'ValidatingAdmissionPolicy',
    handles: (definition) => !isExempt(definition),
    validate(call, given, old) {
      const hooks = hooksFor(call);
      if (hooks.length === 0) return undefined;
      const objects = reviewedObjects(call, given, old);
      const pending = hooks.flatMap((hook) => invocationsOf(sources, hook, call, objects));
      if (pending.every((each): each is Invocation<Hook> => isReady(each, call)))
        return dispatch(sources, call, pending, () => objects);
      return Promise.all(pending).then(async (invocations) => {
        const versions = invocations.map(({ matched }) => matched);
        dispatch(sources, call, invocations, await inVersions(sources, call, objects, versions));
      });
    },
  };
}

/** Kubernetes: policy/validating, dispatcher.Dispatch. */
function dispatch(
  sources: DynamicSources,
  call: AdmissionCall,
  invocations: readonly Invocation<Hook>[],
  objectsIn: (version: ResourceDefinition) => ReviewedObjects,
): void {
  let refusal: StatusError | undefined;
  const annotations = new Map<string, string[]>();
  for (const { hook, binding, matched, failure, params } of invocations) {
    const { policy, compiled } = hook;
    const deny = (message: string, reason = '') => {
      const bound = binding === undefined ? '' : ` with binding '${binding.metadata.name}'`;
      const text = `ValidatingAdmissionPolicy '${policy.metadata.name}'${bound} denied request: ${message}`;
      refusal ??= newDenial(call, objectsIn(call.definition).object, text, reason || 'Invalid');
    };
    if (failure !== undefined || binding === undefined) {
      if (policy.spec.failurePolicy !== 'Ignore') deny(failure ?? '');
      continue;
    }
    if (params.length === 0) continue;
    const input = requestInput(sources, call, matched, objectsIn(matched));
    for (const param of params) {
      const verdict = decide(policy, compiled, { ...input, params: param });
      for (const denial of verdict.denials) {
        for (const action of binding.spec.validationActions ?? []) {
          if (action === 'Deny') deny(denial.message, denial.reason);
          else if (action === 'Warn')
            warn(
              call,
              `Validation failed for ValidatingAdmissionPolicy '${policy.metadata.name}' with binding '${binding.metadata.name}': ${denial.message}`,
            );
          else if (action === 'Audit') annotateFailure(call, policy, binding, denial);
        }
      }
      for (const message of verdict.annotationErrors) deny(message);
      for (const { key, value } of verdict.auditAnnotations)
        addTo(annotations, `${policy.metadata.name}/${key}`, value.slice(0, annotationLengthMax));
    }
  }
  for (const [key, values] of annotations) annotate(call, key, [...new Set(values)].join(', '));
  if (refusal !== undefined) throw refusal;
}

function annotateFailure(
  call: AdmissionCall,
  policy: ValidatingAdmissionPolicy,
  binding: AnyBinding,
  { message, index }: Denial,
): void {
  annotate(
    call,
    'validation.policy.admission.k8s.io/validation_failure',
    JSON.stringify([
      {
        message,
        policy: policy.metadata.name,
        binding: binding.metadata.name,
        expressionIndex: index,
        validationActions: binding.spec.validationActions ?? [],
      },
    ]),
  );
}

function newDenial(
  call: AdmissionCall,
  object: KubernetesObject | undefined,
  message: string,
  reason: string,
): StatusError {
  const { status } = newForbidden(call.definition, shownName(call, object), message, { message });
  return newStatusError(codes[reason] ?? 422, reason as StatusReason, status.message ?? '', status.details);
}
