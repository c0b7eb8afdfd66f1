import type { Issue } from '../issue.ts';
import type { Token } from './lexer.ts';

/** The parser can't continue after a mistake. */
export class Abandoned extends Error {}

/** Takes tokens one by one. It words syntax errors as ANTLR does, and goes on after one missing or extra token. */
export class TokenReader {
  protected readonly tokens: readonly Token[];
  protected readonly issues: Issue[];
  protected position = 0;
  /** The closing brackets that must still come. At the end of the source, only the outermost one may be missing. */
  private readonly closers: string[] = [];

  constructor(tokens: readonly Token[], issues: Issue[]) {
    this.tokens = tokens;
    this.issues = issues;
  }

  protected get token(): Token {
    return this.tokens[this.position] as Token;
  }

  protected get following(): Token {
    return this.tokens[this.position + 1] ?? (this.tokens.at(-1) as Token);
  }

  protected accept(kind: string): Token | undefined {
    const { token } = this;
    if (token.kind !== kind) return undefined;
    if (kind !== '<EOF>') this.position++;
    return token;
  }

  /** Checks that the next token is one of these kinds. Skips one extra token. */
  protected sync(kinds: readonly string[]): void {
    const { token, following } = this;
    if (kinds.includes(token.kind)) return;
    if (token.kind !== '<EOF>' && kinds.includes(following.kind)) {
      this.syntaxError(token, `extraneous input '${token.text}' expecting ${kindsText(kinds)}`);
      this.position++;
      return;
    }
    this.abandon(token, `mismatched input '${token.text}' expecting ${kindsText(kinds)}`);
  }

  /** Takes the next token, which must be of this kind. Skips one extra token; accepts a bracket missing at the end. */
  protected expect(kind: string): Token {
    const found = this.accept(kind);
    if (found !== undefined) return found;
    const { token, following } = this;
    if (token.kind !== '<EOF>' && following.kind === kind) {
      this.syntaxError(token, `extraneous input '${token.text}' expecting ${kind}`);
      this.position++;
      return this.accept(kind) as Token;
    }
    if ((kind === "')'" || kind === "']'") && token.kind === '<EOF>' && this.closers.length <= 1) {
      this.syntaxError(token, `missing ${kind} at '${token.text}'`);
      return token;
    }
    return this.abandon(token, `mismatched input '${token.text}' expecting ${kind}`);
  }

  protected syntaxError(token: Token, message: string): void {
    this.issues.push({ offset: token.offset, message: `Syntax error: ${message}` });
  }

  protected abandon(token: Token, message: string): never {
    this.syntaxError(token, message);
    throw new Abandoned();
  }

  /** Reads what is inside brackets, and the closing one. */
  protected closed<T>(closer: string, inside: () => T): T {
    this.closers.push(closer);
    const result = inside();
    this.expect(closer);
    this.closers.pop();
    return result;
  }
}

/** The expected kinds of tokens, for an error message. */
export function kindsText(kinds: readonly string[]): string {
  return kinds.length === 1 ? (kinds[0] as string) : `{${kinds.join(', ')}}`;
}
