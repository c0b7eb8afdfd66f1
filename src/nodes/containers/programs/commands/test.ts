import { FileError, fileBytes, isSameNode } from '../../files/inodes.ts';
import type { Process, Program } from '../../process/process.ts';
import { trimSpace } from '../../white-space.ts';

export const test: Program = (process) => runTest(process, process.args, (message) => process.complain(message, 2));

/** Runs `test` or `[`, as args[0] says. `complain` reports a wrong expression, and resolves with the exit code. */
export async function runTest(
  process: Process,
  [name = '', ...args]: readonly string[],
  complain: (message: string) => Promise<number>,
): Promise<number> {
  if (name.endsWith('[') && args.pop() !== ']') return complain('[: missing ]');
  try {
    return holds(process, args) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof TestError)) throw error;
    return complain(`${name}: ${error.message}`);
  }
}

/** A test's expression is wrong. The message is test's text. */
class TestError extends Error {}

export const unaryOperators: ReadonlySet<string> = new Set(
  [...'efdrwxsLhnztbcpSugkOGNv'].map((letter) => `-${letter}`),
);
export const binaryOperators: ReadonlySet<string> = new Set(
  '= == != < > -eq -ne -lt -le -gt -ge -nt -ot -ef'.split(' '),
);

/** Throws TestError if the expression is wrong. */
function holds(process: Process, args: readonly string[]): boolean {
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
    if (args[position] === '!' && position + 1 < args.length) {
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
      return testUnary(process, first, args[position - 1] as string);
    }
    if (first === '(') {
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
  const follow = operator !== '-L' && operator !== '-h';
  let found;
  try {
    found = process.system.files.find(process.path(operand), follow);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
  }
  if (found === undefined || operand === '') return false;
  const { node } = found;
  switch (operator) {
    case '-f':
      return node.kind === 'file';
    case '-d':
      return node.kind === 'folder';
    case '-L':
    case '-h':
      return node.kind === 'link';
    case '-c':
      return node.kind === 'device';
    case '-s':
      return node.kind === 'folder' || (node.kind === 'file' && fileBytes(node).length > 0);
    case '-w':
      return !found.readOnly;
    case '-x':
      return node.kind === 'folder' || (node.kind === 'file' && (node.mode & 0o111) !== 0);
    case '-b':
    case '-p':
    case '-S':
    case '-u':
    case '-g':
    case '-k':
      return false;
    default:
      return true;
  }
}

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
      return isSameNode(
        process.system.files.find(process.path(left))?.node,
        process.system.files.find(process.path(right))?.node,
      );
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
  const node = process.system.files.find(process.path(path))?.node;
  return node === undefined || node.kind === 'device' ? -1 : node.modifiedAtMs;
}
