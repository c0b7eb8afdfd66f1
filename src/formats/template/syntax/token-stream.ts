import type { Lexer } from './lexer.ts';
import type { Token } from './token.ts';

/** Reads tokens, and can put up to three of them back. */
export class TokenStream {
  private readonly returned: Token[] = [];
  private latest: Token | undefined;

  private readonly lexer: Lexer;

  constructor(lexer: Lexer) {
    this.lexer = lexer;
  }

  /** The line of the last token, for error messages. */
  get line(): number {
    return this.latest?.line ?? 0;
  }

  next(): Token {
    const token = this.returned.pop();
    if (token !== undefined) return token;
    this.latest = this.lexer.next();
    return this.latest;
  }

  peek(): Token {
    const token = this.next();
    this.returned.push(token);
    return token;
  }

  nextNonSpace(): Token {
    for (;;) {
      const token = this.next();
      if (token.kind !== 'space') return token;
    }
  }

  peekNonSpace(): Token {
    const token = this.nextNonSpace();
    this.returned.push(token);
    return token;
  }

  /** Puts tokens back. next() returns them again in the same order. */
  putBack(...tokens: Token[]): void {
    this.returned.push(...tokens.reverse());
  }
}
