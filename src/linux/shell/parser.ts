import {
  AliasExpansion,
  type AliasLookup,
  type Assignment,
  type CaseItem,
  type Command,
  type Lacks,
  Lexer,
  type List,
  nestingMax,
  type Redirection,
  ShellSyntaxError,
  type Token,
  type Word,
} from '../../formats/shell/index.ts';
import { declarationCommands, toAssignment } from './assignment-words.ts';
import { trimSpace } from '../lib/white-space.ts';

/** Parses a whole script. Throws ShellSyntaxError. POSIX: Shell Command Language, 2.10. */
export function parseScript(source: string, aliases?: AliasLookup, lacks?: Lacks): List {
  return parseNested(new Lexer(source, parseNested, 0, new AliasExpansion(aliases), lacks), undefined);
}

/**
 * Parses a script line by line. A command over several lines counts as one line. As in every shell, an error is
 * reported only when its line is reached.
 */
export function* parseLines(
  source: string,
  aliases?: AliasLookup,
  lacks?: Lacks,
  isTyped = false,
): Generator<{ list: List; text: string; isLast: boolean }> {
  const lexer = new Lexer(source, parseNested, 0, new AliasExpansion(aliases), lacks);
  if (isTyped) lexer.typedSource = source;
  const parser = new Parser(lexer);
  const { length } = source.trimEnd();
  for (let from = 0; !parser.isAtEnd();) {
    const list = parser.line();
    const to = lexer.source === source ? lexer.position : from; // otherwise it is inside an alias
    yield { list, text: source.slice(from, to), isLast: to >= length };
    from = to;
  }
}

/** Parses a text that is expanded as if it were between double quotes, such as a prompt. Throws ShellSyntaxError. */
export function parseQuotedText(text: string): Word {
  return new Lexer('', parseNested).quotedWord(text);
}

function parseNested(lexer: Lexer, closer: ')' | undefined): List {
  const parser = new Parser(lexer);
  const list = parser.list();
  if (closer === undefined) parser.expectEnd();
  else parser.expectOperator(closer);
  return list;
}

const closers = new Set(['then', 'else', 'elif', 'fi', 'do', 'done', 'esac', '}']);
/** The words that are part of the shell's grammar where a command may start. */
export const reservedWords: ReadonlySet<string> = new Set([
  ...closers,
  ...'if while until for case in function time { [[ ]] !'.split(' '),
]);
const emptyParentheses = /[ \t]*\([ \t]*\)/y;
const redirectionKinds: Readonly<Record<string, Redirection['kind']>> = {
  '<': 'read',
  '>': 'write',
  '>|': 'overwrite',
  '>>': 'append',
  '<>': 'read-write',
  '<&': 'duplicate-in',
  '>&': 'duplicate-out',
  '<<': 'here-document',
  '<<-': 'here-document',
  '<<<': 'here-string',
  '&>': 'write-both',
  '&>>': 'append-both',
};

/** `|&` stands for `2>&1 |`. */
const errorsToOutput: Redirection = { descriptor: 2, kind: 'duplicate-out', target: textWord('1') };

class Parser {
  private readonly lexer: Lexer;
  private peeked: Token | undefined;

  constructor(lexer: Lexer) {
    this.lexer = lexer;
  }

  /** Reads commands until a token that can't start one. */
  list(): List {
    this.lexer.depth++;
    if (this.lexer.depth > nestingMax) throw this.lexer.fail('nested too deeply');
    const items: { command: Command; isBackground: boolean }[] = [];
    this.skipNewlines();
    while (this.startsCommand()) {
      const command = this.andOr();
      items.push({ command, isBackground: this.isOperator('&') });
      if (this.peek().kind !== 'newline' && !this.isOperator(';', '&')) break;
      this.take();
      this.skipNewlines();
    }
    this.lexer.depth--;
    return { items };
  }

  isAtEnd(): boolean {
    this.skipNewlines();
    return this.peek().kind === 'end';
  }

