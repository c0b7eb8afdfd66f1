import { newStatusError } from '../meta.ts';
import type { LabelSelector } from '../types.ts';
import { parseRequirements } from './parse.ts';
import {
  formatRequirement,
  type LabelOperator,
  type LabelRequirement,
  type Labels,
  meetsRequirement,
  newRequirement,
} from './requirement.ts';

/** A compiled label selector. */
export interface Selector {
  readonly requirements: readonly LabelRequirement[];
  /** True if it selects everything. */
  readonly empty: boolean;
  matches(labels: Labels): boolean;
  /** The text form, e.g. `app=web,tier in (a,b)`. */
  toString(): string;
}

/** Selects every object. */
const everything: Selector = Object.freeze(compileSelector([]));

/** Selects no object. An absent selector means this, but an empty one selects everything. */
const nothing: Selector = Object.freeze({ requirements: [], empty: false, matches: () => false, toString: () => '' });

/** Parses a selector, e.g. `a=b,c!=d,e in (x,y),!f`. Throws a BadRequest StatusError with upstream's message. */
export function parseLabelSelector(text: string): Selector {
  return text === '' ? everything : compileSelector(parseRequirements(text));
}

/** Creates a selector that matches if all requirements are met. */
export function compileSelector(requirements: readonly LabelRequirement[]): Selector {
  let text: string | undefined;
  return {
    requirements,
    empty: requirements.length === 0,
    matches: compileMatch(requirements),
    toString: () => (text ??= requirements.map(formatRequirement).join(',')),
  };
}

function compileMatch(requirements: readonly LabelRequirement[]): (labels: Labels) => boolean {
  const exact = requirements.every(({ operator }) => operator === '=' || operator === '==');
  if (!exact) return (labels) => requirements.every((requirement) => meetsRequirement(requirement, labels));
  const keys = requirements.map(({ key }) => key);
  const values = requirements.map((requirement) => requirement.values[0]);
  const [key, value] = [keys[0], values[0]];
  if (key === undefined) return () => true;
  if (keys.length === 1) return (labels) => labels !== undefined && labels[key] === value;
  return (labels) => {
    if (labels === undefined) return false;
    for (let index = 0; index < keys.length; index++) if (labels[keys[index] as string] !== values[index]) return false;
    return true;
  };
}

const ofObjects = new WeakMap<object, Selector>();

/**
 * Compiles a LabelSelector object. Each frozen object is compiled only once. An absent one selects nothing, an empty
 * one everything. Throws a BadRequest StatusError if it is invalid, which can't happen for validated objects.
 * Kubernetes: metav1.LabelSelectorAsSelector.
 */
export function selectorOf(selector: LabelSelector | null | undefined): Selector {
  if (selector === undefined || selector === null) return nothing;
  let compiled = ofObjects.get(selector);
  if (compiled === undefined) {
    compiled = compileSelector(requirementsOf(selector));
    ofObjects.set(selector, compiled);
  }
  return compiled;
}

/** Compiles a map such as a Service's spec.selector, once for each frozen map. An absent one selects everything. */
export function selectorOfMap(map: Readonly<Record<string, string>> | null | undefined): Selector {
  if (map === undefined || map === null) return everything;
  let compiled = ofObjects.get(map);
  if (compiled === undefined) {
    compiled = compileSelector(sortByKey(exactRequirements(map)));
    ofObjects.set(map, compiled);
  }
  return compiled;
}

const operators: Readonly<Record<string, LabelOperator>> = {
  In: 'in',
  NotIn: 'notin',
  Exists: 'exists',
  DoesNotExist: '!',
};

function requirementsOf(selector: LabelSelector): readonly LabelRequirement[] {
  const requirements = exactRequirements(selector.matchLabels ?? {});
  for (const { key, operator, values } of selector.matchExpressions ?? []) {
    const sign = Object.hasOwn(operators, operator) ? operators[operator] : undefined;
    if (sign === undefined)
      throw newStatusError(400, 'BadRequest', `${JSON.stringify(operator)} is not a valid label selector operator`);
    requirements.push(newRequirement(key, sign, values ?? []));
  }
  return sortByKey(requirements);
}

function exactRequirements(map: Readonly<Record<string, string>>): LabelRequirement[] {
  return Object.entries(map).map(([key, value]) => ({ key, operator: '=', values: [value] }));
}

function sortByKey(requirements: LabelRequirement[]): LabelRequirement[] {
  return requirements.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
}

/**
 * Formats a LabelSelector like kubectl. Returns `<none>` if absent or empty.
 * Kubernetes: metav1.FormatLabelSelector.
 */
export function formatLabelSelector(selector: LabelSelector | null | undefined): string {
  if (selector === undefined || selector === null) return '<none>';
  const text = selectorOf(selector).toString();
  return text === '' ? '<none>' : text;
}

/** Formats labels like kubectl, sorted: `a=b,c=d`. Returns `<none>` without labels. Kubernetes: labels.FormatLabels. */
export function formatLabels(labels: Labels): string {
  const entries = Object.entries(labels ?? {});
  return entries.length === 0
    ? '<none>'
    : entries
        .map(([key, value]) => `${key}=${value}`)
        .sort()
        .join(',');
}
