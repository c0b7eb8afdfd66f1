import { ownValue } from '../../../base/index.ts';
import { defineResource, statusSubresource } from '../define-resource.ts';
import {
  absent,
  allOf,
  atLeast,
  atMost,
  between,
  type FieldChecks,
  fields,
  oneOf,
  present,
  validateFields,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { specAndStatus, withSpecAndMetadataOf } from '../strategy-parts.ts';
import type {
  ExemptPriorityLevelConfiguration,
  LimitedPriorityLevelConfiguration,
  LimitResponse,
  PriorityLevelConfiguration,
  PriorityLevelConfigurationSpec,
  QueuingConfiguration,
} from '../types.ts';
import { withFields } from '../with-fields.ts';
import { statusErrors } from './conditions-validation.ts';
import { internalPriorityLevelSpec } from './internal-form.ts';
import { mandatoryPriorityLevels } from './mandatory.ts';

const queuesMax = 10_000_000;
/** How many bits of a hash may be used to choose queues. Kubernetes: shufflesharding.MaxHashBits. */
const hashBitsMax = 60;
/** With this annotation, an older API version could express a zero. */
const preserveZeroAnnotation = 'flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares';

/** Kubernetes: pkg/registry/flowcontrol/prioritylevelconfiguration. */
export const priorityLevelConfigurations = defineResource<PriorityLevelConfiguration>({
  group: 'flowcontrol.apiserver.k8s.io',
  resource: 'prioritylevelconfigurations',
  kind: 'PriorityLevelConfiguration',
  namespaced: false,
  subresources: [statusSubresource('PriorityLevelConfiguration')],
  resetFields: { status: [['metadata'], ['spec']] },
  columns: [
    nameColumn,
    column('Type', 'string', 'Limited, or Exempt from limits.', ({ spec }) => spec.type),
    column('NominalConcurrencyShares', 'string', "Share of the server's concurrent requests.", ({ spec }) =>
      spec.limited === undefined ? '<none>' : (spec.limited.nominalConcurrencyShares ?? 0),
    ),
    column('Queues', 'string', 'Number of queues.', ({ spec }) => queuingCell(spec, 'queues')),
    column('HandSize', 'string', 'How many queues a flow may choose among.', ({ spec }) =>
      queuingCell(spec, 'handSize'),
    ),
    column('QueueLengthLimit', 'string', 'How many requests a queue holds.', ({ spec }) =>
      queuingCell(spec, 'queueLengthLimit'),
    ),
    ageColumn,
  ],
  strategy: {
    defaults,
    ...specAndStatus<PriorityLevelConfiguration>({}),
    validateCreate: validatePriorityLevel,
    validateUpdate: validatePriorityLevel,
    prepareForStatusUpdate: withSpecAndMetadataOf,
    validateStatusUpdate: statusErrors,
  },
});

function queuingCell({ limited }: PriorityLevelConfigurationSpec, field: keyof QueuingConfiguration): number | string {
  const queuing = limited?.limitResponse?.queuing;
  return queuing === undefined ? '<none>' : (queuing[field] ?? 0);
}

/**
 * Kubernetes: SetDefaults_LimitedPriorityLevelConfiguration, SetDefaults_ExemptPriorityLevelConfiguration,
 * SetDefaults_QueuingConfiguration.
 */
function defaults(level: PriorityLevelConfiguration): PriorityLevelConfiguration {
  const limited = level.spec?.limited && defaultLimited(level.spec.limited);
  const exempt = level.spec?.exempt && defaultExempt(level.spec.exempt);
  if (limited === level.spec?.limited && exempt === level.spec?.exempt) return level;
  return { ...level, spec: { ...level.spec, ...(limited && { limited }), ...(exempt && { exempt }) } };
}

function defaultLimited(limited: LimitedPriorityLevelConfiguration): LimitedPriorityLevelConfiguration {
  const response = limited.limitResponse;
  return withFields(limited, {
    nominalConcurrencyShares: limited.nominalConcurrencyShares ?? 30,
    lendablePercent: limited.lendablePercent ?? 0,
    limitResponse: response?.queuing && withFields(response, { queuing: defaultQueuing(response.queuing) }),
  });
}

function defaultExempt(exempt: ExemptPriorityLevelConfiguration): ExemptPriorityLevelConfiguration {
  if (exempt.nominalConcurrencyShares !== undefined && exempt.lendablePercent !== undefined) return exempt;
  return {
    nominalConcurrencyShares: exempt.nominalConcurrencyShares ?? 0,
    lendablePercent: exempt.lendablePercent ?? 0,
  };
}

function defaultQueuing(queuing: QueuingConfiguration): QueuingConfiguration {
  if (queuing.queues && queuing.handSize && queuing.queueLengthLimit) return queuing;
  return {
    queues: queuing.queues || 64,
    handSize: queuing.handSize || 8,
    queueLengthLimit: queuing.queueLengthLimit || 50,
  };
}

/** Kubernetes: flowcontrol validation, ValidatePriorityLevelConfiguration. */
function validatePriorityLevel(level: PriorityLevelConfiguration): FieldError[] {
  const { metadata, spec } = level;
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  if (metadata.annotations !== undefined && Object.hasOwn(metadata.annotations, preserveZeroAnnotation)) {
    errors.push(forbidden('metadata.annotations', `annotation '${preserveZeroAnnotation}' is forbidden`));
  }
  validateSpec(metadata.name, spec, errors);
  validateFixed(metadata.name, spec, errors);
  return [...errors, ...statusErrors(level)];
}

/** The mandatory levels can't change, except spec.exempt of the level `exempt`. */
function validateFixed(name: string, spec: PriorityLevelConfigurationSpec, errors: FieldError[]): void {
  const fixed = mandatoryPriorityLevels.get(name);
  if (fixed === undefined) return;
  const [compared, text] =
    name === 'exempt' ? [{ ...spec, exempt: fixed.exempt }, " except the 'spec.exempt' field"] : [spec, ''];
  if (!sameValue(compared, fixed))
    errors.push(
      invalid('spec', internalPriorityLevelSpec(spec), `spec of '${name}'${text} must equal the fixed value`),
    );
}

function validateSpec(name: string, spec: PriorityLevelConfigurationSpec, errors: FieldError[]): void {
  const { type = '' } = spec;
  if ((name === 'exempt') !== (type === 'Exempt'))
    errors.push(invalid('spec.type', type, "must be 'Exempt' if and only if `name` is 'exempt'"));
  validateFields(spec, 'spec', errors, ownValue(specChecks, type) ?? { type: oneOf(Object.keys(specChecks)) });
}

const validateShares = atLeast(0, 'must be a non-negative integer');

/** The rules of a spec, by its type. */
const specChecks: Readonly<Record<string, FieldChecks<PriorityLevelConfigurationSpec>>> = {
  Exempt: {
    limited: absent('must be nil if the type is not Limited'),
    exempt: fields({ nominalConcurrencyShares: validateShares, lendablePercent: between(0, 100) }),
  },
  Limited: {
    exempt: absent('must be nil if the type is Limited'),
    limited: present(
      fields({
        nominalConcurrencyShares: validateShares,
        limitResponse: (response, path, errors) => validateLimitResponse(response ?? { type: '' }, path, errors),
        lendablePercent: between(0, 100),
        borrowingLimitPercent: atLeast(0, 'if specified, must be a non-negative integer'),
      }),
      'must not be empty when type is Limited',
    ),
  },
};

function validateLimitResponse(response: LimitResponse, path: string, errors: FieldError[]): void {
  validateFields(
    response,
    path,
    errors,
    ownValue(responseChecks, response.type) ?? { type: oneOf(Object.keys(responseChecks)) },
  );
}

const responseChecks: Readonly<Record<string, FieldChecks<LimitResponse>>> = {
  Queue: { queuing: present(validateQueuing, 'must not be empty if limited.limitResponse.type is Limited') },
  Reject: { queuing: absent('must be nil if limited.limitResponse.type is not Limited') },
};

/** Kubernetes: flowcontrol validation, ValidatePriorityLevelQueuingConfiguration. */
function validateQueuing(queuing: QueuingConfiguration, path: string, errors: FieldError[]): void {
  const { queues = 0, handSize = 0 } = queuing;
  const positive = atLeast(1, 'must be positive');
  validateFields(queuing, path, errors, {
    queueLengthLimit: positive,
    queues: allOf(positive, atMost(queuesMax, `must not be greater than ${queuesMax}`)),
    handSize: positive,
  });
  if (handSize <= 0) return;
  const refuse = (text: string) => errors.push(invalid(`${path}.handSize`, handSize, text));
  if (handSize > queues) refuse(`should not be greater than queues (${queues})`);
  else if (Math.ceil(Math.log2(queues) * handSize) > hashBitsMax)
    refuse(
      `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than ${hashBitsMax}`,
    );
}
