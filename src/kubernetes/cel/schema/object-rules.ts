import {
  type FieldError,
  fieldErrorBody,
  forbidden,
  invalid,
  isJsonObject,
  itemsOf,
  type JsonObject,
  omittedValue,
  propertyOf,
  required,
  type ValidationRule,
  validFieldPath,
  valuesOf,
} from '../../api/index.ts';
import { encodeText, jsonEqual, ownValue } from '../../../base/index.ts';
import { costLimitText, type Outcome, type Program } from '../compile.ts';
import type { Activation } from '../evaluator/frame.ts';
import { CelError, CelOptional, type Value } from '../values/value.ts';
import { type CompiledRule, compileRules } from './compile-rule.ts';
import { type DeclaredType, declaredTypeOf } from './declared-type.ts';
import { escapeProperty } from './escape-property.ts';
import { isCorrelatable, isEmbedded, type Schema, withTypeAndObjectMeta } from './schema.ts';
import { fromJsonWithSchema } from './schema-value.ts';

/** The highest cost of all rules for one object together. Kubernetes: apiserver/pkg/apis/cel, RuntimeCELCostBudget. */
const objectCostBudget = 10_000_000;
const messageBytesMax = 5 * 1024;
const outOfBudget = 'validation failed due to running out of cost budget, no further validation rules will be run';

/** The result of checking an object against rules. */
export interface RuleVerdict {
  readonly errors: readonly FieldError[];
  /** Violations in parts that the update has not changed. They are allowed. Kubernetes: CRDValidationRatcheting. */
  readonly warnings: readonly string[];
  /** The rest of the object's cost budget. Negative if the budget was too small. */
  readonly costLeft: number;
}

/** Checks objects against the x-kubernetes-validations of a schema. */
export interface RuleValidator {
  /** old: the object before an update. path is '' for a whole object. */
  validate(object: unknown, old: unknown, path?: string): RuleVerdict;
}

/** The validator for a version's schema, or undefined if it has no rules. Kubernetes: schema/cel, NewValidator. */
export function ruleValidatorFor(schema: Schema): RuleValidator | undefined {
  if (!hasRules(schema)) return undefined;
  const root = nodeFor(schema, true, declaredTypeOf(schema, true));
  if (root === undefined) return undefined;
  return {
    validate(object, old, path = '') {
      const run = new Run();
      const correlated = old === undefined || old === null ? undefined : { value: object, old };
      run.visit({ node: root, path, value: object, old, correlated, around: undefined });
      return { errors: run.errors, warnings: run.warnings, costLeft: run.costLeft };
    },
  };
}

/** A place of a schema that has rules, or contains places with rules. */
interface Node {
  readonly schema: Schema;
  readonly isResourceRoot: boolean;
  readonly rules: readonly CompiledRule[];
  /** True if it has rules, but no type that they could use. */
  readonly typeError: boolean;
  readonly items: Node | undefined;
  readonly values: Node | undefined;
  readonly properties: ReadonlyMap<string, Node>;
}

function hasRules(schema: Schema | undefined): boolean {
  if (schema === undefined) return false;
  if ((schema['x-kubernetes-validations'] ?? []).length > 0) return true;
  return (
    hasRules(itemsOf(schema)) || hasRules(valuesOf(schema)) || Object.values(schema.properties ?? {}).some(hasRules)
  );
}

function nodeFor(schema: Schema, isResourceRoot: boolean, declared: DeclaredType | undefined): Node | undefined {
  const rules = schema['x-kubernetes-validations'] ?? [];
  const items = itemsOf(schema);
  const values = valuesOf(schema);
  const properties = new Map<string, Node>();
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    const escaped = escapeProperty(name);
    const type = escaped === undefined ? declaredTypeOf(property) : declared?.fields?.get(escaped);
    const node = type && nodeFor(property, isEmbedded(property), type);
    if (node !== undefined) properties.set(name, node);
  }
  const node: Node = {
    schema,
    isResourceRoot,
    properties,
    typeError: rules.length > 0 && declared === undefined,
    rules: rules.length === 0 || declared === undefined ? [] : compileRules(rules, declared),
    items: items && nodeFor(items, isEmbedded(items), declared?.element),
    values: values && nodeFor(values, isEmbedded(values), declared?.element),
  };
  return rules.length === 0 && node.items === undefined && node.values === undefined && properties.size === 0
    ? undefined
    : node;
}

