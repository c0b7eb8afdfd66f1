import { validateLabelSelector, validateObjectMeta, nameIsDnsSubdomain } from '../core/object-meta.ts';
import { sameValue } from '../core/equality.ts';
import { bumpGeneration, mapShared, withFields, withGeneration } from '../core/strategy-parts.ts';
import type { Strategy } from '../definition.ts';
import { between, each, needed, oneOf, optional, validateFields } from '../field-checks.ts';
import { duplicate, invalid, notSupported, required, type FieldError } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { dns1035LabelErrors, dns1123SubdomainErrors } from '../names.ts';
import type { MutatingWebhook, ValidatingWebhook } from '../types.ts';
import { defaultServiceReference, validateClientConfig } from './client-config.ts';
import { validateMatchConditions } from './match-conditions.ts';
import { everything } from './match-resources.ts';
import { defaultRules, validateRuleWithOperations } from './operation-rules.ts';
import { staticSuffixWarnings } from './static-suffix.ts';
import { failurePolicies, matchPolicies, reinvocationPolicies } from './supported.ts';

type Webhook = ValidatingWebhook & Pick<MutatingWebhook, 'reinvocationPolicy'>;
type Configuration = KubernetesObject & { readonly webhooks?: readonly Webhook[] };

const reviewVersions: readonly string[] = ['v1', 'v1beta1'];
const sideEffectClasses: readonly string[] = ['None', 'NoneOnDryRun', 'Some', 'Unknown'];
const harmlessClasses: readonly string[] = ['None', 'NoneOnDryRun'];

/** Exceptions for webhooks that were stored under older rules. Kubernetes: admissionregistration, validationOptions. */
interface WebhookOptions {
  readonly ignoreMatchConditions: boolean;
  readonly noSideEffects: boolean;
  readonly recognizedReviewVersion: boolean;
  readonly uniqueNames: boolean;
  readonly anyLabelValues: boolean;
  readonly storedConditions: ReadonlySet<string>;
}

const forNewWebhooks: WebhookOptions = {
  ignoreMatchConditions: false,
  noSideEffects: true,
  recognizedReviewVersion: true,
  uniqueNames: true,
  anyLabelValues: false,
  storedConditions: new Set(),
};

/** The rules for both kinds of webhook configurations. Only mutating webhooks have a reinvocationPolicy. */
export function webhookStrategy<T extends Configuration>(mutating: boolean): Strategy<T> {
  return {
    defaults(configuration) {
      if (configuration.webhooks === undefined) return configuration;
      const webhooks = mapShared(configuration.webhooks, (webhook) => defaultWebhook(webhook, mutating));
      return webhooks === configuration.webhooks ? configuration : { ...configuration, webhooks };
    },
    prepareForCreate: (configuration) => withGeneration(configuration, 1),
    prepareForUpdate: (next, old) => bumpGeneration(next, old, !sameValue(next.webhooks, old.webhooks)),
    validateCreate: (configuration) => validateConfiguration(configuration, mutating, forNewWebhooks),
    validateUpdate: (next, old) =>
      validateConfiguration(next, mutating, optionsForUpdate(next.webhooks ?? [], old.webhooks ?? [])),
    warnings: staticSuffixWarnings,
    allowUnconditionalUpdate: false,
    allowCreateOnUpdate: false,
  };
}

/** Kubernetes: SetDefaults_ValidatingWebhook, SetDefaults_MutatingWebhook. */
function defaultWebhook(webhook: Webhook, mutating: boolean): Webhook {
  const { clientConfig: config, rules } = webhook;
  return withFields(webhook, {
    clientConfig: config?.service && withFields(config, { service: defaultServiceReference(config.service) }),
    rules: rules && defaultRules(rules),
    failurePolicy: webhook.failurePolicy ?? 'Fail',
    matchPolicy: webhook.matchPolicy ?? 'Equivalent',
    namespaceSelector: webhook.namespaceSelector ?? everything,
    objectSelector: webhook.objectSelector ?? everything,
    timeoutSeconds: webhook.timeoutSeconds ?? 10,
    reinvocationPolicy: mutating ? (webhook.reinvocationPolicy ?? 'Never') : undefined,
  });
}

/** Kubernetes: admissionregistration validation, validateValidatingWebhookConfiguration and its mutating twin. */
function validateConfiguration(configuration: Configuration, mutating: boolean, options: WebhookOptions): FieldError[] {
  const errors = validateObjectMeta(configuration.metadata, false, nameIsDnsSubdomain);
  const names = new Set<string>();
  configuration.webhooks?.forEach((webhook, index) => {
    const path = `webhooks[${index}]`;
    validateWebhook(webhook, path, mutating, options, errors);
    validateReviewVersions(
      webhook.admissionReviewVersions ?? [],
      `${path}.admissionReviewVersions`,
      options.recognizedReviewVersion,
      errors,
    );
    if (!options.uniqueNames || !webhook.name) return;
    if (names.has(webhook.name)) errors.push(duplicate(`${path}.name`, webhook.name));
    names.add(webhook.name);
  });
  return errors;
}

