/**
 * Drydock 0.9 and before checked few settings, ignored pg_hba.conf, and took no address from the data folder. A server
 * on a folder of theirs must still start and admit its clients. The folder stays as it is.
 */
import { decodeText, serverText, databaseDifferences } from '../../../../base/index.ts';
import { type Process, unlessFileError, reportDifference } from '../../../../linux/kernel/index.ts';
import { exists, hasDatabase } from '../data-folder.ts';
import { type HbaFile, orderFile, type Problem } from '../engine-events.ts';

const fileBytesMax = 16 * 1024;
/** What those releases did anyway: loopback is trusted, and all others need a password. */
const usualRule =
  /^(?:(?:local|host) (?:all|replication) all (?:127\.0\.0\.1\/32 |::1\/128 )?trust|host all all (?:all|0\.0\.0\.0\/0) (?:md5|scram-sha-256))?$/;
/** The lines that had no effect. The time zone is the one that their initdb wrote. */
const unappliedLine = /^[ \t]{0,80}(?:(?:port|listen_addresses)\b|timezone = 'Etc\/GMT0').*/gim;

/** True if one of those releases made the data folder. */
export const isUncheckedData = (process: Process, data: string): boolean =>
  hasDatabase(process, data) && !exists(process, data + orderFile);

/** A configuration file of the data folder, with the effect that it had. */
export function formerText(path: string, text: string): string {
  const applied = text.replace(unappliedLine, '');
  return path.endsWith('/postgresql.conf') ? `${applied}\nlisten_addresses = '*'` : applied;
}

/** The rules of those releases. Warns once if the file has a rule of the user. */
export function formerHbaFile(process: Process, path: string): HbaFile {
  const bytes = unlessFileError(() => process.system.files.readFile(path));
  const lines = bytes === undefined ? [] : decodeText(bytes.subarray(0, fileBytesMax)).split('\n');
  const lastRule = `host all all all ${process.variable('POSTGRES_HOST_AUTH_METHOD') === 'trust' ? 'trust' : 'md5'}`;
  const rules = lines.map((line) => line.replace(/#.*/, '').replace(/\s+/g, ' ').trim());
  if (rules.some((rule) => rule !== lastRule && !usualRule.test(rule)))
    reportDifference(process, databaseDifferences.postgresUncheckedClients());
  return { path, text: `local all all trust\nhost all all 127.0.0.0/8 trust\n${lastRule}` };
}

/** Names what would end the start of a server on new data. */
export function warnOfProblems(process: Process, problems: readonly Problem[]): void {
  for (const { text } of problems)
    process.post(
      2,
      `WARNING:  ${serverText('an earlier release of Drydock wrote this data, so the server starts despite: {0}', text)}\n`,
    );
}
