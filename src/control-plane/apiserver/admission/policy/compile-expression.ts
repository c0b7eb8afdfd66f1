import type {
  ExpressionCompiler,
  ExpressionCompilerFactory,
  ExpressionProblem,
  ExpressionPurpose,
  MutatingAdmissionPolicy,
  PolicyExpression,
  ValidatingAdmissionPolicy,
} from '../../../../kubernetes/api/index.ts';
import {
  authorizerType,
  type CelType,
  compile,
  dyn,
  type Environment,
  namespaceType,
  policyStruct,
  type Program,
  programOf,
  requestType,
  resourceCheckType,
  type StructType,
  variablesType,
  variableType,
} from '../../../../kubernetes/cel/index.ts';
import { mutationStruct } from './patch-values.ts';

/** A compiled expression, or the reason why it can't be compiled. */
export type CompiledExpression =
  | { readonly expression: string; readonly program: Program; readonly type: CelType; readonly problem?: undefined }
  | { readonly expression: string; readonly problem: ExpressionProblem };

/** The types that an expression may return, by purpose. Undefined allows all types. */
const returnTypes: Readonly<Record<ExpressionPurpose, readonly string[] | undefined>> = {
  matchCondition: ['bool'],
  validation: ['bool'],
  messageExpression: ['string'],
  auditAnnotation: ['string', 'null_type'],
  variable: undefined,
  applyConfiguration: ['Object'],
  jsonPatch: ['list(JSONPatch)'],
};

/** Compiles expressions in order: each may use the variables before it. Kubernetes: plugin/cel, CompositedCompiler. */
export class PolicyCompiler {
  private readonly variables: Map<string, CelType> | undefined;

  constructor(composed: boolean) {
    this.variables = composed ? new Map() : undefined;
  }

  compile(purpose: ExpressionPurpose, expression: string, hasParams: boolean): CompiledExpression {
    const environment = this.environment(purpose, hasParams);
    const checked = compile(expression, environment);
    const invalid = (detail: string): CompiledExpression => ({ expression, problem: { type: 'Invalid', detail } });
    if (typeof checked === 'string') return invalid(`compilation failed: ${checked}`);
    const returns = returnTypes[purpose];
    const type = typeText(checked.type);
    if (returns !== undefined && !returns.includes(type)) {
      return invalid(
        returns.length === 1
          ? `must evaluate to ${returns[0]} but got ${type}`
          : `must evaluate to one of [${returns.join(' ')}] but got ${type}`,
      );
    }
    const program = programOf(checked);
    if (typeof program === 'string')
      return { expression, problem: { type: 'InternalError', detail: `program instantiation failed: ${program}` } };
    return { expression, program, type: checked.type };
  }

  compileVariable(name: string, expression: string, hasParams: boolean): CompiledExpression {
    const compiled = this.compile('variable', expression, hasParams);
    this.variables?.set(name, compiled.problem === undefined ? variableType(compiled.type) : dyn);
    return compiled;
  }

  private environment(purpose: ExpressionPurpose, hasParams: boolean): Environment {
    const declared = new Map<string, CelType>([
      ['object', dyn],
      ['oldObject', dyn],
      ['namespaceObject', namespaceType],
      ['request', requestType],
    ]);
    if (hasParams) declared.set('params', dyn);
    if (purpose !== 'messageExpression') {
      declared.set('authorizer', authorizerType);
      declared.set('authorizer.requestResource', resourceCheckType);
    }
    if (this.variables !== undefined) declared.set('variables', variablesType);
    const mutates = purpose === 'applyConfiguration' || purpose === 'jsonPatch';
    const { variables } = this;
    const variablesStruct: StructType = { field: (name) => variables?.get(name) };
    return {
      variables: declared,
      struct: (name) => {
        if (name === variablesType.name) return variablesStruct;
        return policyStruct(name) ?? (mutates ? mutationStruct(name) : undefined);
      },
      ...(mutates ? { jsonPatch: true } : {}),
    };
  }
}

/** The compiled expressions that both kinds of policies have. */
export interface CompiledBasics {
  readonly variables: ReadonlyMap<string, CompiledExpression>;
  readonly matchConditions: readonly CompiledExpression[];
}

/** Compiles a policy's variables and match conditions. `compileNext` is for its other expressions. */
export function compileBasics({ spec }: ValidatingAdmissionPolicy | MutatingAdmissionPolicy) {
  const compiler = new PolicyCompiler(true);
  const { paramKind, variables = [], matchConditions = [] } = spec;
  const hasParams = paramKind !== undefined;
  const compileNext = (purpose: ExpressionPurpose, expression: string) =>
    compiler.compile(purpose, expression, hasParams);
  const basics: CompiledBasics = {
    variables: new Map(
      variables.map(({ name, expression }) => [name, compiler.compileVariable(name, expression, hasParams)]),
    ),
    matchConditions: matchConditions.map(({ expression }) => compileNext('matchCondition', expression)),
  };
  return { basics, compileNext };
}

/** A type's name in error messages: its name at run time. Kubernetes: cel-go types.Type.String. */
function typeText(type: CelType): string {
  if (type.kind === 'parameter') return `<${type.name}>`;
  return type.parameters.length === 0 ? type.name : `${type.name}(${type.parameters.map(typeText).join(', ')})`;
}

/** Compiles expressions for the validation of policies and webhooks. */
export const policyExpressionCompiler: ExpressionCompilerFactory = (composed): ExpressionCompiler => {
  const compiler = new PolicyCompiler(composed);
  return ({ purpose, expression, variableName, hasParams }: PolicyExpression) => {
    const compiled =
      purpose === 'variable'
        ? compiler.compileVariable(variableName ?? '', expression, hasParams)
        : compiler.compile(purpose, expression, hasParams);
    return compiled.problem;
  };
};
