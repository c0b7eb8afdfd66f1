/** A part of a JSONPath template. */
export type PathNode =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'list'; readonly nodes: readonly PathNode[] }
  | { readonly kind: 'union'; readonly nodes: readonly PathNode[] }
  | { readonly kind: 'constant'; readonly value: boolean | NumberConstant }
  | { readonly kind: 'word'; readonly name: string }
  | { readonly kind: 'field'; readonly name: string }
  | { readonly kind: 'slice'; readonly slice: Slice }
  | {
      readonly kind: 'filter';
      readonly left: PathNode;
      readonly operator: string;
      readonly right: PathNode | undefined;
    }
  | { readonly kind: 'wildcard' | 'descent' };

/** `[1]`, `[1:3]` or `[::2]`. */
export interface Slice {
  readonly start: number | undefined;
  /** undefined means up to the end. */
  readonly end: number | undefined;
  readonly step: number | undefined;
  /** True for a single position such as `[1]` or `[-1]`, not a range. */
  readonly isSingle: boolean;
}

/** A number in the template. It keeps its type, because Go can't compare 1.0 with whole numbers. */
export class NumberConstant {
  readonly type: 'int' | 'float64';
  readonly value: number;

  constructor(type: 'int' | 'float64', value: number) {
    this.type = type;
    this.value = value;
  }
}

/** The plain number of a NumberConstant. Other values are returned as they are. */
export function plainValue(value: unknown): unknown {
  return value instanceof NumberConstant ? value.value : value;
}