  /** Reads the commands of one line. */
  line(): List {
    this.lexer.startCommand();
    const items: { command: Command; isBackground: boolean }[] = [];
    while (true) {
      if (!this.startsCommand()) throw this.unexpected(this.peek());
      const command = this.andOr();
      items.push({ command, isBackground: this.isOperator('&') });
      if (this.isOperator(';', '&')) this.take();
      else if (!this.isAtLineEnd()) throw this.unexpected(this.peek());
      if (this.isAtLineEnd()) return { items };
    }
  }

  expectEnd(): void {
    const token = this.peek();
    if (token.kind !== 'end') throw this.unexpected(token);
  }

  private andOr(): Command {
    const first = this.timed();
    const rest: { operator: '&&' | '||'; command: Command }[] = [];
    while (this.isOperator('&&', '||')) {
      const operator = this.isOperator('&&') ? '&&' : '||';
      this.take();
      this.skipNewlines();
      rest.push({ operator, command: this.timed() });
    }
    return rest.length === 0 ? first : { kind: 'and-or', first, rest };
  }

  private timed(): Command {
    if (this.expandAliases() && !this.startsCommand()) return this.emptyCommand();
    if (this.peekReserved() !== 'time') return this.pipeline();
    // Outside bash, a function may have this name.
    emptyParentheses.lastIndex = this.lexer.position;
    if (emptyParentheses.test(this.lexer.source)) return this.pipeline();
    this.take();
    const isPosix = this.peekReserved() === '-p';
    if (isPosix) this.take();
    return { kind: 'timed', isPosix, body: this.startsCommand() ? this.pipeline() : this.emptyCommand() };
  }

  private emptyCommand(): Command {
    return { kind: 'simple', line: this.lexer.line, assignments: [], words: [], redirections: [] };
  }

  /** Replaces the next word by the value of its alias, as often as that applies. Returns true if it did. */
  private expandAliases(): boolean {
    let hasExpanded = false;
    for (let name = this.peekReserved(); name !== undefined; name = this.peekReserved()) {
      if (reservedWords.has(name) || !this.lexer.expandAlias(name)) break;
      this.take();
      hasExpanded = true;
    }
    return hasExpanded;
  }

  private pipeline(): Command {
    let negated = false;
    while (this.peekReserved() === '!') {
      this.take();
      negated = !negated;
    }
    const commands = [this.command()];
    while (this.isOperator('|', '|&')) {
      if (this.isOperator('|&')) commands.push(withRedirection(commands.pop() as Command, errorsToOutput));
      this.take();
      this.skipNewlines();
      commands.push(this.command());
    }
    return commands.length === 1 && !negated ? (commands[0] as Command) : { kind: 'pipeline', negated, commands };
  }

  private command(): Command {
    this.expandAliases();
    if (this.isOperator('(')) return this.parenthesis();
    switch (this.peekReserved()) {
      case 'if':
        return this.ifCommand();
      case 'while':
      case 'until':
        return this.whileCommand();
      case 'for':
        return this.forCommand();
      case 'case':
        return this.caseCommand();
      case '{': {
        this.take();
        const body = this.list();
        this.expectReserved('}');
        return { kind: 'group', body, redirections: this.redirections() };
      }
      case '[[':
        return this.lexer.lacks('[[') ? this.simple() : this.testCommand();
      case 'function': {
        if (this.lexer.lacks('function')) return this.simple();
        this.take();
        const name = this.takeText('function name');
        if (this.takeOperatorIf('(')) this.expectOperator(')');
        this.skipNewlines();
        return { kind: 'function', name, body: this.command() };
      }
      default:
        return this.simple();
    }
  }

