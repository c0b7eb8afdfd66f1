import { serverText } from '../../../../base/index.ts';
import { definitions } from './noted-resources.ts';

type Webhook = { readonly clientConfig?: { readonly url?: unknown } } | null | undefined;

interface WithWebhooks {
  readonly webhooks?: unknown;
  readonly spec?: { readonly conversion?: { readonly webhook?: Webhook } };
}

/** The end of the message that refuses such an object. */
export const webhookUrlRefusal: string = serverText(
  'what comes from a folder may name a webhook by its url only after you trust the folder',
);

/** True for the resources whose objects can name a webhook. */
export function hasWebhooks(resource: string): boolean {
  return resource === definitions.resource || /^(mutating|validating)webhookconfigurations$/.test(resource);
}

/**
 * True if an object of such a resource names a webhook by its URL. The API server calls a URL over the machine's
 * network, but a Service only over the simulated one. The object need not be valid.
 */
export function hasWebhookUrl(object: object | undefined): boolean {
  const { webhooks, spec } = (object ?? {}) as WithWebhooks;
  const all: readonly Webhook[] = [...(Array.isArray(webhooks) ? webhooks : []), spec?.conversion?.webhook];
  return all.some((webhook) => Boolean(webhook?.clientConfig?.url));
}
