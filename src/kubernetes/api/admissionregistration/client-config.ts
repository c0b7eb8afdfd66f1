import { parseGoUrl } from '../../../formats/index.ts';
import { between, type Check, validateDns1035Label } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { dns1123SubdomainErrors } from '../names.ts';
import type { ServiceReference, WebhookClientConfig } from '../types.ts';

const urlForm = '; desired format: https://host[/path]';

/** Checks the port of the Service behind a webhook or an APIService. */
export const validateServicePort = between(1, 65_535, 'port is not valid: must be between 1 and 65535, inclusive');

/** Fills in the default port 443 of a webhook's Service. Kubernetes: SetDefaults_ServiceReference. */
export function defaultServiceReference<T extends { readonly port?: number }>(service: T): T {
  return service.port === undefined ? { ...service, port: 443 } : service;
}

/** Checks the address of a webhook: either a URL or a Service, not both. */
export function validateClientConfig({ url, service }: WebhookClientConfig, path: string, errors: FieldError[]): void {
  if ((url === undefined) === (service === undefined))
    errors.push(required(path, 'exactly one of url or service is required'));
  else if (url !== undefined) validateWebhookUrl(url, `${path}.url`, errors);
  // Upstream swaps name and namespace here, so a missing one is reported for the other field.
  else if (service !== undefined)
    validateWebhookService({ ...service, namespace: service.name, name: service.namespace }, `${path}.service`, errors);
}

/** Kubernetes: apiserver/pkg/util/webhook, ValidateWebhookURL with HTTPS forced. */
function validateWebhookUrl(text: string, path: string, errors: FieldError[]): void {
  const url = parseGoUrl(text);
  if ('problem' in url) {
    errors.push(required(path, `url must be a valid URL: ${url.problem}${urlForm}`));
    return;
  }
  if (url.scheme !== 'https')
    errors.push(invalid(path, url.scheme, `'https' is the only allowed URL scheme${urlForm}`));
  if (url.host === '') errors.push(invalid(path, url.host, `host must be specified${urlForm}`));
  if (url.user !== undefined) errors.push(invalid(path, url.user, 'user information is not permitted in the URL'));
  if (url.fragment !== '') errors.push(invalid(path, url.fragment, 'fragments are not permitted in the URL'));
  if (url.query !== '') errors.push(invalid(path, url.query, 'query parameters are not permitted in the URL'));
}

/** Kubernetes: apiserver/pkg/util/webhook, ValidateWebhookService. */
function validateWebhookService(
  { namespace, name, path: urlPath = '', port = 0 }: ServiceReference,
  path: string,
  errors: FieldError[],
): void {
  if (!name) errors.push(required(`${path}.name`));
  if (!namespace) errors.push(required(`${path}.namespace`));
  validateServicePort(port, `${path}.port`, errors);
  if (urlPath === '' || urlPath === '/') return;
  if (urlPath === '//') {
    errors.push(invalid(`${path}.path`, urlPath, 'segment[0] may not be empty'));
    return;
  }
  if (!urlPath.startsWith('/')) errors.push(invalid(`${path}.path`, urlPath, "must start with a '/'"));
  const inner = urlPath.slice(1);
  (inner.endsWith('/') ? inner.slice(0, -1) : inner).split('/').forEach((step, index) => {
    if (step === '') errors.push(invalid(`${path}.path`, urlPath, `segment[${index}] may not be empty`));
    else
      for (const text of dns1123SubdomainErrors(step))
        errors.push(invalid(`${path}.path`, urlPath, `segment[${index}]: ${text}`));
  });
}

/** The versions of AdmissionReview and ConversionReview that the server speaks. */
export const reviewVersions: readonly string[] = ['v1', 'v1beta1'];

/** True if the server and a webhook have a version in common. */
export function hasKnownReviewVersion(versions: readonly string[]): boolean {
  return versions.some((version) => reviewVersions.includes(version));
}

/** Kubernetes: validateAdmissionReviewVersions, validateConversionReviewVersions. */
export function reviewVersionsCheck(needsKnown: boolean): Check<readonly string[]> {
  return (versions, path, errors) => {
    const seen = new Set<string>();
    versions.forEach((version, index) => {
      if (seen.has(version)) errors.push(invalid(`${path}[${index}]`, version, 'duplicate version'));
      else validateDns1035Label(version, `${path}[${index}]`, errors);
      seen.add(version);
    });
    if (needsKnown && !hasKnownReviewVersion(versions))
      errors.push(invalid(path, versions, `must include at least one of ${reviewVersions.join(', ')}`));
  };
}
