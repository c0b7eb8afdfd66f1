import { type ResourceDefinition, type Status, StatusError } from '../../../../kubernetes/api/index.ts';
import { annotate, type AdmissionCall, warn } from '../../call.ts';
import { newBadRequest } from '../../errors.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import type { Hook } from './hooks.ts';
import { newReview, type ReviewedObjects } from '../dynamic/review.ts';
import { readReview } from './read-review.ts';

/** A webhook's answer: allowed (perhaps with a patch), rejected, or failed if there is no usable answer. */
export type HookOutcome =
  | { readonly type: 'allowed'; readonly patch: unknown }
  | { readonly type: 'rejected'; readonly error: StatusError }
  | { readonly type: 'failed'; readonly message: string };

/** Calls one webhook, and passes on its warnings and audit annotations. Kubernetes: callHook of the two dispatchers. */
export async function callHook(
  { webhooks, random }: DynamicSources,
  hook: Hook,
  call: AdmissionCall,
  rule: ResourceDefinition,
  objects: ReviewedObjects,
  mutating: boolean,
): Promise<HookOutcome> {
  if (call.dryRun && !hook.takesDryRun) {
    return {
      type: 'rejected',
      error: newBadRequest(`admission webhook ${JSON.stringify(hook.name)} does not support dry run`),
    };
  }
  const { reviewVersion } = hook;
  const failed = (why: string): HookOutcome => ({
    type: 'failed',
    message: `failed calling webhook ${JSON.stringify(hook.name)}: ${why}`,
  });
  if (reviewVersion === undefined)
    return failed(
      'could not create admission objects: webhook does not accept known AdmissionReview versions (v1, v1beta1)',
    );
  const uid = random.uuid();
  const answer = await webhooks.call({
    config: hook.client,
    body: newReview(reviewVersion, uid, call, rule, objects),
    timeoutMs: hook.timeoutMs,
    tellsTimeout: true,
  });
  if (!answer.done)
    return failed(
      `${answer.isMisconfigured === true ? 'could not get REST client' : 'failed to call webhook'}: ${answer.message}`,
    );
  const verdict = readReview(answer.object, reviewVersion, uid, mutating);
  if (typeof verdict === 'string') return failed(verdict);
  const { allowed, patch, result, warnings, auditAnnotations } = verdict;
  for (const [key, value] of Object.entries(auditAnnotations)) annotate(call, `${hook.name}/${key}`, value);
  for (const text of warnings) warn(call, text);
  return allowed ? { type: 'allowed', patch } : { type: 'rejected', error: newRejection(hook.name, result) };
}

/** A refusal with the webhook's own message. Kubernetes: webhook/errors, ToStatusErr. */
function newRejection(name: string, result: Partial<Status> = {}): StatusError {
  const { code = 0, status = '', message = '', reason = '', details } = result;
  const explanation = message !== '' ? `: ${message}` : reason !== '' ? `: ${reason}` : ' without explanation';
  return new StatusError({
    status: status === '' || status === 'Success' ? 'Failure' : status,
    message: `admission webhook ${JSON.stringify(name)} denied the request${explanation}`,
    ...(reason === '' ? {} : { reason }),
    ...(details === undefined || details === null ? {} : { details }),
    code: code < 400 ? 400 : code,
  } as Omit<Status, 'metadata'>);
}