  private parenthesis(): Command {
    const source = this.lexer;
    // the ( was already read, so the lexer stands right after it
    if (source.source[source.position] === '(' && !source.lacks('((')) {
      const saved = { position: source.position, line: source.line, peeked: this.peeked };
      try {
        source.position++;
        const expression = source.quotedWord(source.readArithmeticText());
        this.peeked = undefined;
        return { kind: 'arithmetic', expression, redirections: this.redirections() };
      } catch (error) {
        if (!(error instanceof ShellSyntaxError)) throw error;
        source.position = saved.position; // it was ( (…) … ), not ((…))
        source.line = saved.line;
        this.peeked = saved.peeked;
      }
    }
    this.take();
    const body = this.list();
    this.expectOperator(')');
    return { kind: 'subshell', body, redirections: this.redirections() };
  }

  private ifCommand(): Command {
    const clauses: { condition: List; body: List }[] = [];
    let otherwise: List | undefined;
    do {
      this.take(); // if or elif
      const condition = this.nonEmpty(this.list());
      this.expectReserved('then');
      clauses.push({ condition, body: this.nonEmpty(this.list()) });
    } while (this.peekReserved() === 'elif');
    if (this.peekReserved() === 'else') {
      this.take();
      otherwise = this.nonEmpty(this.list());
    }
    this.expectReserved('fi');
    return { kind: 'if', clauses, otherwise, redirections: this.redirections() };
  }

  private whileCommand(): Command {
    const isUntil = this.peekReserved() === 'until';
    this.take();
    const condition = this.nonEmpty(this.list());
    const body = this.doGroup();
    return { kind: 'while', isUntil, condition, body, redirections: this.redirections() };
  }

  private forCommand(): Command {
    this.take();
    if (this.isOperator('(') && this.lexer.source[this.lexer.position] === '(') {
      if (this.lexer.lacks('((')) throw this.lexer.fail('syntax error: bad for loop variable');
      this.lexer.position++;
      this.peeked = undefined;
      const [initial = '', condition = '', update = ''] = this.lexer.readArithmeticText().split(';');
      this.skipSeparators();
      const body = this.doGroup();
      const word = (text: string) => this.lexer.quotedWord(trimSpace(text));
      return {
        kind: 'for-arithmetic',
        initial: word(initial),
        condition: word(condition),
        update: word(update),
        body,
        redirections: this.redirections(),
      };
    }
    const name = this.takeText('variable name');
    if (!/^[A-Za-z_]\w*$/.test(name)) throw this.lexer.fail(`bad for loop variable`);
    this.skipNewlines();
    let words: Word[] | undefined;
    if (this.peekReserved() === 'in') {
      this.take();
      words = [];
      while (this.peek().kind === 'word') words.push(this.takeWord());
    }
    this.skipSeparators();
    const body = this.doGroup();
    return { kind: 'for', name, words, body, redirections: this.redirections() };
  }

  private caseCommand(): Command {
    this.take();
    const word = this.takeWord();
    this.skipNewlines();
    this.expectReserved('in');
    this.skipNewlines();
    const items: CaseItem[] = [];
    while (this.peekReserved() !== 'esac') {
      this.takeOperatorIf('(');
      const patterns = [this.takeWord()];
      while (this.takeOperatorIf('|')) patterns.push(this.takeWord());
      this.expectOperator(')');
      const body = this.list();
      items.push({ patterns, body, fallsThrough: this.isOperator(';&') });
      if (!this.isOperator(';;', ';&', ';;&')) break;
      this.take();
      this.skipNewlines();
    }
    this.expectReserved('esac');
    return { kind: 'case', word, items, redirections: this.redirections() };
  }

  private testCommand(): Command {
    this.take();
    const words: Word[] = [];
    while (true) {
      const token = this.take();
      if (token.kind === 'word') {
        if (token.text === ']]') break;
        words.push(token.word);
        if (token.text === '=~') words.push(this.lexer.quotedWord(this.rawRegularExpression()));
      } else if (token.kind === 'operator') words.push(textWord(token.text));
      else if (token.kind === 'end') throw this.unexpected(token, ']]');
    }
    return { kind: 'test', words, redirections: this.redirections() };
  }

