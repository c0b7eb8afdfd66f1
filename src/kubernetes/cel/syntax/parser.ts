import type { Issue } from '../issue.ts';
import { CelUint, codePointLength, fitsInt, fitsUint, type Value } from '../values/value.ts';
import type { Call, Expression, MapEntry, StructField } from './expression.ts';
import { reservedWords, type Token, tokenize } from './lexer.ts';
import { LiteralError, unquoteBytes, unquoteString } from './literal-text.ts';
import { expandMacro, MacroError } from './macros.ts';
import { Abandoned, kindsText, TokenReader } from './token-reader.ts';

/** The limit for nesting, and for chains of operators of equal precedence. Kubernetes: cel-go, maxRecursionDepth. */
const depthMax = 250;
/** The longest expression in code points. Kubernetes: cel-go parser.Options, expressionSizeCodePointLimit. */
const expressionSizeMax = 100_000;

/** The tokens that can begin an operand, in the order of error messages. */
const operandTokens = [
  ...["'['", "'{'", "'('", "'.'", "'-'", "'!'", "'true'", "'false'", "'null'"],
  ...['NUM_FLOAT', 'NUM_INT', 'NUM_UINT', 'STRING', 'BYTES', 'IDENTIFIER'],
];
const callStart = [...operandTokens.slice(0, 3), "')'", ...operandTokens.slice(3)];
const indexStart = [...operandTokens.slice(0, 6), "'?'", ...operandTokens.slice(6)];
/** Operators of equal precedence, by the kinds of their tokens, with the names of their functions. */
const operatorsOf = (...signs: string[]): ReadonlyMap<string, string> =>
  new Map(signs.map((sign) => [`'${sign}'`, sign === 'in' ? '@in' : `_${sign}_`]));
const relations = operatorsOf('<', '<=', '>=', '>', '==', '!=', 'in');
const sums = operatorsOf('+', '-');
const products = operatorsOf('*', '/', '%');

/**
 * Parses an expression. If it has mistakes, adds them to issues and returns undefined. The parser continues if one
 * missing or extra token explains the mistake. After other mistakes it stops; upstream continues. Kubernetes: cel-go
 * parser.
 */
export function parse(source: string, issues: Issue[]): Expression | undefined {
  const size = codePointLength(source);
  if (size > expressionSizeMax) {
    issues.push({
      offset: -1,
      message: `expression code point size exceeds limit: size: ${size}, limit ${expressionSizeMax}`,
    });
    return undefined;
  }
  try {
    const expression = new Parser(tokenize(source, issues), issues).parseAll();
    return issues.length > 0 ? undefined : expression;
  } catch (error) {
    if (error instanceof Abandoned) return undefined;
    throw error;
  }
}

class Parser extends TokenReader {
  private depth = 0;

  parseAll(): Expression {
    const expression = this.expression();
    this.expect('<EOF>');
    return expression;
  }

  private fault(offset: number, message: string): Expression {
    this.issues.push({ offset, message });
    return literal(offset, null);
  }

  private tooDeep(message: string): never {
    this.issues.push({ offset: -1, message });
    throw new Abandoned();
  }

  private expression(): Expression {
    if (++this.depth > depthMax) this.tooDeep(`expression recursion limit exceeded: ${depthMax}`);
    const condition = this.disjunction();
    const question = this.accept("'?'");
    let result = condition;
    if (question !== undefined) {
      const whenTrue = this.disjunction();
      this.expect("':'");
      const whenFalse = this.expression();
      result = this.call(question.offset, '_?_:_', undefined, [condition, whenTrue, whenFalse]);
    }
    this.depth--;
    return result;
  }

  private disjunction(): Expression {
    return this.logic("'||'", '_||_', () => this.logic("'&&'", '_&&_', () => this.relation()));
  }

  /** Parses a chain of one logical operator into a balanced tree, so that a long chain does not nest deeply. */
  private logic(kind: string, name: string, term: () => Expression): Expression {
    const terms = [term()];
    const offsets: number[] = [];
    for (let operator = this.accept(kind); operator !== undefined; operator = this.accept(kind)) {
      offsets.push(operator.offset);
      terms.push(term());
    }
    return offsets.length === 0 ? (terms[0] as Expression) : balanced(name, terms, offsets, 0, offsets.length - 1);
  }

  private relation(): Expression {
    return this.binary(relations, () => this.binary(sums, () => this.binary(products, () => this.unary())));
  }

  private binary(operators: ReadonlyMap<string, string>, operand: () => Expression): Expression {
    let left = operand();
    let count = 0;
    for (let name = operators.get(this.token.kind); name !== undefined; name = operators.get(this.token.kind)) {
      if (++count > depthMax) this.tooDeep('max recursion depth exceeded');
      const { offset } = this.token;
      this.position++;
      left = this.call(offset, name, undefined, [left, operand()]);
    }
    return left;
  }

