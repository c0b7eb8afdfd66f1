import { validateClientConfig } from '../admissionregistration/client-config.ts';
import { needed, oneOf, validateFields } from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../field-error.ts';
import { caBundleProblem } from './ca-bundle.ts';
import { dns1035LabelErrors } from '../names.ts';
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
  if (strategy === 'Webhook') {
    if (webhook?.clientConfig === undefined)
      errors.push(required(`${conversionPath}.webhookClientConfig`, 'required when strategy is set to Webhook'));
    else {
      const path = `${conversionPath}.webhookClientConfig`;
      const { caBundle } = webhook.clientConfig;
      validateClientConfig(webhook.clientConfig, path, errors);
      const problem = options.allowInvalidCaBundle ? undefined : caBundleProblem(caBundle);
      if (problem !== undefined) errors.push(invalid(`${path}.caBundle`, caBundle, problem));
    }
    validateReviewVersions(webhook?.conversionReviewVersions ?? [], options.requireRecognizedReviewVersion, errors);
    return;
  }
  if (webhook?.clientConfig !== undefined)
    errors.push(
      forbidden(`${conversionPath}.webhookClientConfig`, 'should not be set when strategy is not set to Webhook'),
    );
  if ((webhook?.conversionReviewVersions ?? []).length > 0)
    errors.push(
      forbidden(`${conversionPath}.conversionReviewVersions`, 'should not be set when strategy is not set to Webhook'),
    );
}

function validateReviewVersions(versions: readonly string[], requireRecognized: boolean, errors: FieldError[]): void {
  const path = `${conversionPath}.conversionReviewVersions`;
  if (versions.length === 0) {
    errors.push(required(path));
    return;
  }
  versions.forEach((version, index) => {
    if (versions.indexOf(version) < index) errors.push(invalid(`${path}[${index}]`, version, 'duplicate version'));
    else for (const text of dns1035LabelErrors(version)) errors.push(invalid(`${path}[${index}]`, version, text));
  });
  if (requireRecognized && !versions.includes('v1') && !versions.includes('v1beta1'))
    errors.push(invalid(path, versions, 'must include at least one of v1, v1beta1'));
}
