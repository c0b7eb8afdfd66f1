import type { MutatingWebhook, ValidatingWebhook, WebhookClientConfig } from '../../../../kubernetes/api/index.ts';
import type { Rules } from '../dynamic/rules.ts';
import { type Selectors, selectorsOf } from '../dynamic/selectors.ts';
import type { CompiledExpression } from '../policy/compile-expression.ts';
import { compileMatchConditions } from '../policy/match-conditions.ts';

/** A webhook of a configuration, prepared for calls. */
export interface Hook extends Rules, Selectors {
  /** Configuration, name, and the number of earlier webhooks with the same name, as upstream does. */
  readonly uid: string;
  readonly name: string;
  readonly configuration: string;
  readonly client: WebhookClientConfig;
  /** The conditions are compiled when they are first needed. */
  readonly conditions: () => readonly CompiledExpression[];
  readonly hasConditions: boolean;
  readonly ignoresFailure: boolean;
  /** True if it may be called for a dry run. */
  readonly takesDryRun: boolean;
  readonly timeoutMs: number;
  readonly reviewVersion: 'v1' | 'v1beta1' | undefined;
  readonly isReinvoked: boolean;
}

const defaultTimeoutSeconds = 10;

/** The webhooks of one configuration, in order. The configuration must have its defaults. */
export function hooksOf(
  configuration: string,
  webhooks: readonly (ValidatingWebhook | MutatingWebhook)[],
): readonly Hook[] {
  const counts = new Map<string, number>();
  return webhooks.map((webhook) => {
    const { name, matchConditions = [] } = webhook;
    let compiled: readonly CompiledExpression[] | undefined;
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return {
      uid: `${configuration}/${name}/${count}`,
      name,
      configuration,
      client: webhook.clientConfig,
      rules: webhook.rules ?? [],
      matchesEquivalent: webhook.matchPolicy === 'Equivalent',
      ...selectorsOf(webhook),
      conditions: () => (compiled ??= compileMatchConditions(matchConditions)),
      hasConditions: matchConditions.length > 0,
      ignoresFailure: webhook.failurePolicy === 'Ignore',
      takesDryRun: webhook.sideEffects === 'None' || webhook.sideEffects === 'NoneOnDryRun',
      timeoutMs: (webhook.timeoutSeconds ?? defaultTimeoutSeconds) * 1000,
      reviewVersion: webhook.admissionReviewVersions.find(isKnownVersion),
      isReinvoked: 'reinvocationPolicy' in webhook && webhook.reinvocationPolicy === 'IfNeeded',
    };
  });
}

function isKnownVersion(version: string): version is 'v1' | 'v1beta1' {
  return version === 'v1' || version === 'v1beta1';
}