  private unary(): Expression {
    this.sync(operandTokens);
    const { token } = this;
    if (token.kind === "'!'") return this.repeated("'!'", '!_');
    if (token.kind === "'-'" && !isSignable(this.following)) return this.repeated("'-'", '-_');
    return this.member();
  }

  private repeated(kind: string, name: string): Expression {
    const { offset } = this.token;
    let count = 0;
    while (this.accept(kind) !== undefined) count++;
    if (this.token.kind === '<EOF>') {
      if (kind === "'!'") this.abandon(this.token, `extraneous input '<EOF>' expecting ${kindsText(operandTokens)}`);
      this.syntaxError(this.token, "no viable alternative at input '-'");
      this.abandon(this.token, `mismatched input '<EOF>' expecting ${kindsText(operandTokens)}`);
    }
    const operand = this.member();
    return count % 2 === 0 ? operand : this.call(offset, name, undefined, [operand]);
  }

  private member(): Expression {
    let operand = this.primary();
    for (let count = 0; ; count++) {
      if (count > depthMax) this.tooDeep('max recursion depth exceeded');
      const { token } = this;
      if (token.kind === "'.'") {
        this.position++;
        operand = this.selection(token, operand);
      } else if (token.kind === "'['") {
        this.position++;
        this.sync(indexStart);
        const optional = this.accept("'?'") !== undefined;
        const index = this.closed("']'", () => this.expression());
        operand = this.call(token.offset, optional ? '_[?_]' : '_[_]', undefined, [operand, index]);
      } else {
        return operand;
      }
    }
  }

  private selection(dot: Token, operand: Expression): Expression {
    const optional = this.accept("'?'") !== undefined;
    const { token } = this;
    if (token.kind === 'ESC_IDENTIFIER') {
      this.position++;
      return this.fault(token.offset, "unsupported syntax: '`'");
    }
    if (token.kind !== 'IDENTIFIER') {
      if (token.kind === "'true'" || token.kind === "'false'" || token.kind === "'null'")
        this.abandon(token, `mismatched input '${token.text}' expecting IDENTIFIER`);
      if (token.kind === '<EOF>') this.abandon(token, `no viable alternative at input '.${optional ? '?' : ''}'`);
      this.abandon(token, `no viable alternative at input '.${optional ? '?' : ''}${token.text}'`);
    }
    this.position++;
    if (optional) return this.call(dot.offset, '_?._', undefined, [operand, literal(token.offset, token.text)]);
    const open = this.accept("'('");
    if (open === undefined) return { kind: 'select', offset: dot.offset, operand, field: token.text, testOnly: false };
    return this.call(open.offset, token.text, operand, this.args());
  }

  private args(): Expression[] {
    return this.closed("')'", () => {
      this.sync(callStart);
      const args: Expression[] = [];
      if (this.token.kind === "')'") return args;
      do args.push(this.expression());
      while (this.accept("','") !== undefined);
      return args;
    });
  }

  private primary(): Expression {
    this.sync(operandTokens);
    const { token } = this;
    this.position++;
    switch (token.kind) {
      case "'('":
        return this.closed("')'", () => this.expression());
      case "'['":
        return this.list(token);
      case "'{'":
        return { kind: 'map', offset: token.offset, entries: this.mapEntries() };
      case "'.'":
        return this.named(token, `.${this.expect('IDENTIFIER').text}`);
      case 'IDENTIFIER':
        return this.named(token, token.text);
      case "'true'":
        return literal(token.offset, true);
      case "'false'":
        return literal(token.offset, false);
      case "'null'":
        return literal(token.offset, null);
      case "'!'": // after a minus
        return this.abandon(token, "no viable alternative at input '-!'");
      case "'-'":
        if (!isSignable(this.token)) this.abandon(this.token, `no viable alternative at input '-${this.token.text}'`);
        return this.number(this.tokens[this.position++] as Token, token);
      case 'STRING':
      case 'BYTES':
        return this.text(token);
      default:
        return this.number(token, undefined);
    }
  }

  private number(token: Token, sign: Token | undefined): Expression {
    const offset = sign?.offset ?? token.offset;
    if (token.kind === 'NUM_FLOAT') {
      const value = Number(token.text);
      return Number.isFinite(value)
        ? literal(offset, sign === undefined ? value : -value)
        : this.fault(offset, 'invalid double literal');
    }
    if (token.kind === 'NUM_UINT') {
      const value = BigInt(token.text.slice(0, -1));
      return fitsUint(value) ? literal(offset, new CelUint(value)) : this.fault(offset, 'invalid uint literal');
    }
    const value = BigInt(token.text) * (sign === undefined ? 1n : -1n);
    return fitsInt(value) ? literal(offset, value) : this.fault(offset, 'invalid int literal');
  }

