import { type FieldError, forbidden, invalid, type ValidationRule, itemsOf, valuesOf } from '../../api/index.ts';
import { bounded } from '../cost/range.ts';
import { type CompiledRule, compileRules } from './compile-rule.ts';
import { declaredTypeOf } from './declared-type.ts';
import { isCorrelatable, isEmbedded, type Schema } from './schema.ts';

/** The highest estimated cost of one rule. Kubernetes: StaticEstimatedCostLimit. */
const ruleCostMax = 10_000_000n;
/** The highest estimated cost of all rules of a version together. Kubernetes: StaticEstimatedCRDCostLimit. */
const schemaCostMax = 100_000_000n;
const expensiveShownMax = 4;
const hint =
  '(try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)';

/** Options for checking the rules of a definition. */
export interface DefinitionRuleOptions {
  /** True if the version has not changed. Then the cost limit for single rules does not apply. */
  readonly suppressPerExpressionCost: boolean;
}

/**
 * Checks the x-kubernetes-validations of a version whose schema is valid otherwise. path is the path of
 * openAPIV3Schema. Kubernetes: apiextensions validation, ValidateCustomResourceDefinitionOpenAPISchema.
 */
export function validateDefinitionRules(
  schema: Schema,
  path: string,
  options: DefinitionRuleOptions,
): readonly FieldError[] {
  const walk = new DefinitionWalk(options);
  walk.visit({ schema, path, isRoot: true, cardinality: 1n, uncorrelatable: undefined });
  return [...walk.errors, ...walk.totalErrors(path)];
}

interface Place {
  readonly schema: Schema;
  readonly path: string;
  readonly isRoot: boolean;
  /** How often it can occur in one object. undefined if there is no limit. */
  readonly cardinality: bigint | undefined;
  /** The path of the list or map whose old elements can't be found. */
  readonly uncorrelatable: string | undefined;
}

class DefinitionWalk {
  readonly errors: FieldError[] = [];
  private readonly options: DefinitionRuleOptions;
  private total = 0n;
  private expensive: { readonly path: string; readonly cost: bigint }[] = [];

  constructor(options: DefinitionRuleOptions) {
    this.options = options;
  }

  visit(place: Place): void {
    const { schema, path } = place;
    const cardinality = inner(place);
    const at = { isRoot: false, cardinality, uncorrelatable: place.uncorrelatable };
    const values = valuesOf(schema);
    if (values !== undefined) this.visit({ ...at, schema: values, path: `${path}.additionalProperties` });
    for (const [name, property] of Object.entries(schema.properties ?? {})) {
      this.visit({
        ...at,
        schema: property,
        path: `${path}.properties[${name}]`,
        uncorrelatable: isCorrelatable(schema) ? place.uncorrelatable : path,
      });
    }
    const items = itemsOf(schema);
    if (items !== undefined) {
      this.visit({
        ...at,
        schema: items,
        path: `${path}.items`,
        uncorrelatable: schema['x-kubernetes-list-type'] === 'map' ? place.uncorrelatable : path,
      });
    }
    this.checkRules(place);
  }

  totalErrors(path: string): readonly FieldError[] {
    if (this.total <= schemaCostMax) return [];
    const blame = 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema';
    const name = 'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema';
    return [
      ...this.expensive.map((rule) => forbidden(rule.path, blame)),
      forbidden(path, tooExpensive(name, this.total, schemaCostMax)),
    ];
  }

  private checkRules(place: Place): void {
    const { schema, path } = place;
    const rules = schema['x-kubernetes-validations'] ?? [];
    if (rules.length === 0) return;
    const declared = declaredTypeOf(schema, place.isRoot || isEmbedded(schema));
    if (declared === undefined) {
      this.errors.push({
        type: 'InternalError',
        field: `${path}.x-kubernetes-validations`,
        detail:
          'internal error: failed to construct type information for x-kubernetes-validations rules: unable to convert structural schema to CEL declarations',
      });
      return;
    }
    for (const [index, compiled] of compileRules(rules, declared).entries())
      this.checkRule(compiled, `${path}.x-kubernetes-validations[${index}]`, place);
  }

  private checkRule(compiled: CompiledRule, path: string, { cardinality, uncorrelatable }: Place): void {
    const { rule } = compiled;
    const cost = bounded(compiled.costMax * (cardinality ?? compiled.cardinalityMax));
    this.observe(`${path}.rule`, cost, 'estimated rule cost');
    if (compiled.error !== undefined) this.errors.push(invalid(`${path}.rule`, shownRule(rule), compiled.error));
    if (compiled.messageError !== undefined)
      this.errors.push(invalid(`${path}.messageExpression`, shownRule(rule), compiled.messageError));
    else if (compiled.message !== undefined)
      this.observe(`${path}.messageExpression`, compiled.messageCostMax, 'estimated messageExpression cost');
    if (compiled.usesOldSelf && uncorrelatable !== undefined) {
      const detail = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable}`;
      this.errors.push(invalid(`${path}.rule`, rule.rule, detail));
    }
    if (!compiled.usesOldSelf && rule.optionalOldSelf !== undefined) {
      const detail = 'may not be set if oldSelf is not used in rule';
      this.errors.push(invalid(`${path}.optionalOldSelf`, rule.optionalOldSelf, detail));
    }
  }

  private observe(path: string, cost: bigint, name: string): void {
    if (!this.options.suppressPerExpressionCost && cost > ruleCostMax)
      this.errors.push(forbidden(path, tooExpensive(name, cost, ruleCostMax)));
    this.total = bounded(this.total + cost);
    if (cost < schemaCostMax / 100n) return;
    this.expensive.push({ path, cost });
    this.expensive.sort((one, other) => (one.cost > other.cost ? -1 : one.cost < other.cost ? 1 : 0));
    this.expensive = this.expensive.slice(0, expensiveShownMax);
  }
}

/** How often the parts of a place can occur in one object. Kubernetes: extractMaxElements. */
function inner({ schema, cardinality }: Place): bigint | undefined {
  if (cardinality === undefined) return undefined;
  const bound =
    schema.type === 'array'
      ? schema.maxItems
      : schema.type === 'object' && schema.additionalProperties !== undefined
        ? schema.maxProperties
        : 1;
  return bound === undefined ? undefined : bounded(cardinality * BigInt(Math.max(0, bound)));
}

function tooExpensive(name: string, cost: bigint, limit: bigint): string {
  const factor = Number(cost) / Number(limit);
  const shown = factor > 100 ? 'more than 100x' : factor < 1.5 ? `${factor.toFixed(6)}x` : `${factor.toFixed(1)}x`;
  return `${name} exceeds budget by factor of ${shown} ${hint}`;
}

/** A rule for an error message, with Go's names for its fields. */
function shownRule(rule: ValidationRule): object {
  return {
    Rule: rule.rule,
    Message: rule.message ?? '',
    MessageExpression: rule.messageExpression ?? '',
    Reason: rule.reason ?? null,
    FieldPath: rule.fieldPath ?? '',
    OptionalOldSelf: rule.optionalOldSelf ?? null,
  };
}