  /** Reads the regular expression after =~. It is read unchanged, because it may contain parentheses and bars. */
  private rawRegularExpression(): string {
    const { source } = this.lexer;
    while (/[ \t]/.test(source[this.lexer.position] ?? '')) this.lexer.position++;
    const start = this.lexer.position;
    let depth = 0;
    while (this.lexer.position < source.length) {
      const letter = source[this.lexer.position] as string;
      if (depth === 0 && /[ \t\r\n]/.test(letter)) break;
      if (letter === '(' || letter === '[') depth++;
      if (letter === ')' || letter === ']') depth--;
      this.lexer.position++;
    }
    return source.slice(start, this.lexer.position).replace(/^(["'])(.*)\1$/s, '$2');
  }

  private simple(): Command {
    const assignments: Assignment[] = [];
    const words: Word[] = [];
    const redirections: Redirection[] = [];
    const declaredArrays: Assignment[] = [];
    let isDeclaration = false;
    const { line } = this.peek();
    while (true) {
      const redirection = this.redirection();
      if (redirection !== undefined) {
        redirections.push(redirection);
        continue;
      }
      if ((words.length === 0 || this.lexer.followsAlias) && this.expandAliases()) continue;
      const token = this.peek();
      if (token.kind !== 'word') break;
      this.take();
      if (words.length === 0) isDeclaration = declarationCommands.has(token.text ?? '');
      const assignment = this.withItems(words.length === 0 || isDeclaration ? toAssignment(token.word) : undefined);
      if (assignment !== undefined && words.length === 0) assignments.push(assignment);
      else if (assignment?.items === undefined) words.push(token.word);
      else {
        words.push(textWord(assignment.name));
        declaredArrays.push(assignment);
      }
      const isAlone = words.length === 1 && assignments.length === 0 && redirections.length === 0;
      if (this.isOperator('(') && isAlone && token.text !== undefined) {
        if (!/^[A-Za-z_][\w.-]*$/.test(token.text)) throw this.unexpected(this.peek());
        this.take();
        this.expectOperator(')');
        this.skipNewlines();
        return { kind: 'function', name: token.text, body: this.command() };
      }
    }
    if (words.length === 0 && assignments.length === 0 && redirections.length === 0) throw this.unexpected(this.peek());
    return { kind: 'simple', line, assignments, words, redirections, declaredArrays };
  }

  /** Reads the items of an array, if they follow. Undefined if this shell takes the word for no assignment. */
  private withItems(assignment: Assignment | undefined): Assignment | undefined {
    const { lacks } = this.lexer;
    if ((assignment?.append && lacks('+=')) || (assignment?.subscript && lacks('arrays'))) return undefined;
    if (assignment?.value.parts.length !== 0 || !this.isOperator('(') || lacks('arrays')) return assignment;
    this.take();
    const items: Word[] = [];
    for (this.skipNewlines(); this.peek().kind === 'word'; this.skipNewlines()) items.push(this.takeWord());
    this.expectOperator(')');
    return { ...assignment, items };
  }

  private redirections(): readonly Redirection[] {
    const found: Redirection[] = [];
    for (let redirection = this.redirection(); redirection !== undefined; redirection = this.redirection())
      found.push(redirection);
    return found;
  }

  private redirection(): Redirection | undefined {
    let token = this.peek();
    let descriptor: number | undefined;
    if (token.kind === 'descriptor') {
      descriptor = token.number;
      this.take();
      token = this.peek();
    }
    const kind = token.kind === 'operator' ? redirectionKinds[token.text] : undefined;
    if (token.kind !== 'operator' || kind === undefined) {
      if (descriptor !== undefined) throw this.unexpected(token);
      return undefined;
    }
    this.take();
    if (this.peek().kind === 'end') throw this.unexpected({ kind: 'newline', line: token.line });
    const target = this.takeWord();
    const defaultDescriptor = token.text.startsWith('<') ? 0 : 1;
    const redirection = { descriptor: descriptor ?? defaultDescriptor, kind, target };
    if (kind === 'here-document') {
      this.lexer.expectHereDocument({
        delimiter: target.parts.map((part) => (part.kind === 'text' ? part.text : '')).join(''),
        isLiteral: target.parts.some((part) => part.kind === 'text' && part.quoted),
        stripsTabs: token.text === '<<-',
        fill: (body) => {
          redirection.target = body;
        },
      });
    }
    return redirection;
  }

  private doGroup(): List {
    this.skipSeparators();
    this.expectReserved('do');
    const body = this.nonEmpty(this.list());
    this.expectReserved('done');
    return body;
  }

  private nonEmpty(list: List): List {
    if (list.items.length === 0) throw this.unexpected(this.peek());
    return list;
  }

  // --- tokens

  private peek(): Token {
    this.peeked ??= this.lexer.next();
    return this.peeked;
  }

  private take(): Token {
    const token = this.peek();
    this.peeked = undefined;
    return token;
  }

  /** Returns the next reserved word. Call it only where a command may start. */
  private peekReserved(): string | undefined {
    const token = this.peek();
    return token.kind === 'word' ? token.text : undefined;
  }

  private startsCommand(): boolean {
    const token = this.peek();
    if (token.kind === 'end' || token.kind === 'newline') return false;
    if (token.kind === 'word') return token.text === undefined || !closers.has(token.text);
    if (token.kind === 'descriptor') return true;
    return token.text === '(' || token.text in redirectionKinds;
  }

  private takeWord(): Word {
    const token = this.take();
    if (token.kind !== 'word') throw this.unexpected(token);
    return token.word;
  }

  private takeText(what: string): string {
    const token = this.take();
    if (token.kind !== 'word' || token.text === undefined) throw this.unexpected(token, what);
    return token.text;
  }

  private isAtLineEnd(): boolean {
    return this.peek().kind === 'newline' || this.peek().kind === 'end';
  }

  private isOperator(...texts: readonly string[]): boolean {
    const token = this.peek();
    return token.kind === 'operator' && texts.includes(token.text);
  }

  private takeOperatorIf(text: string): boolean {
    if (!this.isOperator(text)) return false;
    this.take();
    return true;
  }

  expectOperator(text: string): void {
    if (!this.takeOperatorIf(text)) throw this.unexpected(this.peek(), text);
  }

  private expectReserved(text: string): void {
    if (this.peekReserved() !== text) throw this.unexpected(this.peek(), text);
    this.take();
  }

  private skipNewlines(): void {
    while (this.peek().kind === 'newline') this.take();
  }

  private skipSeparators(): void {
    this.takeOperatorIf(';');
    this.skipNewlines();
  }

  private unexpected(token: Token, expected?: string): ShellSyntaxError {
    const hint = expected === undefined ? '' : ` (expecting "${expected}")`;
    if (token.kind === 'end')
      return new ShellSyntaxError(
        `syntax error: unexpected end of file${hint}`,
        token.line,
        true,
        'syntax error: unexpected end of file',
      );
    let text: string = token.kind === 'descriptor' ? 'redirection' : token.kind;
    if (token.kind === 'operator' || (token.kind === 'word' && closers.has(token.text ?? ''))) text = `"${token.text}"`;
    if (token.kind === 'operator' && token.text in redirectionKinds) text = 'redirection';
    const near = ('text' in token ? token.text : undefined) ?? text;
    return new ShellSyntaxError(
      `syntax error: unexpected ${text}${hint}`,
      token.line,
      false,
      `syntax error near unexpected token \`${near}'`,
    );
  }
}

function textWord(text: string): Word {
  return { parts: [{ kind: 'text', text, quoted: false }] };
}

function withRedirection(command: Command, redirection: Redirection): Command {
  if (!('redirections' in command)) return command;
  return { ...command, redirections: [...command.redirections, redirection] };
}