  private text(token: Token): Expression {
    const { offset, text } = token;
    try {
      return literal(offset, token.kind === 'STRING' ? unquoteString(text) : unquoteBytes(text.slice(1)));
    } catch (error) {
      if (error instanceof LiteralError) return this.fault(offset, error.message);
      throw error;
    }
  }

  /** Parses an identifier, a call of a global function, or Name{field: value}. */
  private named(start: Token, name: string): Expression {
    const struct = this.structName(name);
    if (struct !== undefined) return struct;
    const bare = name.replace('.', '');
    const open = this.accept("'('");
    if (reservedWords.has(bare)) {
      if (open !== undefined) this.args();
      return this.fault(start.offset, `reserved identifier: ${bare}`);
    }
    if (open === undefined) return { kind: 'ident', offset: (this.tokens[this.position - 1] as Token).offset, name };
    return this.call(open.offset, name, undefined, this.args());
  }

  private structName(first: string): Expression | undefined {
    let at = this.position;
    let name = first;
    while (this.tokens[at]?.kind === "'.'" && this.tokens[at + 1]?.kind === 'IDENTIFIER') {
      name += `.${this.tokens[at + 1]?.text}`;
      at += 2;
    }
    const open = this.tokens[at];
    if (open?.kind !== "'{'") return undefined;
    this.position = at + 1;
    return { kind: 'struct', offset: open.offset, typeName: name, fields: this.structFields() };
  }

  private list(open: Token): Expression {
    const elements: Expression[] = [];
    const optional = new Set<number>();
    this.closed("']'", () => {
      if (this.accept("','") !== undefined) return;
      do {
        const { kind } = this.token;
        if (kind === "']'" || ((kind === "','" || kind === '<EOF>') && elements.length > 0)) break;
        if (this.accept("'?'") !== undefined) optional.add(elements.length);
        elements.push(this.expression());
        this.sync(["']'", "','"]);
      } while (this.accept("','") !== undefined);
    });
    return { kind: 'list', offset: open.offset, elements, optional };
  }

  private mapEntries(): MapEntry[] {
    return this.entries(() => {
      const optional = this.accept("'?'") !== undefined;
      const key = this.expression();
      this.expect("':'");
      return { key, value: this.expression(), optional };
    });
  }

  private structFields(): StructField[] {
    this.sync(["'}'", "','", "'?'", 'IDENTIFIER', 'ESC_IDENTIFIER']);
    return this.entries(() => {
      const optional = this.accept("'?'") !== undefined;
      const name = this.accept('ESC_IDENTIFIER') ?? this.expect('IDENTIFIER');
      if (name.kind === 'ESC_IDENTIFIER') this.fault(name.offset, "unsupported syntax: '`'");
      const { offset } = this.expect("':'");
      return { offset, name: name.text, value: this.expression(), optional };
    });
  }

  /** Parses the rest of something in braces. */
  private entries<T>(entry: () => T): T[] {
    return this.closed("'}'", () => {
      const entries: T[] = [];
      if (this.accept("','") !== undefined) return entries;
      do {
        if (this.token.kind === "'}'") break;
        entries.push(entry());
        this.sync(["'}'", "','"]);
      } while (this.accept("','") !== undefined);
      return entries;
    });
  }

  private call(offset: number, name: string, target: Expression | undefined, args: readonly Expression[]): Expression {
    const call: Call = { kind: 'call', offset, function: name, target, args };
    try {
      return expandMacro(call) ?? call;
    } catch (error) {
      if (error instanceof MacroError) return this.fault(error.offset, error.message);
      throw error;
    }
  }
}

/** A minus before such a token is a part of the number. */
const isSignable = ({ kind }: Token): boolean => kind === 'NUM_INT' || kind === 'NUM_FLOAT';

const literal = (offset: number, value: Value): Expression => ({ kind: 'literal', offset, value });

function balanced(
  name: string,
  terms: readonly Expression[],
  offsets: readonly number[],
  low: number,
  high: number,
): Expression {
  const middle = (low + high + 1) >> 1;
  const left = middle === low ? (terms[middle] as Expression) : balanced(name, terms, offsets, low, middle - 1);
  const right = middle === high ? (terms[middle + 1] as Expression) : balanced(name, terms, offsets, middle + 1, high);
  return { kind: 'call', offset: offsets[middle] as number, function: name, target: undefined, args: [left, right] };
}
