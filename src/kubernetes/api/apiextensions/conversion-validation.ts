import { reviewVersionsCheck, validateClientConfig } from '../admissionregistration/client-config.ts';
import { absent, allOf, needed, oneOf, present, validateFields } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { WebhookClientConfig } from '../types.ts';
import { caBundleProblem } from './ca-bundle.ts';
import type { UnifiedSpec } from './unified-spec.ts';
import type { ValidationOptions } from './validation-options.ts';

const conversionPath = 'spec.conversion';

/** Kubernetes: apiextensions validation, validateCustomResourceConversion. */
export function validateConversion(spec: UnifiedSpec, options: ValidationOptions, errors: FieldError[]): void {
  const { conversion } = spec;
  if (conversion === undefined) return;
  const { strategy, webhook } = conversion;
  if (strategy !== 'None' && spec.preserveUnknownFields === true)
    errors.push(invalid(`${conversionPath}.strategy`, strategy, 'must be None if spec.preserveUnknownFields is true'));
  validateFields(conversion, conversionPath, errors, { strategy: needed(oneOf(['None', 'Webhook'])) });
  // The errors have the field names of upstream's internal type.
  const parts = {
    webhookClientConfig: webhook?.clientConfig,
    conversionReviewVersions: webhook?.conversionReviewVersions,
  };
  if (strategy === 'Webhook') {
    const validateConfig = options.allowInvalidCaBundle
      ? validateClientConfig
      : allOf<WebhookClientConfig>(validateClientConfig, validateCaBundle);
    validateFields(parts, conversionPath, errors, {
      webhookClientConfig: present(validateConfig, 'required when strategy is set to Webhook'),
      conversionReviewVersions: needed(reviewVersionsCheck(options.requireRecognizedReviewVersion)),
    });
  } else {
    const notSet = absent('should not be set when strategy is not set to Webhook');
    validateFields(parts, conversionPath, errors, { webhookClientConfig: notSet });
    if (parts.conversionReviewVersions?.length)
      validateFields(parts, conversionPath, errors, { conversionReviewVersions: notSet });
  }
}

function validateCaBundle({ caBundle }: WebhookClientConfig, path: string, errors: FieldError[]): void {
  const problem = caBundleProblem(caBundle);
  if (problem !== undefined) errors.push(invalid(`${path}.caBundle`, caBundle, problem));
}
