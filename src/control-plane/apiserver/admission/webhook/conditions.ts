import type { ResourceDefinition } from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall } from '../../call.ts';
import { isSelected } from '../dynamic/selectors.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import { forbid } from '../forbidden.ts';
import { matchConditionsHold } from '../policy/match-conditions.ts';
import { requestInput } from '../policy/request-input.ts';
import type { Invocation } from './hook-source.ts';
import type { Hook } from './hooks.ts';
import type { ReviewedObjects } from '../dynamic/review.ts';

/** Checks all that needs no waiting. If the webhook needs another version, its conditions are checked later. */
export function mayBeWanted(
  sources: DynamicSources,
  { hook, definition }: Invocation,
  call: AdmissionCall,
  objects: ReviewedObjects,
): boolean {
  if (!isSelected(hook, sources.namespaces, call, objects)) return false;
  return definition !== call.definition || conditionsHold(sources, hook, call, definition, objects);
}

/**
 * True if all match conditions of a webhook are true. The objects must have the version that its rule names. Throws 403
 * if a condition fails and failures are not ignored. Kubernetes: generic.Webhook.ShouldCallHook.
 */
export function conditionsHold(
  sources: DynamicSources,
  hook: Hook,
  call: AdmissionCall,
  rule: ResourceDefinition,
  objects: ReviewedObjects,
): boolean {
  if (!hook.hasConditions) return true;
  const matched = matchConditionsHold(
    hook.conditions(),
    { ...requestInput(sources, call, rule, objects), params: null },
    hook.ignoresFailure,
  );
  if (matched.error !== undefined) throw forbid(call, matched.error);
  return matched.matches;
}
