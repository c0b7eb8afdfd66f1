import { TemplateError } from '../error.ts';
import { quoteText, unquoteText } from '../format/quote.ts';
import { Lexer } from './lexer.ts';
import { readNumber } from './number.ts';
import {
  type ActionNode,
  type BranchNode,
  type CommandNode,
  type ListNode,
  type OperandNode,
  type PipeNode,
  type VariableNode,
  nodeText,
} from './syntax-tree.ts';
import { type Token, type TokenKind, tokenName } from './token.ts';
import { TokenStream } from './token-stream.ts';

/** A parsed template. A text with `define` or `block` contains several templates. */
export interface Tree {
  readonly name: string;
  /** The whole text that contains the template, and the name of this text. Errors refer to them. */
  readonly text: string;
  readonly parseName: string;
  readonly root: ListNode;
}

export interface ParseOptions {
  readonly left: string;
  readonly right: string;
  readonly isFunction: (name: string) => boolean;
}

/** The deepest nesting of blocks and parentheses. Each `else if` adds one level. */
const depthMax = 250;

/** The `end` or `else` that ends a list. */
interface ListEnd {
  readonly kind: 'end' | 'else';
  readonly position: number;
}

const isEnd = (node: ActionNode | ListEnd): node is ListEnd => node.kind === 'end' || node.kind === 'else';

/** Parses a text into its templates, by name. Throws a TemplateError with Go's message. Go: text/template/parse. */
export function parseTrees(name: string, text: string, options: ParseOptions): ReadonlyMap<string, Tree> {
  const trees = new Map<string, Tree>();
  const lexer = new Lexer(text, options.left, options.right, options.isFunction);
  const parser = new Parser({ text, parseName: name, isFunction: options.isFunction, lexer, trees, depth: 0 });
  parser.parseAll();
  return trees;
}

/** True if a template contains only white space. Such a template never replaces another one. */
export function isEmptyTree(tree: Tree): boolean {
  return tree.root.nodes.every((node) => node.kind === 'text' && node.text.trim() === '');
}

interface Shared {
  readonly text: string;
  readonly parseName: string;
  readonly isFunction: (name: string) => boolean;
  readonly lexer: Lexer;
  readonly trees: Map<string, Tree>;
  depth: number;
}

/** Parses one template. Each template defined inside it gets its own parser, which reads the same tokens. */
class Parser {
  private readonly tokens: TokenStream;
  private variables = ['$'];
  private openRanges = 0;
  /** The line where the current action began. */
  private actionLine = 0;

  private readonly shared: Shared;

  constructor(shared: Shared) {
    this.shared = shared;
    this.tokens = new TokenStream(shared.lexer);
  }

  parseAll(): void {
    const nodes: ActionNode[] = [];
    const position = this.tokens.peek().position;
    while (this.tokens.peek().kind !== 'end of file') {
      const first = this.tokens.peek();
      if (first.kind === 'leftDelimiter') {
        this.tokens.next();
        const second = this.tokens.nextNonSpace();
        if (second.kind === 'define') {
          new Parser(this.shared).parseDefinition();
          continue;
        }
        this.tokens.putBack(first, second);
      }
      const node = this.parseAction();
      if (isEnd(node)) this.fail(`unexpected {{${node.kind}}}`);
      nodes.push(node);
    }
    this.add(this.shared.parseName, { kind: 'list', position, nodes });
  }

  private parseDefinition(): void {
    const context = 'define clause';
    const name = this.parseTemplateName(this.tokens.nextNonSpace(), context);
    this.expect('rightDelimiter', context);
    const [list, end] = this.parseList();
    if (end.kind !== 'end') this.fail(`unexpected {{else}} in ${context}`);
    this.add(name, list);
  }

  private add(name: string, root: ListNode): void {
    const tree: Tree = { name, text: this.shared.text, parseName: this.shared.parseName, root };
    const known = this.shared.trees.get(name);
    if (known === undefined || isEmptyTree(known)) this.shared.trees.set(name, tree);
    else if (!isEmptyTree(tree)) this.fail(`template: multiple definition of template ${quoteText(name)}`);
  }

  private fail(message: string): never {
    throw new TemplateError(`template: ${this.shared.parseName}:${this.tokens.line}: ${message}`);
  }

  private unexpected(token: Token, context: string): never {
    if (token.kind !== 'error') this.fail(`unexpected ${tokenName(token)} in ${context}`);
    if (this.actionLine === 0 || this.actionLine === token.line) this.fail(token.text);
    const where = `started at ${this.shared.parseName}:${this.actionLine}`;
    this.fail(`${token.text} ${token.text.endsWith(' action') ? '' : 'in action '}${where}`);
  }

  private expect(kind: TokenKind, context: string): Token {
    const token = this.tokens.nextNonSpace();
    if (token.kind !== kind) this.unexpected(token, context);
    return token;
  }

