import { aggregateText } from '../../../base/index.ts';
import {
  approvalCondition,
  conditionOf,
  type CustomResourceDefinition,
  type CustomResourceDefinitionCondition,
  fieldErrorBody,
  structuralProblem,
  validateStructural,
  withCondition,
  withoutCondition,
} from '../../../kubernetes/api/index.ts';
import { saysAlready } from '../conditions.ts';

type NewCondition = Omit<CustomResourceDefinitionCondition, 'lastTransitionTime'>;

/** Sets or removes the condition NonStructuralSchema if necessary. Kubernetes: controller/nonstructuralschema. */
export function withSchemaCondition(definition: CustomResourceDefinition, now: string): CustomResourceDefinition {
  const condition = nonStructural(definition);
  const old = conditionOf(definition, 'NonStructuralSchema');
  if (condition === undefined)
    return old === undefined ? definition : withoutCondition(definition, 'NonStructuralSchema');
  return saysAlready(old, condition) ? definition : withCondition(definition, condition, now);
}

const seen = new WeakMap<CustomResourceDefinition['spec'], { readonly condition: NewCondition | undefined }>();

function nonStructural({ spec }: CustomResourceDefinition): NewCondition | undefined {
  let known = seen.get(spec);
  if (known === undefined) {
    known = { condition: findViolations(spec) };
    seen.set(spec, known);
  }
  return known.condition;
}

function findViolations(spec: CustomResourceDefinition['spec']): NewCondition | undefined {
  const type = 'NonStructuralSchema';
  const texts: string[] = [];
  if (spec.preserveUnknownFields === true) texts.push('spec.preserveUnknownFields: Invalid value: true: must be false');
  for (const [index, version] of spec.versions.entries()) {
    const schema = version.schema?.openAPIV3Schema;
    if (schema === undefined) continue;
    const problem = structuralProblem(schema);
    if (problem !== undefined)
      return {
        type,
        status: 'Unknown',
        reason: 'StructuralError',
        message: `failed to check validation schema for version ${version.name}: ${problem}`,
      };
    for (const error of validateStructural(schema, `spec.versions[${index}].schema.openAPIV3Schema`))
      texts.push(`${error.field}: ${fieldErrorBody(error)}`);
  }
  return texts.length === 0 ? undefined : { type, status: 'True', reason: 'Violations', message: aggregateText(texts) };
}

/** Sets the condition KubernetesAPIApprovalPolicyConformant if necessary. Kubernetes: controller/apiapproval. */
export function withApprovalCondition(definition: CustomResourceDefinition, now: string): CustomResourceDefinition {
  const condition = approvalCondition(definition);
  if (condition === undefined || saysAlready(conditionOf(definition, condition.type), condition)) return definition;
  return withCondition(definition, condition, now);
}
