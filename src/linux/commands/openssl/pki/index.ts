// The commands of openssl for keys, requests and certificates. Their library takes long to load: import this lazily.
import 'reflect-metadata'; // must be imported before @peculiar/x509
import { describeOpensslError } from '../errors.ts';
import { writeNewKey } from './generate-key.ts';
import type { PkiHost } from './host.ts';
import { req } from './req.ts';
import type { KeySettings, ReqSettings, X509Settings } from './settings.ts';
import { x509 } from './x509.ts';

/** A command of this bundle, with its parsed line. */
export type PkiTask =
  | ({ readonly command: 'genrsa' | 'genpkey' } & KeySettings)
  | ({ readonly command: 'req' } & ReqSettings)
  | ({ readonly command: 'x509' } & X509Settings);

/** Runs a command, and reports bad input through `host.fail`. */
export async function runPkiTask(host: PkiHost, task: PkiTask): Promise<void> {
  try {
    if (task.command === 'req') await req(host, task);
    else if (task.command === 'x509') await x509(host, task);
    else await writeNewKey(host, task);
  } catch (error) {
    host.fail(describeOpensslError(task.command, error));
  }
}