  private unquote(token: Token): string {
    return unquoteText(token.text) ?? this.fail('invalid syntax');
  }

  private nested<T>(parse: () => T): T {
    if (this.shared.depth >= depthMax) this.fail('max expression depth exceeded');
    this.shared.depth += 1;
    const result = parse();
    this.shared.depth -= 1;
    return result;
  }

  private parseList(): [ListNode, ListEnd] {
    const position = this.tokens.peekNonSpace().position;
    const nodes: ActionNode[] = [];
    while (this.tokens.peekNonSpace().kind !== 'end of file') {
      const node = this.parseAction();
      if (isEnd(node)) return [{ kind: 'list', position, nodes }, node];
      nodes.push(node);
    }
    return this.fail('unexpected EOF');
  }

  private parseAction(): ActionNode | ListEnd {
    const token = this.tokens.nextNonSpace();
    if (token.kind === 'text') return { kind: 'text', position: token.position, text: token.text };
    if (token.kind !== 'leftDelimiter') this.unexpected(token, 'input');
    this.actionLine = token.line;
    const node = this.nested(() => this.parseInside());
    this.actionLine = 0;
    return node;
  }

  private parseInside(): ActionNode | ListEnd {
    const token = this.tokens.nextNonSpace();
    switch (token.kind) {
      case 'block':
        return this.parseBlock();
      case 'break':
      case 'continue':
        return this.parseJump(token.kind, token.position);
      case 'else':
        return this.parseElse();
      case 'end':
        return { kind: 'end', position: this.expect('rightDelimiter', 'end').position };
      case 'if':
      case 'range':
      case 'with':
        return this.parseBranch(token.kind);
      case 'template':
        return this.parseTemplate();
      default:
    }
    this.tokens.putBack(token);
    return { kind: 'print', position: token.position, pipe: this.parsePipe('command', 'rightDelimiter') };
  }

  private parseJump(kind: 'break' | 'continue', position: number): ActionNode {
    this.expect('rightDelimiter', `{{${kind}}}`);
    if (this.openRanges === 0) this.fail(`{{${kind}}} outside {{range}}`);
    return { kind, position };
  }

  private parseElse(): ListEnd {
    const next = this.tokens.peekNonSpace();
    // `else if` is an `else` that contains an `if`. parseElseList reads this `if`.
    const isChain = next.kind === 'if' || next.kind === 'with';
    return { kind: 'else', position: isChain ? next.position : this.expect('rightDelimiter', 'else').position };
  }

  private parseBranch(kind: 'if' | 'range' | 'with'): BranchNode {
    const known = this.variables.length;
    const pipe = this.parsePipe(kind, 'rightDelimiter');
    if (kind === 'range') this.openRanges += 1;
    const [list, end] = this.parseList();
    if (kind === 'range') this.openRanges -= 1;
    const elseList = end.kind === 'else' ? this.parseElseList(kind, end) : undefined;
    this.variables.length = known;
    return { kind, position: pipe.position, pipe, list, elseList };
  }

  private parseElseList(kind: 'if' | 'range' | 'with', { position }: ListEnd): ListNode {
    if (kind !== 'range' && this.tokens.peek().kind === kind) {
      this.tokens.next();
      return { kind: 'list', position, nodes: [this.nested(() => this.parseBranch(kind))] };
    }
    const [list, end] = this.parseList();
    if (end.kind !== 'end') this.fail('expected end; found {{else}}');
    return list;
  }

  private parseBlock(): ActionNode {
    const context = 'block clause';
    const token = this.tokens.nextNonSpace();
    const name = this.parseTemplateName(token, context);
    const pipe = this.parsePipe(context, 'rightDelimiter');
    const inner = new Parser(this.shared);
    const [list, end] = inner.parseList();
    if (end.kind !== 'end') this.fail(`unexpected {{else}} in ${context}`);
    inner.add(name, list);
    return { kind: 'template', position: token.position, name, pipe };
  }

  private parseTemplate(): ActionNode {
    const context = 'template clause';
    const token = this.tokens.nextNonSpace();
    const name = this.parseTemplateName(token, context);
    const next = this.tokens.nextNonSpace();
    if (next.kind === 'rightDelimiter') return { kind: 'template', position: token.position, name, pipe: undefined };
    this.tokens.putBack(next);
    return { kind: 'template', position: token.position, name, pipe: this.parsePipe(context, 'rightDelimiter') };
  }

  private parseTemplateName(token: Token, context: string): string {
    if (token.kind !== 'string' && token.kind !== 'rawString') this.unexpected(token, context);
    return this.unquote(token);
  }

