import { defineResource } from '../define-resource.ts';
import type { ValidatingWebhookConfiguration } from '../types.ts';
import { webhookColumns, webhookStrategy } from './webhook.ts';

/** Kubernetes: pkg/registry/admissionregistration/validatingwebhookconfiguration. */
export const validatingWebhookConfigurations = defineResource<ValidatingWebhookConfiguration>({
  group: 'admissionregistration.k8s.io',
  resource: 'validatingwebhookconfigurations',
  kind: 'ValidatingWebhookConfiguration',
  namespaced: false,
  categories: ['api-extensions'],
  columns: webhookColumns,
  strategy: webhookStrategy(false),
});
