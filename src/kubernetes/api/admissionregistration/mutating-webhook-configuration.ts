import { defineResource } from '../define-resource.ts';
import type { MutatingWebhookConfiguration } from '../types.ts';
import { webhookColumns, webhookStrategy } from './webhook.ts';

/** Kubernetes: pkg/registry/admissionregistration/mutatingwebhookconfiguration. */
export const mutatingWebhookConfigurations = defineResource<MutatingWebhookConfiguration>({
  group: 'admissionregistration.k8s.io',
  resource: 'mutatingwebhookconfigurations',
  kind: 'MutatingWebhookConfiguration',
  namespaced: false,
  categories: ['api-extensions'],
  columns: webhookColumns,
  strategy: webhookStrategy(true),
});
