import {
  applyJsonPatch,
  type JsonPatchOperation,
  type KubernetesObject,
  mergeUnowned,
  type MutatingAdmissionPolicy,
  type ResourceDefinition,
  schemaOf,
} from '../../../../kubernetes/api/index.ts';
import { CelList, type Value } from '../../../../kubernetes/cel/index.ts';
import { compileBasics, type CompiledBasics, type CompiledExpression } from '../policy/compile-expression.ts';
import { Evaluation, OutOfBudget, type PolicyInput } from '../policy/evaluation.ts';
import { misnamedObjects, ObjectValue, PatchValue, toJson } from '../policy/patch-values.ts';
import { patchFailure } from '../dynamic/patch-failure.ts';
import { retyped } from '../dynamic/versions.ts';

interface CompiledMutation {
  readonly type: 'applyConfiguration' | 'jsonPatch';
  readonly expression: CompiledExpression;
}

/** The compiled expressions of a policy. */
export interface CompiledPolicy extends CompiledBasics {
  readonly mutations: readonly CompiledMutation[];
}

/** Kubernetes: policy/mutating, compilePolicy. */
export function compilePolicy(policy: MutatingAdmissionPolicy): CompiledPolicy {
  const { basics, compileNext } = compileBasics(policy);
  const mutations = (policy.spec.mutations ?? []).flatMap((mutation): readonly CompiledMutation[] => {
    const type = mutation.patchType === 'JSONPatch' ? 'jsonPatch' : 'applyConfiguration';
    const given = mutation[type];
    return given === undefined ? [] : [{ type, expression: compileNext(type, given.expression ?? '') }];
  });
  return { ...basics, mutations };
}

/** Says that a mutation failed. The policy's failurePolicy decides what happens then. */
export class MutationError extends Error {}

/** Applies a mutation and defaults. Throws a MutationError or a StatusError. Kubernetes: policy/mutating/patch. */
export function mutate(
  object: KubernetesObject,
  mutation: CompiledMutation,
  variables: ReadonlyMap<string, CompiledExpression>,
  input: PolicyInput,
  definition: ResourceDefinition,
  subresource: string | undefined,
): KubernetesObject {
  if (mutation.expression.problem !== undefined) throw new MutationError(mutation.expression.problem.detail);
  const value = evaluate(mutation.expression, variables, input);
  const next = mutation.type === 'jsonPatch' ? patched(object, value) : applied(object, value, definition);
  return next === object ? object : retyped(next, definition, subresource);
}

function evaluate(
  expression: CompiledExpression,
  variables: ReadonlyMap<string, CompiledExpression>,
  input: PolicyInput,
): Value {
  try {
    const result = new Evaluation(input, variables).evaluate(expression);
    if (result.error !== undefined) throw new MutationError(result.error);
    return result.value;
  } catch (error) {
    throw error instanceof OutOfBudget ? new MutationError(error.message) : error;
  }
}

function applied(object: KubernetesObject, value: Value, definition: ResourceDefinition): KubernetesObject {
  if (!(value instanceof ObjectValue))
    throw new MutationError('unsupported return type from ApplyConfiguration expression');
  checkNames(value);
  const schema = definition.custom?.schema ?? schemaOf(definition.schema);
  if (schema === undefined) throw new MutationError('error applying patch: type converter must not be nil');
  const configuration = { ...(toJson(value) as object), apiVersion: object.apiVersion, kind: object.kind };
  const result = mergeUnowned(object, configuration, schema);
  if ('problem' in result) throw new MutationError(`error applying patch: ${result.problem}`);
  return result.merged;
}

function patched(object: KubernetesObject, value: Value): KubernetesObject {
  if (!(value instanceof CelList))
    throw new MutationError('type mismatch: JSONPatchType.expression should evaluate to array');
  const operations: JsonPatchOperation[] = [];
  for (let index = 0; index < value.size; index++) operations.push(operationOf(value.get(index)));
  try {
    return operations.length === 0 ? object : applyJsonPatch(object, operations);
  } catch {
    const failure = patchFailure(object, operations);
    // If a test operation of the patch fails, the object does not change.
    if (failure.startsWith('testing value')) return object;
    throw new MutationError(`JSON Patch: ${failure}`);
  }
}

function operationOf(value: Value): JsonPatchOperation {
  if (!(value instanceof PatchValue))
    throw new MutationError('type mismatch: JSONPatchType.expression should evaluate to array of JSONPatch');
  const { fields } = value;
  const given = fields.get('value');
  if (given instanceof ObjectValue) checkNames(given);
  const json = given === undefined ? undefined : toJson(given);
  if (given !== undefined && json === undefined)
    throw new MutationError('JSONPath valueExpression evaluated to a type that could not marshal to JSON');
  const from = fields.get('from');
  return {
    op: fields.get('op') ?? '',
    path: fields.get('path') ?? '',
    ...(from === undefined || from === '' ? {} : { from }),
    ...(given === undefined ? {} : { value: json }),
  } as JsonPatchOperation;
}

function checkNames(value: ObjectValue): void {
  const problems = misnamedObjects(value, value.type.name);
  if (problems.length > 0) throw new MutationError(`type mismatch: ${problems.join('\n')}`);
}
