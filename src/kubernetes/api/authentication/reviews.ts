import { defineRequest, noErrors } from '../define-resource.ts';
import { validateTokenSeconds } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import type { AuthenticationV1TokenRequest, SelfSubjectReview, TokenReview } from '../types.ts';

/** Asks who owns a token. Kubernetes: pkg/registry/authentication/tokenreview. */
export const tokenReviews = defineRequest<TokenReview>({
  group: 'authentication.k8s.io',
  resource: 'tokenreviews',
  kind: 'TokenReview',
  namespaced: false,
  validateCreate: () => noErrors,
});

/** Asks who the current user is. Kubernetes: pkg/registry/authentication/selfsubjectreview. */
export const selfSubjectReviews = defineRequest<SelfSubjectReview>({
  group: 'authentication.k8s.io',
  resource: 'selfsubjectreviews',
  kind: 'SelfSubjectReview',
  namespaced: false,
  validateCreate: () => noErrors,
});

/** How many seconds a token is valid if the request does not specify it. */
const defaultExpirationSeconds = 3600;

/** Kubernetes: pkg/apis/authentication/v1, SetDefaults_TokenRequestSpec. */
export function defaultTokenRequest(request: AuthenticationV1TokenRequest): AuthenticationV1TokenRequest {
  const given = request.spec?.expirationSeconds;
  if (given !== undefined && given !== null) return request;
  return {
    ...request,
    spec: { ...request.spec, audiences: request.spec?.audiences ?? [], expirationSeconds: defaultExpirationSeconds },
  };
}

/** Kubernetes: authentication validation, ValidateTokenRequest. */
export function validateTokenRequest(request: AuthenticationV1TokenRequest): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateTokenSeconds(request.spec.expirationSeconds, 'spec.expirationSeconds', errors);
  return errors;
}