function validateWebhook(
  webhook: Webhook,
  path: string,
  mutating: boolean,
  options: WebhookOptions,
  errors: FieldError[],
): void {
  validateFields(webhook, path, errors, {
    name: needed(validateFullyQualifiedName),
    rules: each(validateRuleWithOperations),
    failurePolicy: optional(oneOf(failurePolicies)),
    matchPolicy: optional(oneOf(matchPolicies)),
  });
  const classes = options.noSideEffects ? harmlessClasses : sideEffectClasses;
  if (webhook.sideEffects === undefined)
    errors.push(required(`${path}.sideEffects`, `must specify one of ${classes.join(', ')}`));
  else if (!classes.includes(webhook.sideEffects))
    errors.push(notSupported(`${path}.sideEffects`, webhook.sideEffects, classes));
  validateFields(webhook, path, errors, {
    timeoutSeconds: optional(between(1, 30, 'the timeout value must be between 1 and 30 seconds')),
  });
  for (const field of ['namespaceSelector', 'objectSelector'] as const) {
    const selector = webhook[field];
    if (selector === undefined) continue;
    const problems: FieldError[] = [];
    validateLabelSelector(selector, `${path}.${field}`, problems);
    for (const problem of problems) if (!options.anyLabelValues || !isLabelValue(problem.field)) errors.push(problem);
  }
  if (mutating) validateFields(webhook, path, errors, { reinvocationPolicy: optional(oneOf(reinvocationPolicies)) });
  validateClientConfig(webhook.clientConfig ?? {}, `${path}.clientConfig`, errors);
  if (!options.ignoreMatchConditions) {
    validateMatchConditions(
      webhook.matchConditions,
      `${path}.matchConditions`,
      { hasParams: false, stored: options.storedConditions },
      errors,
    );
  }
}

function isLabelValue(field: string): boolean {
  return /\.values\[\d+\]$/.test(field);
}

/** Checks that a name is a domain with at least three labels. Kubernetes: validation.IsFullyQualifiedName. */
function validateFullyQualifiedName(name: string, path: string, errors: FieldError[]): void {
  const problems = dns1123SubdomainErrors(name);
  if (problems.length > 0) errors.push(invalid(path, name, problems.join(',')));
  else if (name.split('.').length < 3)
    errors.push(invalid(path, name, 'should be a domain with at least three segments separated by dots'));
}

/** Kubernetes: admissionregistration validation, validateAdmissionReviewVersions. */
function validateReviewVersions(
  versions: readonly string[],
  path: string,
  recognized: boolean,
  errors: FieldError[],
): void {
  if (versions.length === 0) {
    errors.push(required(path, `must specify one of ${reviewVersions.join(', ')}`));
    return;
  }
  const seen = new Set<string>();
  versions.forEach((version, index) => {
    if (seen.has(version)) {
      errors.push(invalid(`${path}[${index}]`, version, 'duplicate version'));
      return;
    }
    seen.add(version);
    for (const text of dns1035LabelErrors(version)) errors.push(invalid(`${path}[${index}]`, version, text));
  });
  if (recognized && !isRecognized(versions))
    errors.push(invalid(path, versions, `must include at least one of ${reviewVersions.join(', ')}`));
}

function isRecognized(versions: readonly string[]): boolean {
  return versions.some((version) => reviewVersions.includes(version));
}

/**
 * A newer rule applies to an update only if all stored webhooks already follow it.
 * Kubernetes: ValidateValidatingWebhookConfigurationUpdate.
 */
function optionsForUpdate(next: readonly Webhook[], old: readonly Webhook[]): WebhookOptions {
  return {
    ignoreMatchConditions:
      next.length === old.length &&
      old.every((webhook, index) => sameValue(webhook.matchConditions, next[index]?.matchConditions)),
    noSideEffects: old.every(({ sideEffects }) => sideEffects !== undefined && harmlessClasses.includes(sideEffects)),
    recognizedReviewVersion: old.every(
      ({ admissionReviewVersions: versions = [] }) => versions.length === 0 || isRecognized(versions),
    ),
    uniqueNames: new Set(old.map(({ name }) => name)).size === old.length,
    anyLabelValues: old.some(hasSelectorProblem),
    storedConditions: new Set(
      old.flatMap(({ matchConditions = [] }) => matchConditions.map(({ expression }) => expression)),
    ),
  };
}

function hasSelectorProblem({ namespaceSelector, objectSelector }: Webhook): boolean {
  const problems: FieldError[] = [];
  if (namespaceSelector !== undefined) validateLabelSelector(namespaceSelector, '', problems);
  if (objectSelector !== undefined) validateLabelSelector(objectSelector, '', problems);
  return problems.length > 0;
}
