import { annotate, type AdmissionCall } from '../../call.ts';
import { newInternalError } from '../../errors.ts';
import type { AdmissionPlugin } from '../chain.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import { inVersions } from '../dynamic/versions.ts';
import { callHook } from '../webhook/call-hook.ts';
import { conditionsHold, mayBeWanted } from '../webhook/conditions.ts';
import { hookSource, type Invocation } from '../webhook/hook-source.ts';
import { isExempt } from '../dynamic/kinds.ts';
import { type ReviewedObjects, reviewedObjects } from '../dynamic/review.ts';

/** Asks matching webhooks, all at once, whether an object is allowed. Kubernetes: plugin/webhook/validating. */
export function validatingAdmissionWebhook(sources: DynamicSources): AdmissionPlugin {
  const invocationsFor = hookSource(sources, 'validating');
  return {
    name: 'ValidatingAdmissionWebhook',
    handles: (definition) => !isExempt(definition),
    validate(call, given, old) {
      const invocations = invocationsFor(call);
      if (invocations.length === 0) return undefined;
      const objects = reviewedObjects(call, given, old);
      const wanted = invocations.filter((each) => mayBeWanted(sources, each, call, objects));
      return wanted.length === 0 ? undefined : askAll(sources, call, wanted, objects);
    },
  };
}

async function askAll(
  sources: DynamicSources,
  call: AdmissionCall,
  invocations: readonly Invocation[],
  objects: ReviewedObjects,
): Promise<void> {
  const versions = invocations.map(({ definition }) => definition);
  const objectsIn = await inVersions(sources, call, objects, versions);
  const wanted = invocations.filter(
    ({ hook, definition }) =>
      definition === call.definition || conditionsHold(sources, hook, call, definition, objectsIn(definition)),
  );
  const refusals = await Promise.all(
    wanted.map(async ({ hook, definition }, index) => {
      const outcome = await callHook(sources, hook, call, definition, objectsIn(definition), false);
      if (outcome.type === 'allowed') return undefined;
      if (outcome.type === 'rejected') return outcome.error;
      if (!hook.ignoresFailure) return newInternalError(outcome.message);
      annotate(call, `failed-open.validation.webhook.admission.k8s.io/round_0_index_${index}`, hook.name);
      return undefined;
    }),
  );
  const first = refusals.find((refusal) => refusal !== undefined);
  if (first !== undefined) throw first;
}
