import type { ValidationRule } from '../../api/index.ts';
import { compile, type Program, programOf } from '../compile.ts';
import type { SizeEstimator } from '../cost/call-estimates.ts';
import { estimateCost } from '../cost/estimate.ts';
import { bounded, type Range } from '../cost/range.ts';
import type { Environment } from '../environment.ts';
import { childrenOf, type Expression } from '../syntax/expression.ts';
import { type CelType, optionalType } from '../types.ts';
import { type DeclaredType, named, requestSizeMax, structsOf } from './declared-type.ts';

/** A compiled rule. Kubernetes: apiserver/schema/cel, CompilationResult. */
export interface CompiledRule {
  readonly rule: ValidationRule;
  /** undefined if the rule is empty or has an error. */
  readonly program: Program | undefined;
  readonly error: string | undefined;
  readonly usesOldSelf: boolean;
  readonly costMax: bigint;
  /** How often the rule's data can occur in one object, if the lists and maps around it have no limits. */
  readonly cardinalityMax: bigint;
  readonly message: Program | undefined;
  readonly messageError: string | undefined;
  readonly messageCostMax: bigint;
}

const nothing = {
  program: undefined,
  error: undefined,
  usesOldSelf: false,
  costMax: 0n,
  cardinalityMax: 0n,
  message: undefined,
  messageError: undefined,
  messageCostMax: 0n,
};
/** The type name in error messages for objects of the schema. It has no other meaning. */
const selfTypeName = 'selfType';

/** Compiles the rules at one place of a schema. Kubernetes: apiserver/schema/cel/compilation.go, Compile. */
export function compileRules(rules: readonly ValidationRule[], declared: DeclaredType): readonly CompiledRule[] {
  const self = named(declared, selfTypeName);
  const struct = structsOf(self);
  const environmentWith = (old: CelType): Environment => ({
    variables: new Map([
      ['self', self.type],
      ['oldSelf', old],
    ]),
    struct,
  });
  const plain = environmentWith(self.type);
  const optional = environmentWith(optionalType(self.type));
  const sizeOf: SizeEstimator = (path) => sizeAt(declared, path);
  const cardinalityMax = BigInt(Math.floor(requestSizeMax / (declared.sizeMin + 1)));
  return rules.map((rule) =>
    compileRule(rule, rule.optionalOldSelf === true ? optional : plain, sizeOf, cardinalityMax),
  );
}

function compileRule(
  rule: ValidationRule,
  environment: Environment,
  sizeOf: SizeEstimator,
  cardinalityMax: bigint,
): CompiledRule {
  if ((rule.rule ?? '').trim() === '') return { ...nothing, rule };
  const made = make(rule.rule, environment, 'bool');
  if (typeof made === 'string') return { ...nothing, rule, error: made };
  const compiled: CompiledRule = {
    ...nothing,
    rule,
    program: made.program,
    usesOldSelf: names(made.checked.expression, 'oldSelf'),
    costMax: estimateCost(made.checked, sizeOf).max,
    cardinalityMax,
  };
  if (!rule.messageExpression) return compiled;
  const message = make(rule.messageExpression, environment, 'string');
  if (typeof message === 'string') return { ...compiled, messageError: message };
  return { ...compiled, message: message.program, messageCostMax: estimateCost(message.checked, sizeOf).max };
}

/** Compiles a rule, which gives a bool, or its messageExpression, which gives a string. Or says what is wrong. */
function make(source: string, environment: Environment, type: 'bool' | 'string') {
  const isRule = type === 'bool';
  const checked = compile(source, environment);
  if (typeof checked === 'string') return `${isRule ? '' : 'messageExpression '}compilation failed: ${checked}`;
  if (checked.type.kind !== type)
    return `${isRule ? 'cel expression' : 'messageExpression'} must evaluate to a ${type}`;
  const program = programOf(checked);
  if (typeof program !== 'string') return { checked, program };
  return `${isRule ? 'program' : 'messageExpression'} instantiation failed: ${program}`;
}

function names(expression: Expression, name: string): boolean {
  return (
    (expression.kind === 'ident' && expression.name === name) ||
    childrenOf(expression).some((child) => names(child, name))
  );
}

/** Estimates the size of the value at a path that begins with self. Kubernetes: sizeEstimator.EstimateSize. */
function sizeAt(root: DeclaredType, path: readonly string[]): Range | undefined {
  if (path.length === 0) return undefined;
  let current: DeclaredType | undefined = root;
  for (const step of path.slice(1)) {
    if (step === '@items' || step === '@values') current = current.element;
    else if (step === '@keys') current = current.key;
    else current = current.fields?.get(step);
    if (current === undefined) return undefined;
  }
  return { min: 0n, max: bounded(BigInt(Math.floor(current.elementsMax))) };
}
