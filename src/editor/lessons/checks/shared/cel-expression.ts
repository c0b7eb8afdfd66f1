import type { Message } from '../../../../base/index.ts';
import type { Activation, Checked, Program } from '../../../../kubernetes/cel/index.ts';

type Cel = typeof import('../../../../kubernetes/cel/index.ts') & typeof import('./cel-difference.ts');
type Compiled = Program & { readonly checked: Checked };

/** The cache is emptied when it has so many. */
const programsMax = 500;

let cel: Cel | undefined;
/** By their source. A string is the compiler's error. */
const programs = new Map<string, Compiled | string>();

/** Loads the evaluator, which few lessons need. Await it before `evaluateExpression`. */
export async function loadCel(): Promise<void> {
  cel ??= { ...(await import('../../../../kubernetes/cel/index.ts')), ...(await import('./cel-difference.ts')) };
}

/**
 * Evaluates CEL with the variables `objects`, `object` (the first of them, or null) and `others`. An error at run
 * time, such as a missing field, is false. Returns the error's text if the expression does not compile.
 */
export function evaluateExpression(
  source: string,
  objects: readonly object[],
  others: readonly object[] = [],
): boolean | string {
  if (cel === undefined) throw new Error('loadCel has not been awaited');
  const program = programs.get(source) ?? compileExpression(cel, source);
  if (programs.size >= programsMax) programs.clear();
  programs.set(source, program);
  if (typeof program === 'string') return program;
  return program.evaluate(variablesOf(cel, objects, others)).value === true;
}

/** Says which field differs, for an expression that `evaluateExpression` has just found false. */
export function explainExpression(
  source: string,
  objects: readonly object[],
  others: readonly object[] = [],
): Message | undefined {
  const program = programs.get(source);
  return typeof program === 'object'
    ? cel?.describeDifference(program.checked, variablesOf(cel, objects, others))
    : undefined;
}

function variablesOf({ fromJson }: Cel, objects: readonly object[], others: readonly object[]): Activation {
  return (name) => fromJson(name === 'objects' ? objects : name === 'others' ? others : (objects[0] ?? null));
}

function compileExpression({ compile, dyn, programOf }: Cel, source: string): Compiled | string {
  const checked = compile(source, { variables: new Map(['object', 'objects', 'others'].map((name) => [name, dyn])) });
  if (typeof checked === 'string') return checked;
  const program = programOf(checked);
  return typeof program === 'string' ? program : { ...program, checked };
}
