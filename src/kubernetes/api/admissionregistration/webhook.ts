import type { OwnStrategy } from '../define-resource.ts';
import type { ColumnDefinition } from '../resource-definition.ts';
import { between, distinct, each, needed, oneOf, optional, present, validateFields } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { dns1123SubdomainErrors } from '../names.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { validateLabelSelector } from '../selectors/validation.ts';
import { bumpGeneration, withGeneration } from '../strategy-parts.ts';
import type { LabelSelector, MutatingWebhook, ValidatingWebhook } from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';
import {
  defaultServiceReference,
  hasKnownReviewVersion,
  reviewVersions,
  reviewVersionsCheck,
  validateClientConfig,
} from './client-config.ts';
import { matchConditionsCheck } from './match-conditions-validation.ts';
import {
  everything,
  validateFailurePolicy,
  validateMatchPolicy,
  validateReinvocationPolicy,
} from './match-resources.ts';
import { defaultRules, validateRuleWithOperations } from './operation-rules.ts';
import { staticSuffixWarnings } from './static-suffix.ts';

type Webhook = ValidatingWebhook & Pick<MutatingWebhook, 'reinvocationPolicy'>;
type Configuration = KubernetesObject & { readonly webhooks?: readonly Webhook[] };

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

export const webhookColumns: readonly ColumnDefinition<Configuration>[] = [
  nameColumn,
  column('Webhooks', 'integer', 'How many webhooks the configuration has.', ({ webhooks }) => webhooks?.length ?? 0),
  ageColumn,
];

/** The rules for both kinds of webhook configurations. Only mutating webhooks have a reinvocationPolicy. */
export function webhookStrategy<T extends Configuration>(mutating: boolean): OwnStrategy<T> {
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
  const validateDistinct = distinct();
  configuration.webhooks?.forEach((webhook, index) => {
    validateWebhook(webhook, `webhooks[${index}]`, mutating, options, errors);
    if (options.uniqueNames && webhook.name) validateDistinct(webhook.name, `webhooks[${index}].name`, errors);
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
  const classes = options.noSideEffects ? harmlessClasses : sideEffectClasses;
  const validateSelector = optional(options.anyLabelValues ? validateSelectorButValues : validateLabelSelector);
  validateFields(webhook, path, errors, {
    name: needed(validateFullyQualifiedName),
    rules: each(validateRuleWithOperations),
    failurePolicy: optional(validateFailurePolicy),
    matchPolicy: optional(validateMatchPolicy),
    sideEffects: present(oneOf(classes), `must specify one of ${classes.join(', ')}`),
    timeoutSeconds: optional(between(1, 30, 'the timeout value must be between 1 and 30 seconds')),
    namespaceSelector: validateSelector,
    objectSelector: validateSelector,
    ...(mutating && { reinvocationPolicy: optional(validateReinvocationPolicy) }),
    clientConfig: (config, at) => validateClientConfig(config ?? {}, at, errors),
    ...(!options.ignoreMatchConditions &&
      webhook.matchConditions && { matchConditions: matchConditionsCheck(false, options.storedConditions) }),
    admissionReviewVersions: needed(
      reviewVersionsCheck(options.recognizedReviewVersion),
      `must specify one of ${reviewVersions.join(', ')}`,
    ),
  });
}

function validateSelectorButValues(selector: LabelSelector, path: string, errors: FieldError[]): void {
  const problems: FieldError[] = [];
  validateLabelSelector(selector, path, problems);
  for (const problem of problems) if (!/\.values\[\d+\]$/.test(problem.field)) errors.push(problem);
}

/** Checks that a name is a domain with at least three labels. Kubernetes: validation.IsFullyQualifiedName. */
function validateFullyQualifiedName(name: string, path: string, errors: FieldError[]): void {
  const problems = dns1123SubdomainErrors(name);
  if (problems.length > 0) errors.push(invalid(path, name, problems.join(',')));
  else if (name.split('.').length < 3)
    errors.push(invalid(path, name, 'should be a domain with at least three segments separated by dots'));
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
      ({ admissionReviewVersions: versions = [] }) => versions.length === 0 || hasKnownReviewVersion(versions),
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
