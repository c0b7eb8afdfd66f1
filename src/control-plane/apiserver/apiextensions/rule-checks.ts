import {
  customResourceDefinitionsWith,
  type JSONSchemaProps,
  type KubernetesObject,
  type ResourceDefinition,
  type RuleChecks,
  type CheckRules,
} from '../../../kubernetes/api/index.ts';
import { type RuleValidator, ruleValidatorFor, validateDefinitionRules } from '../../../kubernetes/cel/index.ts';

/** When a definition is written, its rules are compiled to find mistakes. */
const ruleChecks: RuleChecks = {
  ofSchema: (schema, path, suppressPerExpressionCost) =>
    validateDefinitionRules(schema, path, { suppressPerExpressionCost }),
  ofDefault: (value, schema, path) => ruleValidatorFor(schema)?.validate(value, undefined, path).errors ?? [],
};

/** The built-in definition of a resource, with the checks that need CEL. */
export function withRuleChecks(definition: ResourceDefinition): ResourceDefinition {
  const isDefinitions =
    definition.group === 'apiextensions.k8s.io' && definition.resource === 'customresourcedefinitions';
  return isDefinitions ? (customResourceDefinitionsWith(ruleChecks) as unknown as ResourceDefinition) : definition;
}

/** Checks objects with a schema's rules, compiled for the first object. Undefined if there are no rules. */
export function ruleCheckOf(schema: JSONSchemaProps | undefined): CheckRules | undefined {
  if (schema === undefined || !hasRules(schema)) return undefined;
  let validator: RuleValidator | undefined;
  return (object: KubernetesObject, old: KubernetesObject | undefined) => {
    validator ??= ruleValidatorFor(schema);
    const verdict = validator?.validate(object, old) ?? nothing;
    if (verdict.errors.length === 0) return verdict;
    // For the whole object, upstream's path is <nil>.
    return {
      ...verdict,
      errors: verdict.errors.map((error) => (error.field === '' ? { ...error, field: '<nil>' } : error)),
    };
  };
}

const nothing: ReturnType<CheckRules> = Object.freeze({ errors: Object.freeze([]), warnings: Object.freeze([]) });

function hasRules(schema: JSONSchemaProps): boolean {
  return JSON.stringify(schema).includes('"x-kubernetes-validations"');
}