  private parsePipe(context: string, end: TokenKind): PipeNode {
    const position = this.tokens.peekNonSpace().position;
    const declarations: VariableNode[] = [];
    const isAssignment = this.parseDeclarations(context, declarations);
    const commands: CommandNode[] = [];
    for (;;) {
      const token = this.tokens.nextNonSpace();
      if (token.kind === end) break;
      if (!startsOperand.has(token.kind)) this.unexpected(token, context);
      this.tokens.putBack(token);
      commands.push(this.parseCommand());
    }
    if (commands.length === 0) this.fail(`missing value for ${context}`);
    const wrong = commands.findIndex((command, at) => at > 0 && constants.has(command.operands[0]?.kind ?? ''));
    if (wrong > 0) this.fail(`non executable command in pipeline stage ${wrong + 1}`);
    return { kind: 'pipe', position, declarations, isAssignment, commands };
  }

  /** Reads `$x :=`, `$x =` or, in a range, `$key, $value :=`. Returns true for an assignment with `=`. */
  private parseDeclarations(context: string, declarations: VariableNode[]): boolean {
    while (this.tokens.peekNonSpace().kind === 'variable') {
      const variable = this.tokens.next();
      const adjacent = this.tokens.peek();
      const next = this.tokens.peekNonSpace();
      const isComma = next.kind === 'other' && next.text === ',';
      if (next.kind !== '=' && next.kind !== ':=' && !isComma) {
        // The variable is an argument. The space separates it from the next argument.
        if (adjacent.kind === 'space') this.tokens.putBack(variable, adjacent);
        else this.tokens.putBack(variable);
        return false;
      }
      this.tokens.nextNonSpace();
      declarations.push({ kind: 'variable', position: variable.position, names: variable.text.split('.') });
      this.variables.push(variable.text);
      if (!isComma) return next.kind === '=';
      if (context !== 'range' || declarations.length > 1) this.fail(`too many declarations in ${context}`);
      const after = this.tokens.peekNonSpace().kind;
      if (after !== 'variable' && after !== 'rightDelimiter' && after !== ')')
        this.fail('range can only initialize variables');
    }
    return false;
  }

  private parseCommand(): CommandNode {
    const position = this.tokens.peekNonSpace().position;
    const operands: OperandNode[] = [];
    for (;;) {
      this.tokens.peekNonSpace();
      const operand = this.parseOperand();
      if (operand !== undefined) operands.push(operand);
      const token = this.tokens.next();
      if (token.kind === 'space') continue;
      if (token.kind === 'rightDelimiter' || token.kind === ')') this.tokens.putBack(token);
      else if (token.kind !== '|') this.unexpected(token, 'operand');
      break;
    }
    if (operands.length === 0) this.fail('empty command');
    return { kind: 'command', position, operands };
  }

  /** Parses a term and the fields after it. */
  private parseOperand(): OperandNode | undefined {
    const term = this.parseTerm();
    const first = this.tokens.peek();
    if (term === undefined || first.kind !== 'field') return term;
    const names: string[] = [];
    while (this.tokens.peek().kind === 'field') names.push(this.tokens.next().text.slice(1));
    const { position } = first;
    if (term.kind === 'field' || term.kind === 'variable')
      return { kind: term.kind, position, names: [...term.names, ...names] };
    if (constants.has(term.kind)) this.fail(`unexpected . after term ${quoteText(nodeText(term))}`);
    return { kind: 'chain', position, operand: term, names };
  }

  private parseTerm(): OperandNode | undefined {
    const token = this.tokens.nextNonSpace();
    const { position, text } = token;
    switch (token.kind) {
      case 'identifier':
        if (!this.shared.isFunction(text)) this.fail(`function ${quoteText(text)} not defined`);
        return { kind: 'function', position, name: text };
      case '.':
        return { kind: 'dot', position };
      case 'nil':
        return { kind: 'nil', position };
      case 'variable':
        if (!this.variables.includes(text)) this.fail(`undefined variable ${quoteText(text)}`);
        return { kind: 'variable', position, names: [text] };
      case 'field':
        return { kind: 'field', position, names: [text.slice(1)] };
      case 'bool':
        return { kind: 'bool', position, value: text === 'true' };
      case 'character':
      case 'complex':
      case 'number': {
        const number = readNumber(text, position);
        return typeof number === 'string' ? this.fail(number) : number;
      }
      case '(':
        return this.nested(() => this.parsePipe('parenthesized pipeline', ')'));
      case 'string':
      case 'rawString':
        return { kind: 'string', position, source: text, value: this.unquote(token) };
      default:
        this.tokens.putBack(token);
        return undefined;
    }
  }
}

const constants: ReadonlySet<string> = new Set(['bool', 'dot', 'nil', 'number', 'string']);
const startsOperand: ReadonlySet<TokenKind> = new Set<TokenKind>([
  'bool',
  'character',
  'complex',
  '.',
  'field',
  'identifier',
  'number',
  'nil',
  'rawString',
  'string',
  'variable',
  '(',
]);
