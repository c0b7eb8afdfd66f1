import { decodeExactText, encodeText } from '../../base/index.ts';
import { FileError } from '../kernel/files/inodes.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { askPassword } from '../lib/ask-password.ts';
import { readBytes, scriptLinesOf } from '../lib/input.ts';
import { UsageError } from '../lib/command/index.ts';
import { type Options, optionsOf } from '../lib/parse-options.ts';
import { bcryptCostMax, hashPasswordLike, knownPasswordHashes, randomSalt } from '../lib/password-hash.ts';
import { replaceFile } from '../lib/replace-file.ts';

const usage = `Usage: htpasswd [-c|-v|-D] [-i] [-m|-B|-s|-p] [-C COST] FILE USER
       htpasswd -b [OPTIONS] FILE USER PASSWORD
       htpasswd -n [OPTIONS] USER [PASSWORD]
 -c  start a new file    -v  check a password    -D  delete a user    -n  only print the line
 -b  the password is an argument    -i  the password is on standard input
 -m  MD5 (default)    -B  bcrypt, with a cost of 4 to ${bcryptCostMax} (default 5)    -s  SHA-1    -p  plain text
The lab's htpasswd lacks -2, -5, -r and -d.`;

/** Apache's exit codes. */
const exitCodes = { file: 1, usage: 2, password: 3, tooLong: 5, user: 6, format: 7 };
const fileBytesMax = 1024 * 1024;

class HtpasswdError extends Error {
  readonly exitCode: number;
  constructor(kind: keyof typeof exitCodes, message: string) {
    super(message);
    this.exitCode = exitCodes[kind];
  }
}

/** Apache's htpasswd: manages a file of users for basic authentication. */
export const htpasswd: Program = async (process) => {
  try {
    const options = optionsOf(process, '+cnvDbimBspC:');
    const { path, user } = readOperands(options);
    if (path !== undefined) return await useFile(process, options, path, user);
    await process.print(`${user}:${await newHash(process, options)}\n\n`);
    return 0;
  } catch (error) {
    if (error instanceof UsageError) return process.complain(`htpasswd: ${error.message}\n${usage}`, exitCodes.usage);
    if (error instanceof HtpasswdError) return process.complain(`htpasswd: ${error.message}`, error.exitCode);
    throw error;
  }
};

function readOperands(options: Options): { readonly path: string | undefined; readonly user: string } {
  if (new Set(options.inOrder('c', 'n', 'v', 'D').map(({ name }) => name)).size > 1)
    throw new HtpasswdError('usage', 'only one of -c -n -v -D may be specified');
  const operands = options.has('n') ? [undefined, ...options.operands] : options.operands;
  if (operands.length !== (options.last('b', 'i') === 'b' ? 3 : 2)) throw new UsageError('wrong number of arguments');
  const [path, user = ''] = operands;
  if (encodeText(user).length > 255) throw new HtpasswdError('tooLong', 'username too long (> 255)');
  if (user.includes(':')) throw new HtpasswdError('user', "username contains illegal character ':'");
  if (user.includes('\n')) throw new HtpasswdError('user', 'username contains a line break');
  return { path, user };
}

async function useFile(process: Process, options: Options, path: string, user: string): Promise<number> {
  const lines = options.has('c') ? [] : await readUserFile(process, path);
  const isOfUser = (line: string) => line.trimStart().startsWith(`${user}:`);
  const old = lines.find(isOfUser);
  if (old === undefined && options.has('v', 'D'))
    return process.complain(`User ${user} not found`, options.has('v') ? exitCodes.user : 0);
  if (old !== undefined && options.has('v')) return verify(process, options, user, old.trim().slice(user.length + 1));
  const entry = options.has('D') ? [] : [`${user}:${await newHash(process, options)}`];
  const changed = old === undefined ? [...lines, ...entry] : lines.flatMap((line) => (isOfUser(line) ? entry : line));
  await replaceFile(process, path, encodeText(changed.map((line) => `${line}\n`).join(''))).catch(
    fileFailure(`cannot ${options.has('c') ? 'create' : 'update'} file ${path}`),
  );
  const verb = options.has('D') ? 'Deleting' : old === undefined ? 'Adding' : 'Updating';
  return process.complain(`${verb} password for user ${user}`, 0);
}

async function readUserFile(process: Process, path: string): Promise<string[]> {
  if (process.system.files.find(process.path(path)) === undefined)
    throw new HtpasswdError('file', `cannot modify file ${path}; use '-c' to create it`);
  const bytes = await readBytes(process, process.path(path)).catch(fileFailure(`cannot read file ${path}`));
  const lines = bytes.length > fileBytesMax ? undefined : decodeExactText(bytes)?.split('\n');
  if (lines === undefined) throw new HtpasswdError('format', `${path} must be UTF-8 of at most 1 MiB in this lab`);
  if (!lines.every((line) => /^\s*(?:#|$)|:/.test(line)))
    throw new HtpasswdError('format', `The file ${path} does not appear to be a valid htpasswd file.`);
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
}

function fileFailure(message: string): (error: unknown) => never {
  return (error) => {
    throw error instanceof FileError ? new HtpasswdError('file', `${message}: ${error.message}`) : error;
  };
}

async function verify(process: Process, options: Options, user: string, stored: string): Promise<number> {
  const hash = await hashPasswordLike(process, stored, await readPassword(process, options));
  if (hash === undefined) throw new HtpasswdError('password', `the lab checks only ${knownPasswordHashes}`);
  if (hash !== stored) return process.complain('password verification failed', exitCodes.password);
  return process.complain(`Password for user ${user} correct.`, 0);
}

async function newHash(process: Process, options: Options): Promise<string> {
  const algorithm = options.last('m', 'B', 's', 'p') ?? 'm';
  const cost = options.value('C') ?? '5';
  if (!/^\d+$/.test(cost)) throw new HtpasswdError('usage', 'argument to -C must be a positive integer');
  if (options.has('C') && algorithm !== 'B')
    await process.write(2, 'Warning: Ignoring -C/-r argument for this algorithm.\n');
  const password = await readPassword(process, options);
  if (algorithm === 'p') {
    await process.write(2, 'Warning: storing passwords as plain text might just not work on this platform.\n');
    return password;
  }
  const prefix = { m: '$apr1$', B: `$2y$${cost.padStart(2, '0')}$`, s: '{SHA}' }[algorithm];
  const hash = await hashPasswordLike(process, prefix + randomSalt(process, 22), password);
  if (hash !== undefined) return hash;
  throw new HtpasswdError('password', `Unable to encode with bcrypt: the lab takes a cost of 4 to ${bcryptCostMax}`);
}

async function readPassword(process: Process, options: Options): Promise<string> {
  const password =
    options.last('b', 'i') === 'b' ? (options.operands.at(-1) ?? '') : await readFromInput(process, options);
  if (encodeText(password).length > 255) throw new HtpasswdError('tooLong', 'password too long (> 256)');
  return password;
}

async function readFromInput(process: Process, options: Options): Promise<string> {
  const lines = scriptLinesOf(process, '-');
  const nextLine = async (): Promise<string> => ((await lines.next()).value ?? '').replace(/\r$/, '');
  const ask = async (prompt: string): Promise<string> => {
    const typed = await askPassword(process, prompt);
    if (typed !== undefined) return typed;
    await process.write(2, prompt);
    return nextLine();
  };
  if (options.has('i')) return nextLine();
  if (options.has('v')) return ask('Enter password: ');
  const password = await ask('New password: ');
  if (password !== (await ask('Re-type new password: ')))
    throw new HtpasswdError('password', 'password verification error');
  return password;
}
