import type { Process } from '../../../linux/kernel/index.ts';
import { defineCommand, flag, programName } from '../../../linux/lib/index.ts';
import { sqlText } from './postgres-client.ts';
import { connect, noticeText } from './psql.ts';
import { type GivenTarget, promptFlags, readTarget, targetFlags } from './psql-target.ts';
import { refuseAsCalled } from '../../refuse-as-called.ts';

const loginFlags = {
  host: targetFlags.host,
  port: targetFlags.port,
  user: flag.text('-U --username NAME', 'The user to log in as (default: $PGUSER)'),
  prompting: promptFlags,
};

const quoted = (name: string) => `"${name.replaceAll('"', '""')}"`;

export const createdb = defineCommand({
  summary: 'Create a PostgreSQL database',
  usage: '[NAME [COMMENT]]',
  helpFlags: '-?',
  refuse: refuseAsCalled,
  flags: {
    ...loginFlags,
    owner: flag.text('-O --owner USER', 'Who owns it'),
    template: flag.text('-T --template DATABASE', 'The database to copy'),
    encoding: flag.text('-E --encoding NAME', 'Its character encoding'),
  },
  run(process, { host, port, user, prompting, owner, template, encoding }, operands) {
    const given = { host, port, user, prompting };
    const [name = readTarget(process, given).database, comment] = operands;
    const part = (word: string, value: string | undefined, quote = quoted) =>
      value === undefined ? '' : ` ${word} ${quote(value)}`;
    const more = part('OWNER', owner) + part('ENCODING', encoding, sqlText) + part('TEMPLATE', template);
    return run(process, given, name, 'creation', [
      `CREATE DATABASE ${quoted(name)}${more};`,
      ...(comment === undefined ? [] : [`COMMENT ON DATABASE ${quoted(name)} IS ${sqlText(comment)};`]),
    ]);
  },
});

export const dropdb = defineCommand({
  summary: 'Delete a PostgreSQL database',
  usage: 'NAME',
  helpFlags: '-?',
  refuse: refuseAsCalled,
  flags: {
    ...loginFlags,
    forces: flag.boolean('-f --force', 'Drop it WITH (FORCE)'),
    mayBeMissing: flag.boolean('--if-exists', 'Do not fail if it is missing'),
  },
  run(process, { host, port, user, prompting, forces, mayBeMissing }, [name]) {
    const given = { host, port, user, prompting };
    if (name === undefined) return process.complain('dropdb: error: missing required argument database name');
    const sql = `DROP DATABASE ${mayBeMissing ? 'IF EXISTS ' : ''}${quoted(name)}`;
    return run(process, given, name, 'removal', [`${sql}${forces ? ' WITH (FORCE)' : ''};`]);
  },
});

/** Runs statements about the database `name`, while connected to another one. */
async function run(process: Process, given: GivenTarget, name: string, work: string, statements: readonly string[]) {
  const database = name === 'postgres' ? 'template1' : 'postgres';
  const client = await connect(process, readTarget(process, given, database));
  if (client === undefined) return 1;
  for (const sql of statements) {
    for await (const outcome of client.query(sql)) {
      if (outcome.kind !== 'notice' && outcome.kind !== 'error') continue;
      const text = noticeText(outcome.fields, sql);
      if (outcome.kind === 'error')
        return process.complain(`${programName(process)}: error: database ${work} failed: ${text}`);
      await process.complain(text);
    }
  }
  return 0;
}
