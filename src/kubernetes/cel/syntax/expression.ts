import type { CelType } from '../types.ts';
import type { Value } from '../values/value.ts';

/** The fields of every node. The checker sets type and overloads. */
export interface ExpressionBase {
  /** Its place in the source, in UTF-16 units: where it begins; for operators and calls, the operator or parenthesis. */
  readonly offset: number;
  type?: CelType;
  /** The overloads that a call may use. */
  overloads?: readonly string[];
}

export interface Literal extends ExpressionBase {
  readonly kind: 'literal';
  readonly value: Value;
}

export interface Ident extends ExpressionBase {
  readonly kind: 'ident';
  name: string;
}

export interface Select extends ExpressionBase {
  readonly kind: 'select';
  readonly operand: Expression;
  readonly field: string;
  /** True in has(operand.field). */
  readonly testOnly: boolean;
  /** The checker sets this if the whole selection is one dotted name. */
  qualifiedName?: string;
}

export interface Call extends ExpressionBase {
  readonly kind: 'call';
  function: string;
  target: Expression | undefined;
  readonly args: readonly Expression[];
}

export interface ListExpression extends ExpressionBase {
  readonly kind: 'list';
  readonly elements: readonly Expression[];
  readonly optional: ReadonlySet<number>;
}

export interface MapEntry {
  readonly key: Expression;
  readonly value: Expression;
  readonly optional: boolean;
}

export interface MapExpression extends ExpressionBase {
  readonly kind: 'map';
  readonly entries: readonly MapEntry[];
}

export interface StructField {
  readonly offset: number;
  readonly name: string;
  readonly value: Expression;
  readonly optional: boolean;
}

export interface StructExpression extends ExpressionBase {
  readonly kind: 'struct';
  typeName: string;
  readonly fields: readonly StructField[];
}

/** A loop. Macros such as all() expand to it. Kubernetes: cel-go common/ast, ComprehensionExpr. */
export interface Comprehension extends ExpressionBase {
  readonly kind: 'comprehension';
  readonly range: Expression;
  readonly variable: string;
  /** '' if the loop has only one variable. */
  readonly variable2: string;
  readonly accumulator: string;
  readonly initial: Expression;
  readonly condition: Expression;
  readonly step: Expression;
  readonly result: Expression;
}

/** A node of an expression's tree. */
export type Expression =
  Literal | Ident | Select | Call | ListExpression | MapExpression | StructExpression | Comprehension;

/** The child nodes of a node, in the order of evaluation. */
export function childrenOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'literal':
    case 'ident':
      return [];
    case 'select':
      return [expression.operand];
    case 'call':
      return expression.target === undefined ? expression.args : [expression.target, ...expression.args];
    case 'list':
      return expression.elements;
    case 'map':
      return expression.entries.flatMap((entry) => [entry.key, entry.value]);
    case 'struct':
      return expression.fields.map((field) => field.value);
    case 'comprehension':
      return [expression.range, expression.initial, expression.condition, expression.step, expression.result];
  }
}

/** Copies a tree that is not checked yet. The copy has the same places in the source. */
export function copyExpression(node: Expression): Expression {
  const copy = copyExpression;
  switch (node.kind) {
    case 'literal':
    case 'ident':
      return { ...node };
    case 'select':
      return { ...node, operand: copy(node.operand) };
    case 'call':
      return { ...node, target: node.target && copy(node.target), args: node.args.map(copy) };
    case 'list':
      return { ...node, elements: node.elements.map(copy) };
    case 'map':
      return {
        ...node,
        entries: node.entries.map((entry) => ({ ...entry, key: copy(entry.key), value: copy(entry.value) })),
      };
    case 'struct':
      return { ...node, fields: node.fields.map((field) => ({ ...field, value: copy(field.value) })) };
    case 'comprehension':
      return {
        ...node,
        range: copy(node.range),
        initial: copy(node.initial),
        condition: copy(node.condition),
        step: copy(node.step),
        result: copy(node.result),
      };
  }
}