/** A part of an object, with its value before the update. Kubernetes: apiserver/pkg/cel/common, CorrelatedObject. */
interface Correlated {
  readonly value: unknown;
  readonly old: unknown;
}

/** A part of the object, at its place of the schema. */
interface Part {
  readonly node: Node;
  readonly path: string;
  readonly value: unknown;
  /** What oldSelf is. */
  readonly old: unknown;
  /** This part with its old value, if it has one. If they are equal, violations only warn. */
  readonly correlated: Correlated | undefined;
  /** The same for the nearest part around it that has an old value. It counts if `correlated` is missing. */
  readonly around: Correlated | undefined;
}

/** Checks one object once, with its own cost budget. */
class Run {
  readonly errors: FieldError[] = [];
  readonly warnings: string[] = [];
  costLeft = objectCostBudget;

  visit(part: Part): void {
    const { value } = part;
    if (value === null || value === undefined || this.costLeft < 0) return;
    this.checkRules(part);
    if (this.costLeft < 0) return;
    if (Array.isArray(value)) this.visitItems(part, value);
    else if (isJsonObject(value)) this.visitProperties(part, value);
  }

  private visitItems(part: Part, values: readonly unknown[]): void {
    const { items, schema } = part.node;
    if (items === undefined) return;
    const find = oldItems(schema, Array.isArray(part.old) ? part.old : []);
    const around = part.correlated ?? part.around;
    for (const [index, value] of values.entries()) {
      const old = find(value);
      const correlated = part.correlated === undefined || old === undefined ? undefined : { value, old };
      this.visit({ node: items, path: `${part.path}[${index}]`, value, old, correlated, around });
      if (this.costLeft < 0) return;
    }
  }

