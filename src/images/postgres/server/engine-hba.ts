// pg_hba.conf. PostgreSQL parses it, but PGlite admits everybody, so the rules are applied here.
import { BlockList, isIP } from 'node:net';
import { serverText } from '../../../base/index.ts';
import type { Backend } from './engine-backend.ts';
import type { HbaFile, Problem } from './engine-events.ts';

/** A row of pg_hba_file_rules. A line with an error may have nothing else. */
export interface HbaRule {
  readonly line_number: number;
  readonly type: string | null;
  readonly database: readonly string[] | null;
  readonly user_name: readonly string[] | null;
  readonly address: string | null;
  readonly netmask: string | null;
  readonly auth_method: string | null;
  readonly options: readonly string[] | null;
  readonly error: string | null;
}

/** Who asks to log in. */
export interface Applicant {
  /** Undefined on the local socket. */
  readonly ip: string | undefined;
  readonly user: string;
  readonly database: string;
  /** The user, and the roles of which it is a member. */
  readonly roles: readonly string[];
}

/** Without TLS and GSSAPI, these match no connection. */
const encryptedTypes: readonly (string | null)[] = ['hostssl', 'hostgssenc'];
/** Example: invalid authentication method "ldap": not supported by this build. */
const unbuiltMethod = /"(\w+)": not supported by this build/;

/** The rules that can match, and what the original or the lab refuses in the file. */
export async function readHbaRules(
  backend: Backend,
  { path, text }: HbaFile,
): Promise<{ readonly rules: readonly HbaRule[]; readonly problems: readonly Problem[] }> {
  backend.writeHbaFile(text);
  const rows = await backend.rows('select row_to_json(rule) from pg_hba_file_rules rule');
  const rules = rows
    .map(([json = '']) => JSON.parse(json) as HbaRule)
    .filter(({ type }) => !encryptedTypes.includes(type));
  const end = `FATAL:  could not load ${path}`;
  const problems = rules.flatMap((rule): Problem[] => {
    const lacking = lackingPartOf(rule);
    const error = lacking
      ? serverText("this lab's PostgreSQL does not support {0} in pg_hba.conf", lacking)
      : rule.error;
    const context = `CONTEXT:  line ${rule.line_number} of configuration file "${path}"`;
    return error === null ? [] : [{ text: error, report: `LOG:  ${error}\n${context}\n${end}` }];
  });
  const empty = `configuration file "${path}" contains no entries`;
  return { rules, problems: rows.length > 0 ? problems : [{ text: empty, report: `LOG:  ${empty}\n${end}` }] };
}

function lackingPartOf({ error, auth_method, options, address, database, user_name }: HbaRule): string | undefined {
  if (error !== null) return unbuiltMethod.exec(error)?.[1];
  if (auth_method === 'radius') return auth_method;
  const isName = address !== null && address !== 'all' && isIP(address) === 0;
  const pattern = [...(database ?? []), ...(user_name ?? [])].find((name) => name.startsWith('/'));
  return options?.[0] ?? pattern ?? (isName && address !== 'localhost' ? address : undefined);
}

/** The method of the first rule that matches. PostgreSQL: check_hba. */
export function methodFor(rules: readonly HbaRule[], { ip, user, database, roles }: Applicant): string | undefined {
  const isDatabase = (name: string): boolean => {
    if (name === 'sameuser') return database === user;
    if (name === 'samerole' || name === 'samegroup') return roles.includes(database);
    return name === 'all' || (name === database && name !== 'replication');
  };
  const isUser = (name: string): boolean =>
    name.startsWith('+') ? roles.includes(name.slice(1)) : name === 'all' || name === user;
  const rule = rules.find(
    (each) => isFrom(each, ip) && each.database?.some(isDatabase) && each.user_name?.some(isUser),
  );
  return rule?.auth_method ?? undefined;
}

function isFrom({ type, address, netmask }: HbaRule, ip: string | undefined): boolean {
  if (type === 'local' || ip === undefined) return type === 'local' && ip === undefined;
  if (address === 'localhost') return ip === '127.0.0.1';
  if (address === null || isIP(address) !== 4) return address === 'all'; // the lab has only IPv4
  const bits = (netmask ?? '').split('.').flatMap((part) => Number(part).toString(2).match(/1/g) ?? []);
  const network = new BlockList();
  network.addSubnet(address, bits.length);
  return network.check(ip);
}
