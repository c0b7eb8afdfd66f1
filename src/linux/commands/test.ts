import { fileBytes, type FileSystemNode, isSameNode, succeeds, unlessFileError } from '../kernel/files/inodes.ts';
import type { Process } from '../kernel/process/process.ts';
import { modeOf, modifiedAt, typeLetter } from '../lib/file-operands.ts';
import { trimSpace } from '../lib/white-space.ts';
import { isLoneHelp } from '../lib/literal-arguments.ts';
import { programName } from '../lib/error-messages.ts';
import { defineCommand } from '../lib/command/index.ts';

export const test = defineCommand({
  summary: 'Exit with 0 if an expression is true, and with 1 if it is false',
  usage: 'EXPRESSION ]',
  details: `Expressions:
  -e PATH     It exists; as a file (-f), directory (-d) or symbolic link (-L)
  -r PATH     You may read it, write it (-w) or run it (-x)
  -s PATH     It exists and is not empty
  A -nt B     File A is newer than B, older (-ot) or the same file (-ef)
  -z TEXT     It is empty, or is not (-n)
  A = B       Compare strings; also != < >
  A -eq B     Compare integers; also -ne -lt -le -gt -ge
  X -a Y      Both are true, or one is (-o)
  ! X         X is false`,
  syntax: 'operands',
  // Only `[ --help` is no expression. `test --help` asks if a string is not empty.
  rewrite: (args, process) => (programName(process) === '[' && isLoneHelp(args) ? args : []),
  run: (process) => runTest(process, process.args, (message) => process.complain(message, 2)),
});

/** Runs `test` or `[`, as args[0] says. `complain` reports a wrong expression, and resolves with the exit code. */
export async function runTest(
  process: Process,
  [name = '', ...args]: readonly string[],
  complain: (message: string) => Promise<number>,
  isSet: (variable: string) => boolean = (variable) => process.environment.has(variable),
): Promise<number> {
  if (name.endsWith('[') && args.pop() !== ']') return complain('[: missing ]');
  try {
    return holds(process, args, isSet) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof TestError)) throw error;
    return complain(`${name}: ${error.message}`);
  }
}

/** A test's expression is wrong. The message is test's text. */
class TestError extends Error {}

export const unaryOperators: ReadonlySet<string> = new Set([...'efdrwxsLhnztbcpSugkOGv'].map((letter) => `-${letter}`));
export const binaryOperators: ReadonlySet<string> = new Set(
  '= == != < > -eq -ne -lt -le -gt -ge -nt -ot -ef'.split(' '),
);

/** Throws TestError if the expression is wrong. */
function holds(process: Process, args: readonly string[], isSet: (variable: string) => boolean): boolean {
  let position = 0;
  const or = (): boolean => {
    let value = and();
    while (args[position] === '-o') {
      position++;
      value = and() || value;
    }
    return value;
  };
  const and = (): boolean => {
    let value = not();
    while (args[position] === '-a') {
      position++;
      value = not() && value;
    }
    return value;
  };
  const not = (): boolean => {
    const isOperand = args.length - position === 3 && binaryOperators.has(args[position + 1] ?? '');
    if (args[position] === '!' && position + 1 < args.length && !isOperand) {
      position++;
      return !not();
    }
    return primary();
  };
  const primary = (): boolean => {
    const first = args[position];
    if (first === undefined) throw new TestError('argument expected');
    const operator = args[position + 1] ?? '';
    if (binaryOperators.has(operator) && position + 2 < args.length) {
      position += 3;
      return testBinary(process, first, operator, args[position - 1] as string);
    }
    if (unaryOperators.has(first) && position + 1 < args.length) {
      position += 2;
      return first === '-v' ? isSet(operator) : testUnary(process, first, operator);
    }
    if (first === '(' && position + 1 < args.length) {
      position++;
      const value = or();
      if (args[position++] !== ')') throw new TestError('closing paren expected');
      return value;
    }
    position++;
    return first !== '';
  };
  if (args.length === 0) return false;
  const value = or();
  if (position < args.length) throw new TestError(`${args[position]}: unknown operand`);
  return value;
}

/** Evaluates an operator such as -f. */
export function testUnary(process: Process, operator: string, operand: string): boolean {
  if (operator === '-n') return operand !== '';
  if (operator === '-z') return operand === '';
  if (operator === '-t') return process.file(Number(operand))?.terminal !== undefined;
  const descriptor = /^\/dev\/fd\/(\d+)$/.exec(operand)?.[1];
  if (descriptor !== undefined) return /^-[eprw]$/.test(operator) && process.file(Number(descriptor)) !== undefined;
  const { files } = process.system;
  const node = nodeAt(process, operand, operator !== '-L' && operator !== '-h');
  if (node === undefined) return false;
  const letter = operator.slice(1);
  if ('xwr'.includes(letter))
    return succeeds(() => files.checkAccess(process.path(operand), 1 << 'xwr'.indexOf(letter)));
  if ('kgu'.includes(letter)) return (modeOf(node) & (0o1000 << 'kgu'.indexOf(letter))) !== 0;
  switch (letter) {
    case 'e':
      return true;
    case 's':
      if (node.kind !== 'file') return node.kind === 'folder';
      return (node.generate === undefined ? node.lengthBytes : fileBytes(node).length) > 0;
    case 'O':
      return (node.uid ?? 0) === files.user.uid;
    case 'G':
      return (node.gid ?? 0) === files.user.gid;
    default:
      return typeLetter(node) === (letter === 'h' ? 'l' : letter.toLowerCase());
  }
}

const nodeAt = (process: Process, path: string, follow = true): FileSystemNode | undefined =>
  unlessFileError(() => process.system.files.find(process.path(path), follow))?.node;

/** Evaluates an operator such as = or -nt. */
export function testBinary(process: Process, left: string, operator: string, right: string): boolean {
  switch (operator) {
    case '=':
    case '==':
      return left === right;
    case '!=':
      return left !== right;
    case '<':
      return left < right;
    case '>':
      return left > right;
    case '-nt':
      return modified(process, left) > modified(process, right);
    case '-ot':
      return modified(process, left) < modified(process, right);
    case '-ef':
      return nodeAt(process, left) !== undefined && isSameNode(nodeAt(process, left), nodeAt(process, right));
    default:
      return compareIntegers(operator, toInteger(left), toInteger(right));
  }
}

/** Evaluates -eq, -ne, -lt, -le, -gt or -ge. */
export function compareIntegers(operator: string, left: bigint, right: bigint): boolean {
  switch (operator) {
    case '-eq':
      return left === right;
    case '-ne':
      return left !== right;
    case '-lt':
      return left < right;
    case '-le':
      return left <= right;
    case '-gt':
      return left > right;
    default:
      return left >= right;
  }
}

function toInteger(text: string): bigint {
  const trimmed = trimSpace(text);
  if (!/^[+-]?\d+$/.test(trimmed)) throw new TestError(`${text}: bad number`);
  return BigInt(trimmed.replace(/^\+/, ''));
}

function modified(process: Process, path: string): number {
  const node = nodeAt(process, path);
  return node === undefined ? -Infinity : modifiedAt(node);
}
