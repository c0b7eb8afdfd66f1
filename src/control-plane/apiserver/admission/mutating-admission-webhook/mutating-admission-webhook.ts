import { jsonEqual } from '../../../../base/index.ts';
import { applyJsonPatch, type JsonPatchOperation, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { annotate, type AdmissionCall } from '../../call.ts';
import { newInternalError } from '../../errors.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { type Reinvoked, reinvokedBy } from '../dynamic/reinvoked.ts';
import { type ReviewedObjects, reviewedObjects } from '../dynamic/review.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import { callHook } from '../webhook/call-hook.ts';
import { conditionsHold, mayBeWanted } from '../webhook/conditions.ts';
import { hookSource, type Invocation } from '../webhook/hook-source.ts';
import { isExempt } from '../dynamic/kinds.ts';
import { patchFailure } from '../dynamic/patch-failure.ts';
import { isSelected } from '../dynamic/selectors.ts';
import { converted, retyped } from '../dynamic/versions.ts';

const name = 'MutatingAdmissionWebhook';

/** Calls webhooks one after the other; each may change the object. Kubernetes: admission/plugin/webhook/mutating. */
export function mutatingAdmissionWebhook(sources: DynamicSources): AdmissionPlugin {
  const invocationsFor = hookSource(sources, 'mutating');
  return {
    name,
    handles: (definition) => !isExempt(definition),
    admit(call, given, old) {
      const invocations = invocationsFor(call);
      if (invocations.length === 0) return given;
      const objects = reviewedObjects(call, given, old);
      const state = reinvokedBy(name, call);
      state.begin(objects.object);
      // Skips webhooks that don't match, so that the request needn't wait if none does.
      const first = invocations.findIndex(
        (each) => state.isDue(each.hook.uid) && mayBeWanted(sources, each, call, objects),
      );
      if (first < 0) return given;
      return mutate(sources, call, invocations.slice(first), objects, state).then((changed) => changed ?? given);
    },
  };
}

async function mutate(
  sources: DynamicSources,
  call: AdmissionCall,
  invocations: readonly Invocation[],
  { object, old }: ReviewedObjects,
  state: Reinvoked,
): Promise<KubernetesObject | undefined> {
  const { definition, subresource } = call;
  let current = object;
  let version = definition;
  for (const { hook, index, definition: rule } of invocations) {
    if (!isSelected(hook, sources.namespaces, call, { object: current, old }) || !state.isDue(hook.uid)) continue;
    current = await converted(sources, call, current, version, rule);
    version = rule;
    const objects = { object: current, old: await converted(sources, call, old, definition, rule) };
    if (!conditionsHold(sources, hook, call, rule, objects)) continue;
    const outcome = await callHook(sources, hook, call, rule, objects, true);
    if (outcome.type === 'rejected') throw outcome.error;
    let mutated = false;
    if (outcome.type === 'allowed' && outcome.patch !== undefined) {
      if (current === undefined) {
        throw newInternalError(
          `admission webhook ${JSON.stringify(hook.name)} attempted to modify the object, which is not supported for this operation`,
        );
      }
      const next = retyped(patched(current, outcome.patch), rule, subresource);
      mutated = !jsonEqual(next, current);
      if (mutated) current = next;
    }
    const key = `mutation.webhook.admission.k8s.io/round_${state.round}_index_${index}`;
    annotate(call, key, JSON.stringify({ configuration: hook.configuration, webhook: hook.name, mutated }));
    if (mutated) state.noteChange();
    if (hook.isReinvoked) state.asked.add(hook.uid);
    if (outcome.type === 'failed') {
      if (!hook.ignoresFailure) throw newInternalError(outcome.message);
      annotate(call, `failed-open.${key}`, hook.name);
    }
  }
  state.output = await converted(sources, call, current, version, definition);
  return state.output;
}

function patched(object: KubernetesObject, patch: unknown): KubernetesObject {
  try {
    return applyJsonPatch(object, patch);
  } catch {
    throw newInternalError(patchFailure(object, patch as readonly JsonPatchOperation[]));
  }
}
