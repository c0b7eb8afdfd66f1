import { decodeExactText, encodeText, serverText } from '../../base/index.ts';
import { FileError } from '../kernel/files/inodes.ts';
import type { Process } from '../kernel/process/process.ts';
import { askPassword } from '../lib/ask-password.ts';
import { readBytes, scriptLinesOf } from '../lib/input.ts';
import { defineCommand, flag, UsageError } from '../lib/command/index.ts';
import { bcryptCostMax, hashPasswordLike, knownPasswordHashes, randomSalt } from '../lib/password-hash.ts';
import { replaceFile } from '../lib/replace-file.ts';

type Action = 'create' | 'print' | 'verify' | 'delete';

/** What a command line asks for. Without an action, the user is added to the file or updated. */
interface Settings {
  readonly action: Action | undefined;
  readonly algorithm: 'md5' | 'bcrypt' | 'sha1' | 'plain';
  readonly cost: string | undefined;
  /** The password, if it is on the command line. */
  readonly password: string | undefined;
  readonly prompts: boolean;
}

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

/** Apache's htpasswd. */
export const htpasswd = defineCommand({
  summary: 'Manage a file of users for basic authentication',
  usage: 'FILE USER [PASSWORD]',
  flagsFirst: true,
  refuse: (process, message) => process.complain(`htpasswd: ${message}\nSee htpasswd --help.`, exitCodes.usage),
  flags: {
    actions: flag.inOrder({
      create: flag.boolean('-c', 'Start a new file'),
      print: flag.boolean('-n', 'Only print the line. Leave FILE out'),
      verify: flag.boolean('-v', 'Check a password'),
      delete: flag.boolean('-D', 'Delete the user'),
    }),
    source: flag.lastOf({
      operand: flag.boolean('-b', 'Take PASSWORD from the command line'),
      input: flag.boolean('-i', 'Read the password from standard input, without a prompt'),
    }),
    algorithm: flag.lastOf({
      md5: flag.boolean('-m', 'Hash with MD5 (default)'),
      bcrypt: flag.boolean('-B', 'Hash with bcrypt'),
      sha1: flag.boolean('-s', 'Hash with SHA-1'),
      plain: flag.boolean('-p', 'Store plain text'),
    }),
    cost: flag.text('-C COST', `The cost of bcrypt, from 4 to ${bcryptCostMax} (default: 5)`),
  },
  async run(process, { actions, source, algorithm, cost }, operands) {
    try {
      const action = actions[0]?.name;
      if (actions.some(({ name }) => name !== action))
        throw new HtpasswdError('usage', 'only one of -c -n -v -D may be specified');
      const { path, user, password } = readOperands(
        action === 'print' ? [undefined, ...operands] : operands,
        source === 'operand',
      );
      const settings = { action, algorithm: algorithm ?? 'md5', cost, password, prompts: source === undefined };
      if (path !== undefined) return await useFile(process, settings, path, user);
      await process.print(`${user}:${await newHash(process, settings)}\n\n`);
      return 0;
    } catch (error) {
      if (error instanceof HtpasswdError) return process.complain(`htpasswd: ${error.message}`, error.exitCode);
      throw error;
    }
  },
});

function readOperands(
  operands: readonly (string | undefined)[],
  hasPassword: boolean,
): { readonly path: string | undefined; readonly user: string; readonly password: string | undefined } {
  if (operands.length !== (hasPassword ? 3 : 2)) throw new UsageError('wrong number of arguments');
  const [path, user = '', password] = operands;
  if (encodeText(user).length > 255) throw new HtpasswdError('tooLong', 'username too long (> 255)');
  if (user.includes(':')) throw new HtpasswdError('user', "username contains illegal character ':'");
  if (user.includes('\n')) throw new HtpasswdError('user', 'username contains a line break');
  return { path, user, password };
}

