import { needed, oneOf } from '../../field-checks.ts';
import { imageTag } from './image-name.ts';

/** The default pull policy: Always for :latest, otherwise IfNotPresent. */
export function defaultPullPolicy(image: string): string {
  return imageTag(image) === 'latest' ? 'Always' : 'IfNotPresent';
}

/** Kubernetes: core validation, validatePullPolicy. */
export const validatePullPolicy = needed(oneOf(['Always', 'IfNotPresent', 'Never']));