  private visitProperties({ node, path, old, correlated, around }: Part, object: JsonObject): void {
    const olds = isCorrelatable(node.schema) && isJsonObject(old) ? old : {};
    const before = isJsonObject(correlated?.old) ? correlated.old : {};
    for (const name of Object.keys(object)) {
      const property = node.properties.get(name);
      const child = property ?? node.values;
      if (child === undefined) continue;
      const value = object[name];
      // The old and the new object already have the same version here.
      const isHidden = path === '' && (name === 'apiVersion' || name === 'kind');
      this.visit({
        node: child,
        path: property === undefined ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`,
        value,
        old: ownValue(olds, name),
        correlated: !isHidden && Object.hasOwn(before, name) ? { value, old: before[name] } : undefined,
        around: isHidden ? undefined : (correlated ?? around),
      });
      if (this.costLeft < 0) return;
    }
  }

  private checkRules(part: Part): void {
    const { node, value, old } = part;
    if (node.typeError)
      return this.refuse(
        part,
        'rule compiler initialization error: failed to convert to declType for CEL validation rules',
      );
    if (node.rules.length === 0) return;
    if (this.costLeft <= 0) {
      this.costLeft = -1;
      return this.refuse(part, outOfBudget);
    }
    const schema = node.isResourceRoot ? withTypeAndObjectMeta(node.schema) : node.schema;
    const self = fromJsonWithSchema(value, schema);
    const oldSelf = old === undefined || old === null ? undefined : fromJsonWithSchema(old, schema);
    for (const rule of node.rules) {
      this.checkRule(part, rule, self, oldSelf);
      if (this.costLeft < 0) return;
    }
  }

  private checkRule(part: Part, compiled: CompiledRule, self: Value, oldSelf: Value | undefined): void {
    const { rule, program, error, usesOldSelf } = compiled;
    if (error !== undefined) return this.refuse(part, `rule compile error: ${error}`);
    const isOptional = rule.optionalOldSelf === true;
    if (program === undefined || (usesOldSelf && oldSelf === undefined && !isOptional)) return;
    const outcome = program.evaluate(activationOf(self, isOptional ? new CelOptional(oldSelf) : oldSelf));
    if (!this.spend(outcome)) this.refuse(part, outOfBudget);
    else if (outcome.value instanceof CelError) this.refuse(part, this.failure(outcome.value, rule));
    else if (outcome.value !== true) this.reportViolation(part, compiled, activationOf(self, oldSelf));
  }

  /** Reports that a rule could not be checked. */
  private refuse({ node, path }: Part, detail: string): void {
    this.errors.push(invalid(path, node.schema.type ?? '', detail));
  }

  private failure({ message }: CelError, rule: ValidationRule): string {
    if (message.startsWith('no such overload')) {
      return `'${message}': call arguments did not match a supported operator, function or macro signature for rule: ${ruleText(rule)}`;
    }
    if (message === costLimitText) {
      this.costLeft = -1;
      return `'${message}': no further validation rules will be run due to call cost exceeds limit for rule: ${ruleText(rule)}`;
    }
    return `${message} evaluating rule: ${ruleText(rule)}`;
  }

  private reportViolation(part: Part, compiled: CompiledRule, activation: Activation): void {
    const { node, path } = part;
    const { rule } = compiled;
    const type = node.schema.type ?? '';
    const inside = fieldPathOf(rule, node.schema);
    const at = path === '' || inside === '' ? path + inside : `${path}.${inside}`;
    const add = (error: FieldError): void => {
      if (!compiled.usesOldSelf && isUnchanged(part.correlated ?? part.around))
        this.warnings.push(`${error.field}: ${fieldErrorBody(error)}`);
      else this.errors.push(error);
    };
    let detail = rule.message ? ruleText(rule) : `failed rule: ${ruleText(rule)}`;
    if (compiled.message !== undefined) {
      const message = this.message(compiled.message, rule.messageExpression ?? '', activation);
      if (message !== undefined && 'failure' in message) {
        add(invalid(at, type, message.failure));
        this.costLeft = -1;
        return;
      }
      detail = message?.text ?? detail;
    }
    const value = type === 'object' || type === 'array' ? omittedValue : part.value;
    if (rule.reason === 'FieldValueForbidden') add(forbidden(at, detail));
    else if (rule.reason === 'FieldValueRequired') add(required(at, detail));
    else if (rule.reason === 'FieldValueDuplicate') add({ type: 'Duplicate', field: at, value, detail: '' });
    else add(invalid(at, value, detail));
  }

  /** Evaluates messageExpression. Returns undefined if the result can't be used as a message. */
  private message(
    program: Program,
    source: string,
    activation: Activation,
  ): { readonly text: string } | { readonly failure: string } | undefined {
    const outcome = program.evaluate(activation);
    if (!this.spend(outcome))
      return {
        failure:
          'messageExpression evaluation failed due to running out of cost budget, no further validation rules will be run',
      };
    if (outcome.exceeded)
      return {
        failure: `no further validation rules will be run due to call cost exceeds limit for messageExpression: ${JSON.stringify(source)}`,
      };
    if (typeof outcome.value !== 'string') return undefined;
    const text = outcome.value.trim();
    return text === '' || text.includes('\n') || encodeText(text).length > messageBytesMax ? undefined : { text };
  }

  private spend({ cost }: Outcome): boolean {
    if (cost > this.costLeft) {
      this.costLeft = -1;
      return false;
    }
    this.costLeft -= cost;
    return true;
  }
}

function activationOf(self: Value, oldSelf: Value | undefined): Activation {
  return (name) => (name === 'self' ? self : name === 'oldSelf' ? oldSelf : undefined);
}

function isUnchanged(correlated: Correlated | undefined): boolean {
  return correlated !== undefined && jsonEqual(correlated.value, correlated.old);
}

/** Finds the old version of a list item. This is only possible in lists of type map. */
function oldItems(schema: Schema, olds: readonly unknown[]): (item: unknown) => unknown {
  if (schema['x-kubernetes-list-type'] !== 'map' || olds.length === 0) return () => undefined;
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  const items = itemsOf(schema);
  const keyOf = (item: unknown): string =>
    JSON.stringify(
      keys.map((key) => {
        const value = isJsonObject(item) && Object.hasOwn(item, key) ? item[key] : undefined;
        return value ?? (items === undefined ? null : (propertyOf(items, key)?.default ?? null));
      }),
    );
  const byKey = new Map(olds.map((item) => [keyOf(item), item] as const));
  return (item) => byKey.get(keyOf(item));
}

function ruleText(rule: ValidationRule): string {
  return (rule.message || rule.rule).trim();
}

function fieldPathOf(rule: ValidationRule, schema: Schema): string {
  if (!rule.fieldPath) return '';
  const found = validFieldPath(rule.fieldPath, schema);
  return 'error' in found ? '' : found.path;
}