async function useFile(process: Process, settings: Settings, path: string, user: string): Promise<number> {
  const lines = settings.action === 'create' ? [] : await readUserFile(process, path);
  const isOfUser = (line: string) => line.trimStart().startsWith(`${user}:`);
  const old = lines.find(isOfUser);
  if (old === undefined && (settings.action === 'verify' || settings.action === 'delete'))
    return process.complain(`User ${user} not found`, settings.action === 'verify' ? exitCodes.user : 0);
  if (old !== undefined && settings.action === 'verify')
    return verify(process, settings, user, old.trim().slice(user.length + 1));
  const entry = settings.action === 'delete' ? [] : [`${user}:${await newHash(process, settings)}`];
  const changed = old === undefined ? [...lines, ...entry] : lines.flatMap((line) => (isOfUser(line) ? entry : line));
  await replaceFile(process, path, encodeText(changed.map((line) => `${line}\n`).join(''))).catch(
    fileFailure(`cannot ${settings.action === 'create' ? 'create' : 'update'} file ${path}`),
  );
  const verb = settings.action === 'delete' ? 'Deleting' : old === undefined ? 'Adding' : 'Updating';
  return process.complain(`${verb} password for user ${user}`, 0);
}

async function readUserFile(process: Process, path: string): Promise<string[]> {
  if (process.system.files.find(process.path(path)) === undefined)
    throw new HtpasswdError('file', `cannot modify file ${path}; use '-c' to create it`);
  const bytes = await readBytes(process, process.path(path)).catch(fileFailure(`cannot read file ${path}`));
  const lines = bytes.length > fileBytesMax ? undefined : decodeExactText(bytes)?.split('\n');
  if (lines === undefined)
    throw new HtpasswdError('format', serverText('{0} must be UTF-8 of at most 1 MiB in this lab', path));
  if (!lines.every((line) => /^\s*(?:#|$)|:/.test(line)))
    throw new HtpasswdError('format', `The file ${path} does not appear to be a valid htpasswd file.`);
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
}

function fileFailure(message: string): (error: unknown) => never {
  return (error) => {
    throw error instanceof FileError ? new HtpasswdError('file', `${message}: ${error.message}`) : error;
  };
}

async function verify(process: Process, settings: Settings, user: string, stored: string): Promise<number> {
  const hash = await hashPasswordLike(process, stored, await readPassword(process, settings));
  if (hash === undefined)
    throw new HtpasswdError('password', serverText('the lab checks only {0}', knownPasswordHashes));
  if (hash !== stored) return process.complain('password verification failed', exitCodes.password);
  return process.complain(`Password for user ${user} correct.`, 0);
}

async function newHash(process: Process, settings: Settings): Promise<string> {
  const { algorithm, cost = '5' } = settings;
  if (!/^\d+$/.test(cost)) throw new HtpasswdError('usage', 'argument to -C must be a positive integer');
  if (settings.cost !== undefined && algorithm !== 'bcrypt')
    await process.write(2, 'Warning: Ignoring -C/-r argument for this algorithm.\n');
  const password = await readPassword(process, settings);
  if (algorithm === 'plain') {
    await process.write(2, 'Warning: storing passwords as plain text might just not work on this platform.\n');
    return password;
  }
  const prefix = { md5: '$apr1$', bcrypt: `$2y$${cost.padStart(2, '0')}$`, sha1: '{SHA}' }[algorithm];
  const hash = await hashPasswordLike(process, prefix + randomSalt(process, 22), password);
  if (hash !== undefined) return hash;
  throw new HtpasswdError(
    'password',
    serverText('Unable to encode with bcrypt: the lab takes a cost of 4 to {0}', bcryptCostMax),
  );
}

async function readPassword(process: Process, settings: Settings): Promise<string> {
  const password = settings.password ?? (await readFromInput(process, settings));
  if (encodeText(password).length > 255) throw new HtpasswdError('tooLong', 'password too long (> 256)');
  return password;
}

async function readFromInput(process: Process, settings: Settings): Promise<string> {
  const lines = scriptLinesOf(process, '-');
  const nextLine = async (): Promise<string> => ((await lines.next()).value ?? '').replace(/\r$/, '');
  const ask = async (prompt: string): Promise<string> => {
    const typed = await askPassword(process, prompt);
    if (typed !== undefined) return typed;
    await process.write(2, prompt);
    return nextLine();
  };
  if (!settings.prompts) return nextLine();
  if (settings.action === 'verify') return ask('Enter password: ');
  const password = await ask('New password: ');
  if (password !== (await ask('Re-type new password: ')))
    throw new HtpasswdError('password', 'password verification error');
  return password;
}
