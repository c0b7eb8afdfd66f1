import type {
  MutatingWebhookConfiguration,
  ResourceDefinition,
  ValidatingWebhookConfiguration,
} from '../../../../kubernetes/api/index.ts';
import { ByOperation, type RequestKind } from '../by-operation.ts';
import { matchedByRules } from '../dynamic/rules.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import { type Hook, hooksOf } from './hooks.ts';

/** A webhook, and the resource as its rule names it. This can be another version or group than in the request. */
export interface Invocation {
  readonly hook: Hook;
  /** The index among all webhooks, as in audit annotations. */
  readonly index: number;
  readonly definition: ResourceDefinition;
}

const none: readonly Invocation[] = Object.freeze([]);

/**
 * Returns a function that gives the webhooks for a request, in the order in which they are called. It finds out only
 * once for each kind of request which of them have a matching rule.
 */
export function hookSource(
  { cacheOf, equivalents }: DynamicSources,
  type: 'mutating' | 'validating',
): (request: RequestKind) => readonly Invocation[] {
  const configurations = cacheOf('admissionregistration.k8s.io', `${type}webhookconfigurations`);
  let hooks: readonly Hook[] | undefined;
  const readHooks = () =>
    (configurations.objects.list({}) as (ValidatingWebhookConfiguration | MutatingWebhookConfiguration)[]).flatMap(
      ({ metadata, webhooks = [] }) => hooksOf(metadata.name, webhooks),
    );
  const known = new ByOperation((request) =>
    (hooks ??= readHooks()).flatMap((hook, index) => {
      const definition = matchedByRules(hook, request, equivalents);
      return definition === undefined ? [] : { hook, index, definition };
    }),
  );
  configurations.onChange(() => {
    hooks = undefined;
    known.forget();
  });
  return (request) => (configurations.objects.size === 0 ? none : known.get(request));
}
