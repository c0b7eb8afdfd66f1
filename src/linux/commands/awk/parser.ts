import { serverText } from '../../../base/index.ts';
import { builtinFunctions } from './functions.ts';
import { type Token, keywords, tokenize } from './lexer.ts';
import {
  AwkError,
  type AwkProgram,
  type Expression,
  type OwnFunction,
  type Rule,
  type Statement,
} from './syntax-tree.ts';

const nestingMax = 100;

/** Parses a program. Throws AwkError. */
export function parseAwk(source: string): AwkProgram {
  return new Parser(tokenize(source)).program();
}

const isAssignable = ({ kind }: Expression) => kind === 'variable' || kind === 'field' || kind === 'element';

class Parser {
  private readonly tokens: readonly Token[];
  private position = 0;
  private depth = 0;
  /** In the arguments of print, `>` is a redirection. */
  private noGreater = false;

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens;
  }

  program(): AwkProgram {
    const rules: Rule[] = [];
    const functions = new Map<string, OwnFunction>();
    for (this.skipEnds(); this.peek().kind !== 'end'; this.skipEnds()) {
      const token = this.peek();
      if (token.kind === 'name' && (token.text === 'BEGIN' || token.text === 'END')) {
        this.position++;
        rules.push({ kind: token.text, body: this.braces() });
      } else if (token.text === 'function' || token.text === 'func') {
        this.position++;
        const name = this.take().text;
        this.expect('(');
        const parameters: string[] = [];
        while (!this.takeIf(')')) {
          parameters.push(this.take().text);
          this.takeIf(',');
        }
        this.skipNewlines();
        functions.set(name, { parameters, body: this.braces() });
      } else {
        const pattern = this.is('{') ? undefined : this.expression();
        const to = pattern !== undefined && this.takeIf(',') ? this.expression() : undefined;
        rules.push({ kind: 'pattern', pattern, to, body: this.is('{') ? this.braces() : undefined });
      }
    }
    return { rules, functions };
  }

  private braces(): readonly Statement[] {
    this.expect('{');
    const body: Statement[] = [];
    for (this.skipEnds(); !this.takeIf('}'); this.skipEnds()) body.push(this.statement());
    return body;
  }

  private body(): readonly Statement[] {
    this.skipNewlines();
    if (this.is('{')) return this.braces();
    if (this.takeIf(';')) return [];
    return [this.statement()];
  }

  private statement(): Statement {
    return this.nested(() => this.readStatement());
  }

  private nested<T>(read: () => T): T {
    if (++this.depth > nestingMax) throw new AwkError('nested too deeply', this.peek().line);
    const result = read();
    this.depth--;
    return result;
  }

  private readStatement(): Statement {
    const token = this.peek();
    if (this.is('{')) return { kind: 'block', body: this.braces() };
    if (token.kind !== 'name') return this.simple();
    this.position++;
    switch (token.text) {
      case 'if': {
        const condition = this.condition();
        const body = this.body();
        const before = this.position;
        this.skipEnds();
        if (this.takeWord('else')) return { kind: 'if', condition, body, otherwise: this.body() };
        this.position = before;
        return { kind: 'if', condition, body, otherwise: [] };
      }
      case 'while': {
        const condition = this.condition();
        return { kind: 'loop', initial: undefined, condition, update: undefined, body: this.body(), bodyFirst: false };
      }
      case 'do': {
        const body = this.body();
        this.skipEnds();
        if (this.take().text !== 'while') throw this.wrong();
        const condition = this.condition();
        return { kind: 'loop', initial: undefined, condition, update: undefined, body, bodyFirst: true };
      }
      case 'for':
        return this.forStatement();
      case 'break':
      case 'continue':
      case 'next':
        return { kind: 'jump', jump: token.text, value: undefined };
      case 'exit':
      case 'return':
        return { kind: 'jump', jump: token.text, value: this.atEnd() ? undefined : this.expression() };
      case 'delete': {
        const array = this.take().text;
        return { kind: 'delete', array, keys: this.takeIf('[') ? this.list(']') : undefined };
      }
      default:
        this.position--;
        return this.simple();
    }
  }

  private condition(): Expression {
    this.expect('(');
    const condition = this.expression();
    this.expect(')');
    return condition;
  }

  private forStatement(): Statement {
    this.expect('(');
    const [name, word, array, close] = this.tokens.slice(this.position, this.position + 4);
    if (name?.kind === 'name' && word?.text === 'in' && array?.kind === 'name' && close?.text === ')') {
      this.position += 4;
      return { kind: 'for-in', name: name.text, array: array.text, body: this.body() };
    }
    const initial = this.is(';') ? undefined : this.simple();
    this.expect(';');
    const condition = this.is(';') ? undefined : this.expression();
    this.expect(';');
    const update = this.is(')') ? undefined : this.simple();
    this.expect(')');
    return { kind: 'loop', initial, condition, update, body: this.body(), bodyFirst: false };
  }

  private simple(): Statement {
    const token = this.peek();
    if (token.kind === 'name' && (token.text === 'print' || token.text === 'printf')) {
      this.position++;
      const isWrapped = this.is('(') && this.closesStatement();
      if (isWrapped) this.position++;
      this.noGreater = !isWrapped;
      const args = this.atEnd() || this.is('>', '>>', '|') ? [] : this.commaList();
      this.noGreater = false;
      if (isWrapped) this.expect(')');
      let target: { path: Expression; operator: string } | undefined;
      if (this.is('>', '>>', '|')) {
        const operator = this.take().text;
        target = { path: this.concatenation(), operator };
      }
      return { kind: 'print', isFormat: token.text === 'printf', args, target };
    }
    return { kind: 'expression', expression: this.expression() };
  }

  /** True if the parenthesis here encloses all arguments of print. */
  private closesStatement(): boolean {
    let depth = 0;
    for (let index = this.position; index < this.tokens.length; index++) {
      const token = this.tokens[index] as Token;
      if (token.kind !== 'operator') continue;
      if (token.text === '(') depth++;
      else if (token.text === ')' && --depth === 0) {
        const next = this.tokens[index + 1] as Token;
        return next.kind === 'newline' || next.kind === 'end' || [';', '}', '>', '>>', '|'].includes(next.text);
      }
    }
    return false;
  }

  private commaList(): readonly Expression[] {
    const items = [this.expression()];
    while (this.takeIf(',')) {
      this.skipNewlines();
      items.push(this.expression());
    }
    return items;
  }

  private list(closer: string): readonly Expression[] {
    if (this.takeIf(closer)) return [];
    const { noGreater } = this;
    this.noGreater = false;
    const items = this.commaList();
    this.noGreater = noGreater;
    this.expect(closer);
    return items;
  }

  private expression(): Expression {
    const target = this.nested(() => this.choice());
    if (!this.is('=', '+=', '-=', '*=', '/=', '%=', '^=')) return target;
    if (!isAssignable(target)) throw this.wrong();
    const operator = this.take().text;
    this.skipNewlines();
    return { kind: 'assign', operator, target, value: this.expression() };
  }

  private choice(): Expression {
    const condition = this.or();
    if (!this.takeIf('?')) return condition;
    const yes = this.expression();
    this.expect(':');
    return { kind: 'choice', condition, yes, no: this.expression() };
  }

  private or(): Expression {
    let left = this.and();
    while (this.takeIf('||')) {
      this.skipNewlines();
      left = { kind: 'or', left, right: this.and() };
    }
    return left;
  }

  private and(): Expression {
    let left = this.membership();
    while (this.takeIf('&&')) {
      this.skipNewlines();
      left = { kind: 'and', left, right: this.membership() };
    }
    return left;
  }

  private membership(): Expression {
    let left = this.matching();
    while (this.takeWord('in')) {
      const keys = left.kind === 'call' && left.name === '(' ? left.args : [left];
      left = { kind: 'in', array: this.take().text, keys };
    }
    return left;
  }

  private matching(): Expression {
    let left = this.comparison();
    while (this.is('~', '!~')) {
      const isNegated = this.take().text === '!~';
      left = { kind: 'match', text: left, pattern: this.comparison(), isNegated };
    }
    return left;
  }

  private comparison(): Expression {
    const left = this.concatenation();
    if (!this.is('<', '<=', '==', '!=', '>=') && (this.noGreater || !this.is('>'))) return left;
    return { kind: 'binary', operator: this.take().text, left, right: this.concatenation() };
  }

  private concatenation(): Expression {
    let left = this.sum();
    while (true) {
      const { kind, text } = this.peek();
      const starts =
        kind === 'number' ||
        kind === 'string' ||
        kind === 'call' ||
        (kind === 'name' && !keywords.has(text)) ||
        this.is('$', '!', '(', '-', '+', '++', '--');
      if (!starts) return left;
      left = { kind: 'concatenation', left, right: this.sum() };
    }
  }

  private sum(): Expression {
    let left = this.product();
    while (this.is('+', '-')) left = { kind: 'binary', operator: this.take().text, left, right: this.product() };
    return left;
  }

  private product(): Expression {
    let left = this.unary();
    while (this.is('*', '/', '%')) left = { kind: 'binary', operator: this.take().text, left, right: this.unary() };
    return left;
  }

  private unary(): Expression {
    if (this.is('!', '-', '+')) {
      const operator = this.take().text;
      return { kind: 'unary', operator, operand: this.unary() };
    }
    const base = this.postfix();
    if (!this.takeIf('^') && !this.takeIf('**')) return base;
    return { kind: 'binary', operator: '^', left: base, right: this.unary() };
  }

  private postfix(): Expression {
    if (this.is('++', '--')) {
      const by = this.take().text === '++' ? 1 : -1;
      return { kind: 'increment', target: this.primary(), by, isPrefix: true };
    }
    const target = this.primary();
    if (!isAssignable(target) || !this.is('++', '--')) return target;
    return { kind: 'increment', target, by: this.take().text === '++' ? 1 : -1, isPrefix: false };
  }

  private primary(): Expression {
    const token = this.take();
    switch (token.kind) {
      case 'number':
        return { kind: 'number', value: Number(token.text) };
      case 'string':
        return { kind: 'string', value: token.text };
      case 'regex':
        return { kind: 'regex', source: token.text };
      case 'call':
        this.expect('(');
        return { kind: 'call', name: token.text, args: this.list(')') };
      case 'name':
        if (token.text === 'getline') throw new AwkError(serverText("this lab's awk has no getline"), token.line);
        if (keywords.has(token.text)) throw this.wrong();
        if (this.takeIf('[')) return { kind: 'element', name: token.text, keys: this.list(']') };
        return builtinFunctions.has(token.text)
          ? { kind: 'call', name: token.text, args: [] }
          : { kind: 'variable', name: token.text };
      case 'operator':
        if (token.text === '$') return { kind: 'field', index: this.is('++', '--') ? this.postfix() : this.primary() };
        if (token.text === '-' || token.text === '+')
          return { kind: 'unary', operator: token.text, operand: this.primary() };
        if (token.text === '(') {
          const items = this.list(')');
          const [only] = items;
          if (items.length === 1 && only !== undefined) return only;
          return { kind: 'call', name: '(', args: items }; // (i, j) in array
        }
        throw this.wrong();
      default:
        throw this.wrong();
    }
  }

  private peek(): Token {
    return this.tokens[this.position] as Token;
  }

  private take(): Token {
    const token = this.peek();
    if (token.kind === 'end') throw this.wrong();
    this.position++;
    return token;
  }

  private is(...operators: readonly string[]): boolean {
    const token = this.peek();
    return token.kind === 'operator' && operators.includes(token.text);
  }

  private takeWord(word: string): boolean {
    const { kind, text } = this.peek();
    if (kind !== 'name' || text !== word) return false;
    this.position++;
    return true;
  }

  private takeIf(text: string): boolean {
    if (!this.is(text)) return false;
    this.position++;
    return true;
  }

  private expect(text: string): void {
    if (!this.takeIf(text)) throw this.wrong();
  }

  private atEnd(): boolean {
    const token = this.peek();
    return token.kind === 'newline' || token.kind === 'end' || this.is(';', '}');
  }

  private skipNewlines(): void {
    while (this.peek().kind === 'newline') this.position++;
  }

  private skipEnds(): void {
    while (this.peek().kind === 'newline' || this.is(';')) this.position++;
  }

  private wrong(): AwkError {
    const token = this.peek();
    return new AwkError(token.kind === 'end' ? 'Unexpected token' : `syntax error near '${token.text}'`, token.line);
  }
}
