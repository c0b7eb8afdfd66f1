import { ownValue } from '../../../base/index.ts';
import { defineResource } from '../define-resource.ts';
import { allOf, distinct, each, fields, validateFields, validateQualifiedName } from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../field-error.ts';
import { qualifiedNameErrors } from '../names.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { compareQuantities, isQuantity, parseQuantity, quantityMilliValue } from '../quantity.ts';
import type { LimitRange, LimitRangeItem } from '../types.ts';
import { mapShared, withField, withFields, withoutFields } from '../with-fields.ts';
import { defaultResourceList, ifGrown } from './pod-spec/resource-defaults.ts';
import { mayOvercommit, validateContainerResourceName, validateResourceName } from './resource-names.ts';

/** Kubernetes: pkg/registry/core/limitrange. */
export const limitRanges = defineResource<LimitRange>({
  group: '',
  resource: 'limitranges',
  kind: 'LimitRange',
  namespaced: true,
  shortNames: ['limits'],
  strategy: {
    defaults(range) {
      const limits = mapShared(range.spec?.limits ?? [], defaultItem);
      return withFields(range, { spec: withFields(range.spec ?? { limits }, { limits }) });
    },
    validateCreate: validateLimitRange,
    validateUpdate: (next) => validateLimitRange(next),
    allowCreateOnUpdate: true,
  },
});

const lists = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

/**
 * For containers, `max` sets default limits; limits and `min` set default requests.
 * Kubernetes: SetDefaults_LimitRangeItem.
 */
function defaultItem(given: LimitRangeItem): LimitRangeItem {
  const limits = { ...given.max, ...given.default };
  const requests = { ...given.min, ...limits, ...given.defaultRequest };
  let item =
    given.type === 'Container'
      ? withFields(given, {
          default: ifGrown(limits, given.default),
          defaultRequest: ifGrown(requests, given.defaultRequest),
        })
      : given;
  for (const list of lists) item = withField(item, list, item[list] && defaultResourceList(item[list]));
  return item;
}

/** Kubernetes: core validation, ValidateLimitRange. */
function validateLimitRange(range: LimitRange): FieldError[] {
  const errors = validateObjectMeta(range.metadata, true, nameIsDnsSubdomain);
  const validateNewType = fields<LimitRangeItem>({ type: allOf(validateType, distinct()) });
  validateFields(range.spec, 'spec', errors, { limits: each(allOf(validateNewType, validateItem)) });
  return errors;
}

function validateType(type: string, path: string, errors: FieldError[]): void {
  validateQualifiedName(type, path, errors);
  const isStandard = type === 'Pod' || type === 'Container' || type === 'PersistentVolumeClaim';
  if (!isStandard && qualifiedNameErrors(type ?? '').length === 0 && !type.includes('/'))
    errors.push(invalid(path, type, 'must be a standard limit type or fully qualified'));
}

function validateItem(item: LimitRangeItem, path: string, errors: FieldError[]): void {
  const isPod = item.type === 'Pod';
  const validateName = isPod || item.type === 'Container' ? validateContainerResourceName : validateResourceName;
  const checked = isPod ? withoutFields(item, 'default', 'defaultRequest') : item;
  for (const list of lists) {
    const names = Object.keys(item[list] ?? {});
    // Upstream reports a missing bound of storage between the errors of the other lists and those of the ratios.
    if (list === 'maxLimitRequestRatio') validateStorageBounds(item, path, errors);
    if (checked[list]) for (const name of names) validateName(name, `${path}.${list}[${name}]`, errors);
    else if (names.length > 0) errors.push(forbidden(`${path}.${list}`, "may not be specified when `type` is 'Pod'"));
  }
  for (const name of new Set(lists.flatMap((list) => Object.keys(checked[list] ?? {}))))
    validateOrder(checked, name, path, errors);
}

function validateStorageBounds({ type, min, max }: LimitRangeItem, path: string, errors: FieldError[]): void {
  if (type === 'PersistentVolumeClaim' && min?.['storage'] === undefined && max?.['storage'] === undefined)
    errors.push(
      required(`${path}.limits`, 'either minimum or maximum storage value is required, but neither was provided'),
    );
}

type List = (typeof lists)[number];

/** Checks that the amounts of one resource fit together. */
function validateOrder(item: LimitRangeItem, name: string, path: string, errors: FieldError[]): void {
  const [max, min, limit, request, ratio] = lists.map((list) => {
    const text = ownValue(item[list], name);
    return text !== undefined && isQuantity(text) ? text : undefined;
  });
  const isAbove = (a: string | undefined, b: string | undefined): boolean =>
    a !== undefined && b !== undefined && compareQuantities(parseQuantity(a), parseQuantity(b)) > 0;
  const refuse = (list: List, value: string | undefined, detail: string) =>
    errors.push(invalid(`${path}.${list}[${name}]`, value, detail));
  if (isAbove(min, max)) refuse('min', min, `min value ${min} is greater than max value ${max}`);
  if (isAbove(min, request))
    refuse('defaultRequest', request, `min value ${min} is greater than default request value ${request}`);
  if (isAbove(request, max))
    refuse('defaultRequest', request, `default request value ${request} is greater than max value ${max}`);
  if (isAbove(request, limit))
    refuse('defaultRequest', request, `default request value ${request} is greater than default limit value ${limit}`);
  if (isAbove(min, limit)) refuse('default', min, `min value ${min} is greater than default value ${limit}`);
  if (isAbove(limit, max)) refuse('default', max, `default value ${limit} is greater than max value ${max}`);
  if (isAbove('1', ratio)) refuse('maxLimitRequestRatio', ratio, `ratio ${ratio} is less than 1`);
  if (ratio !== undefined && min !== undefined && max !== undefined) {
    const highest = quantityMilliValue(max) / quantityMilliValue(min);
    if (quantityMilliValue(ratio) / 1000 > highest)
      refuse('maxLimitRequestRatio', ratio, `ratio ${ratio} is greater than max/min = ${formatRatio(highest)}`);
  }
  if (!mayOvercommit(name) && (isAbove(limit, request) || isAbove(request, limit)))
    refuse(
      'defaultRequest',
      request,
      `default value ${limit} must equal to defaultRequest value ${request} in ${name}`,
    );
}

/** Formats a number like Go's %f. */
function formatRatio(ratio: number): string {
  if (Number.isNaN(ratio)) return 'NaN';
  return Number.isFinite(ratio) ? ratio.toFixed(6) : '+Inf';
}
