import { decodeText, serverText } from '../../base/index.ts';
import { fileBytes } from '../../linux/kernel/index.ts';
import { hashPasswordLike, knownPasswordHashes } from '../../linux/lib/index.ts';
import { setting } from './block.ts';
import type { Exchange } from './exchange.ts';
import { besideConfig } from './invocation.ts';
import { findFile, workerMayRead } from './static-files.ts';
import { logRequestError } from './logs.ts';
import type { Verdict } from './error-pages.ts';
import { credentials, fill } from './variables.ts';

/** The file is read for each request. */
const userFileBytesMax = 1024 * 1024;

/** `auth_basic`. */
export async function checkPassword(exchange: Exchange): Promise<Verdict> {
  const realm = await fill(exchange, setting(exchange.block, 'auth_basic') ?? 'off');
  const given = setting(exchange.block, 'auth_basic_user_file');
  if (realm === 'off' || given === undefined) return 'unguarded';
  const path = besideConfig(exchange.process, given);
  const refusal = { status: 401, headers: [['WWW-Authenticate', `Basic realm="${realm}"`]] } as const;
  const [user, password = ''] = credentials(exchange) ?? [];
  if (user === undefined) {
    exchange.finding ??= { reason: 'NoCredentials' };
    return refusal;
  }
  const file = findFile(exchange, path)?.node;
  if (file?.kind !== 'file') {
    logRequestError(exchange, `open() "${path}" failed (2: No such file or directory)`);
    return { status: 403 };
  }
  if (!workerMayRead(exchange, path)) return { status: 500 };
  const lines = decodeText(fileBytes(file).subarray(0, userFileBytesMax)).split(/\r?\n/);
  const kept = lines.find((line) => line.startsWith(`${user}:`))?.split(':')[1];
  const hash = kept === undefined ? undefined : await hashLike(exchange, kept, password);
  if (kept !== undefined && hash === kept) return 'allowed';
  exchange.finding ??= { reason: 'BadCredentials' };
  const problem =
    hash === undefined
      ? serverText("the lab's nginx checks only {PLAIN}, {0}", knownPasswordHashes)
      : 'password mismatch';
  // PowerShell's > and >> write UTF-16, which has a NUL beside each ASCII letter.
  const hint = lines.some((line) => line.includes('\0')) ? ' (it looks like UTF-16: save it as UTF-8)' : '';
  logRequestError(
    exchange,
    kept === undefined ? `user "${user}" was not found in "${path}"${hint}` : `user "${user}": ${problem}`,
  );
  return refusal;
}

/** Hashes a password in the same way as the kept one. Undefined if that way is unknown. */
async function hashLike({ process }: Exchange, kept: string, password: string): Promise<string | undefined> {
  return kept.startsWith('{PLAIN}') ? `{PLAIN}${password}` : hashPasswordLike(process, kept, password);
}
