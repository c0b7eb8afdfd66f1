import { encodeText } from '../../../../base/index.ts';
import type { ValidatingAdmissionPolicy } from '../../../../kubernetes/api/index.ts';
import { compileBasics, type CompiledBasics, type CompiledExpression } from '../policy/compile-expression.ts';
import { Evaluation, type Evaluated, OutOfBudget, type PolicyInput } from '../policy/evaluation.ts';
import { matchConditionsHold } from '../policy/match-conditions.ts';

/** The compiled expressions of a policy. */
export interface CompiledPolicy extends CompiledBasics {
  readonly validations: readonly CompiledExpression[];
  /** An item is undefined if the validation has no message expression. */
  readonly messages: readonly (CompiledExpression | undefined)[];
  readonly auditAnnotations: readonly CompiledExpression[];
}

/** Why a validation refuses the request. */
export interface Denial {
  readonly message: string;
  /** '' if the validation gives no reason. */
  readonly reason: string;
  /** The index of the validation in the policy. */
  readonly index: number;
}

/** The result of a policy for one request and one parameter. */
export interface PolicyVerdict {
  readonly denials: readonly Denial[];
  readonly auditAnnotations: readonly { readonly key: string; readonly value: string }[];
  /** Errors of audit annotations. Each of them refuses the request. */
  readonly annotationErrors: readonly string[];
}

const nothing: PolicyVerdict = { denials: [], auditAnnotations: [], annotationErrors: [] };
const messageBytesMax = 5 * 1024;

/** Kubernetes: policy/validating, compilePolicy. */
export function compilePolicy(policy: ValidatingAdmissionPolicy): CompiledPolicy {
  const { basics, compileNext } = compileBasics(policy);
  const { validations = [], auditAnnotations = [] } = policy.spec;
  return {
    ...basics,
    validations: validations.map(({ expression }) => compileNext('validation', expression)),
    messages: validations.map(({ messageExpression }) =>
      messageExpression ? compileNext('messageExpression', messageExpression) : undefined,
    ),
    auditAnnotations: auditAnnotations.map(({ valueExpression }) => compileNext('auditAnnotation', valueExpression)),
  };
}

/** Kubernetes: policy/validating, validator.Validate. */
export function decide(policy: ValidatingAdmissionPolicy, compiled: CompiledPolicy, input: PolicyInput): PolicyVerdict {
  const ignores = policy.spec.failurePolicy === 'Ignore';
  const failed = (message: string): PolicyVerdict =>
    ignores ? nothing : { ...nothing, denials: [{ message, reason: '', index: 0 }] };
  const matched = matchConditionsHold(compiled.matchConditions, input, ignores, compiled.variables);
  if (matched.error !== undefined) return failed(matched.error);
  if (!matched.matches) return nothing;
  try {
    const denials = validate(policy, compiled, input, ignores);
    return { denials, ...annotate(policy, compiled, input, ignores) };
  } catch (error) {
    if (error instanceof OutOfBudget) return failed(error.message);
    throw error;
  }
}

function validate(
  { spec }: ValidatingAdmissionPolicy,
  compiled: CompiledPolicy,
  input: PolicyInput,
  ignores: boolean,
): readonly Denial[] {
  const evaluation = new Evaluation(input, compiled.variables);
  const results = compiled.validations.map((validation) => evaluation.evaluate(validation));
  if (results.every((result) => result.error === undefined && result.value === true)) return [];
  const messages = new Evaluation({ ...input, authorize: undefined }, compiled.variables, evaluation.budget);
  let outOfBudget: string | undefined;
  const texts = compiled.messages.map((message) => {
    try {
      return message === undefined || outOfBudget !== undefined ? undefined : messages.evaluate(message);
    } catch (error) {
      if (!(error instanceof OutOfBudget)) throw error;
      outOfBudget = error.message;
      return undefined;
    }
  });
  return results.flatMap((result, index): readonly Denial[] => {
    if (result.error !== undefined) return ignores ? [] : [{ message: result.error, reason: '', index }];
    if (outOfBudget !== undefined)
      return ignores ? [] : [{ message: `failed messageExpression: ${outOfBudget}`, reason: '', index }];
    if (result.value === true) return [];
    const { expression = '', message = '', reason = 'Invalid' } = spec.validations?.[index] ?? {};
    const text = messageText(texts[index]) || message.trim() || `failed expression: ${expression.trim()}`;
    return [{ message: text, reason, index }];
  });
}

/** Returns '' if the expression gave no text that can be shown. */
function messageText(result: Evaluated | undefined): string {
  if (result === undefined || result.error !== undefined || typeof result.value !== 'string') return '';
  const text = result.value.trim();
  return text.includes('\n') || encodeText(text).length > messageBytesMax ? '' : text;
}

function annotate(
  { spec }: ValidatingAdmissionPolicy,
  compiled: CompiledPolicy,
  input: PolicyInput,
  ignores: boolean,
): Omit<PolicyVerdict, 'denials'> {
  const auditAnnotations: { key: string; value: string }[] = [];
  const annotationErrors: string[] = [];
  if (compiled.auditAnnotations.length === 0) return { auditAnnotations, annotationErrors };
  const evaluation = new Evaluation({ ...input, authorize: undefined }, compiled.variables);
  for (const [index, annotation] of compiled.auditAnnotations.entries()) {
    const result = evaluation.evaluate(annotation);
    if (result.error !== undefined) {
      if (!ignores) annotationErrors.push(result.error);
      continue;
    }
    const value = typeof result.value === 'string' ? result.value.trim() : '';
    if (value !== '') auditAnnotations.push({ key: spec.auditAnnotations?.[index]?.key ?? '', value });
  }
  return { auditAnnotations, annotationErrors };
}
