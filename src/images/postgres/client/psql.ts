import { encodeText, serverText } from '../../../base/index.ts';
import { NetworkError } from '../../../linux/kernel/net/index.ts';
import { FileError, type Process } from '../../../linux/kernel/index.ts';
import {
  defineCommand,
  doWork,
  errorText,
  flag,
  giveWay,
  linesOf,
  printResult,
  printText,
  programName,
  scriptLinesOf,
  warnOfFlag,
} from '../../../linux/lib/index.ts';
import { promptedLines } from '../../../linux/shell/index.ts';
import {
  type PostgresClient,
  PostgresError,
  type PostgresTarget,
  type Rows,
  connectToPostgres,
} from './postgres-client.ts';
import { packMessage } from './postgres-messages.ts';
import { type TableStyle, psqlLists, tableQueries, tableText } from './psql-tables.ts';
import { promptFlags, readTarget, targetFlags } from './psql-target.ts';
import { SqlStatements } from './sql-statements.ts';
import { refuseAsCalled } from '../../refuse-as-called.ts';

const backslashCommands = '\\c \\d \\di \\ds \\dt \\du \\dv \\echo \\gexec \\i \\l \\q \\x';
const help = serverText("This is the lab's own psql. It runs SQL, and has {0}.", backslashCommands);
const filesOpenMax = 16;

type Lines = AsyncGenerator<string | undefined>;

/** psql: runs commands, files, or what is typed. */
export const psql = defineCommand({
  summary: 'Run SQL on a PostgreSQL server',
  usage: '[DATABASE [USER]]',
  details: `Backslash commands: ${backslashCommands}`,
  helpFlags: '-?',
  refuse: refuseAsCalled,
  flags: {
    ...targetFlags,
    prompting: promptFlags,
    scripts: flag.inOrder({
      command: flag.text('-c --command SQL', 'Run SQL or one backslash command'),
      file: flag.text('-f --file FILE', 'Run a file'),
    }),
    lists: flag.boolean('-l --list', 'List the databases'),
    variables: flag.texts('-v --set NAME=VALUE', 'With ON_ERROR_STOP=1, stop at the first error'),
    isAtomic: flag.boolean('-1 --single-transaction', 'Run everything in one transaction'),
    isQuiet: flag.boolean('-q --quiet', 'Leave out messages such as CREATE TABLE'),
    isRowsOnly: flag.boolean('-t --tuples-only', 'Leave out headers and row counts'),
    isUnaligned: flag.boolean('-A --no-align', 'Do not pad the columns'),
    isExpanded: flag.boolean('-x', 'Print each column on its own line'),
    showsVersion: flag.boolean('-V --version', 'Say which psql this is'),
    startupFile: flag.noEffect('-X --no-psqlrc', 'no .psqlrc is ever read'),
  },
  async run(
    process,
    {
      host,
      port,
      user,
      database,
      prompting,
      scripts,
      lists,
      variables,
      isAtomic,
      isQuiet,
      isRowsOnly,
      isUnaligned,
      isExpanded,
      showsVersion,
    },
    operands,
  ) {
    for (const [name] of variables.map((variable) => variable.split('=')))
      if (name !== 'ON_ERROR_STOP') warnOfFlag(process, `-v ${name}`);
    if (showsVersion) return printResult(process, help);
    const target = readTarget(
      process,
      { host, port, user, database, prompting, operands },
      lists ? 'postgres' : undefined,
    );
    const client = await connect(process, target);
    if (client === undefined) return 2;
    const style = { isUnaligned, isRowsOnly, isExpanded };
    const session = new Psql(process, { isQuiet, variables, style }, target, client);
    const commands = lists ? [{ name: 'command', value: '\\l' }] : scripts;
    // If psql stops at an error, the connection ends, and the server rolls back.
    if (isAtomic) await client.select('BEGIN');
    let isGood = true;
    for (const { name, value: text } of commands) {
      if (name === 'file') isGood = await session.file(text);
      else
        isGood = await (text.startsWith('\\')
          ? session.backslash(text)
          : session.statement(text, linesOf(process, '-')));
      if (!isGood && session.stopsAtError) return 1;
    }
    if (commands.length === 0) await session.input();
    if (isAtomic && !(await session.commit()) && session.stopsAtError) return 3;
    return isGood ? 0 : 1;
  },
});

/** Undefined if the login fails. Then it has said why. */
export async function connect(process: Process, target: PostgresTarget): Promise<PostgresClient | undefined> {
  try {
    return await connectToPostgres(process, target);
  } catch (error) {
    if (!(error instanceof NetworkError || error instanceof PostgresError)) throw error;
    const reason = error instanceof NetworkError ? errorText(error) : error.message;
    await process.complain(
      `${programName(process)}: error: connection to server at "${target.host}", port ${target.port} failed: ${reason}`,
    );
    return undefined;
  }
}

interface PsqlSettings {
  readonly isQuiet: boolean;
  readonly variables: readonly string[];
  readonly style: TableStyle;
}

class Psql {
  stopsAtError: boolean;
  private readonly process: Process;
  private readonly isQuiet: boolean;
  private readonly style: TableStyle;
  private target: PostgresTarget;
  private client: PostgresClient;
  private statements = new SqlStatements();
  private previousQuery = '';
  private filesOpen = 0;

  constructor(
    process: Process,
    { isQuiet, variables, style }: PsqlSettings,
    target: PostgresTarget,
    client: PostgresClient,
  ) {
    this.process = process;
    this.target = target;
    this.client = client;
    this.isQuiet = isQuiet;
    this.stopsAtError = variables.some((variable) => /^ON_ERROR_STOP=(?:1|on|true|yes|)$/i.test(variable));
    this.style = style;
  }

  async input(): Promise<void> {
    if (this.process.file(0)?.terminal !== undefined) await this.say(`${help}\n`);
    const sign = () => this.statements.closer[0] ?? (this.statements.begun === '' ? '=' : '-');
    await this.script(promptedLines(this.process, () => `${this.target.database}${sign()}# `));
  }

  async file(path: string): Promise<boolean> {
    try {
      if (++this.filesOpen > filesOpenMax) return await this.fail(`psql: error: ${path}: Too many open files`);
      await this.script(scriptLinesOf(this.process, path), path);
      return true;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return this.fail(`psql: error: ${path}: ${error.message}`);
    } finally {
      this.filesOpen--;
    }
  }

  /** Returns false after an error. COPY takes its data from `lines`. With `results`, rows go there and are not shown. */
  async statement(sql: string, lines: Lines, place = '', results?: Rows[]): Promise<boolean> {
    let isGood = true;
    for await (const outcome of this.client.query(sql)) {
      if (outcome.kind === 'done') {
        if (results !== undefined) results.push(outcome);
        else if (outcome.columns.length > 0) await this.show(outcome);
        if (outcome.columns.length === 0 || /^(?:INSERT|UPDATE|DELETE)/.test(outcome.tag)) await this.say(outcome.tag);
      } else if (outcome.kind === 'copied') await this.process.write(1, outcome.bytes);
      else if (outcome.kind === 'wants data') {
        const { connection } = this.client;
        for (
          let { value } = await lines.next();
          value !== undefined && value.trimEnd() !== '\\.';
          { value } = await lines.next()
        ) {
          connection.write(packMessage('d', encodeText(`${value}\n`)));
          await connection.drained();
        }
        connection.write(packMessage('c'));
      } else {
        await this.process.complain(place + noticeText(outcome.fields, sql));
        isGood &&= outcome.kind === 'notice';
      }
    }
    return isGood;
  }

  /** Returns false if it fails, as with a deferred constraint. */
  commit(): Promise<boolean> {
    return this.client.select('COMMIT').then(
      () => true,
      (error) => {
        if (!(error instanceof PostgresError)) throw error;
        return this.fail(`ERROR:  ${error.message}`);
      },
    );
  }

  async backslash(line: string): Promise<boolean> {
    const [given = '', ...args] = line.trim().replace(/;$/, '').slice(1).split(/\s+/, 1000);
    const name = given.replace(/\+$/, '').replace(/^(l)ist$|^(c)onnect$|^(q)uit$/, '$1$2$3');
    const [first] = args;
    if (psqlLists.has(name)) {
      return (name === 'd' && first !== undefined ? this.describe(first) : this.list(name)).catch((error) => {
        if (!(error instanceof PostgresError)) throw error;
        return this.fail(`ERROR:  ${error.message}`);
      });
    }
    if (name === 'gexec') return this.fail(`invalid command ${line.trim()}`); // with a semicolon, or after -c
    if (name === 'i') return this.file(first ?? '');
    if (name === 'q') this.process.finish(0);
    else if (name === 'echo' || name === '?') await this.process.print(`${name === '?' ? help : args.join(' ')}\n`);
    else if (name === 'set' && first === 'ON_ERROR_STOP') this.stopsAtError = !/^(?:0|off|false)$/.test(args[1] ?? '');
    else if (name === 'x') {
      this.style.isExpanded = first === undefined ? !this.style.isExpanded : first === 'on';
      await this.say(`Expanded display is ${this.style.isExpanded ? 'on' : 'off'}.`);
    } else if (name === 'c') {
      const target = {
        ...this.target,
        database: first?.replaceAll('"', '') ?? this.target.database,
        user: args[1] ?? this.target.user,
      };
      const client = await connect(this.process, target);
      if (client === undefined) return false;
      this.client.connection.close();
      [this.client, this.target] = [client, target];
      await this.say(`You are now connected to database "${target.database}" as user "${target.user}".`);
    } else if (!name.endsWith('restrict')) return this.fail(`invalid command \\${given}\n${help}`); // pg_dump writes \restrict
    return true;
  }

  private async script(lines: Lines, path?: string): Promise<void> {
    let number = 0;
    const check = (isGood: boolean) => {
      if (!isGood && this.stopsAtError) this.process.finish(3);
    };
    const place = () => (path === undefined ? '' : `psql:${path}:${number}: `);
    const run = async (sql: string) => {
      this.previousQuery = sql;
      check(await this.statement(sql, lines, place()));
    };
    const runCommand = async (command: string) =>
      check(
        await (/^\s*\\gexec(?:\s|$)/.test(command) ? this.executeResults(lines, place()) : this.backslash(command)),
      );
    for await (const line of lines) {
      number++;
      if (line === undefined) this.takeQuery();
      else if (this.statements.closer === '' && /^\s*\\/.test(line)) await runCommand(line);
      else if (this.statements.begun === '' && /^(?:exit|quit);?$/.test(line)) return;
      else {
        for (const sql of await doWork(this.process, this.statements.add(line))) await run(sql);
        if (this.statements.command !== '') await runCommand(this.statements.command);
      }
    }
    const rest = this.takeQuery();
    if (rest !== '') await run(rest);
  }

  /** Empties the query buffer, and returns what it held. */
  private takeQuery(): string {
    const { begun } = this.statements;
    this.statements = new SqlStatements();
    return begun;
  }

  /** \gexec: runs the query buffer, or else the previous query, and then each value of its result as a statement. */
  private async executeResults(lines: Lines, place: string): Promise<boolean> {
    const results: Rows[] = [];
    this.previousQuery = this.takeQuery().trimStart() || this.previousQuery;
    let isGood = await this.statement(this.previousQuery, lines, place, results);
    for (const sql of results.flatMap(({ rows }) => rows.flat())) {
      if (!isGood && this.stopsAtError) break;
      if (sql !== null) isGood = (await this.statement(sql, lines, place)) && isGood;
    }
    return isGood;
  }

  private async list(name: string): Promise<boolean> {
    const list = psqlLists.get(name);
    const found = await this.client.select(list?.sql ?? '');
    await (found.rows.length === 0 ? this.fail('Did not find any relations.') : this.show(found, list?.title));
    return true;
  }

  private async describe(table: string): Promise<boolean> {
    const queries = tableQueries(table);
    const [name] = (await this.client.select(queries.name)).rows;
    if (name === undefined) return this.fail(`Did not find any relation named "${table}".`);
    const { rows } = await this.client.select(queries.indexes);
    await this.show(
      await this.client.select(queries.columns),
      `Table "${name}"`,
      rows.length === 0 ? '' : `Indexes:\n${rows.join('\n')}\n`,
    );
    return true;
  }

  private async show(rows: Rows, title?: string, footer?: string): Promise<void> {
    for (const text of tableText(rows, this.style, title, footer)) {
      if (text.length > 16 * 1024) await printText(this.process, text);
      else if (text !== '') await this.process.print(text);
      await giveWay(this.process);
    }
  }

  private async say(text: string): Promise<void> {
    if (!this.isQuiet) await this.process.print(`${text}\n`);
  }

  private async fail(text: string): Promise<false> {
    await this.process.complain(text);
    return false;
  }
}

/** An error or a notice of the server, as libpq shows it. */
export function noticeText(fields: Partial<Record<string, string>>, sql: string): string {
  const lines = [`${fields.S}:  ${fields.M}`];
  if (fields.P !== undefined) {
    const before = sql.slice(0, Number(fields.P) - 1).split('\n');
    const head = `LINE ${before.length}: `;
    lines.push(
      head + sql.split('\n', before.length).at(-1),
      `${' '.repeat(head.length + (before.at(-1)?.length ?? 0))}^`,
    );
  }
  for (const [label, text] of Object.entries({
    DETAIL: fields.D,
    HINT: fields.H,
    CONTEXT: fields.S === 'ERROR' ? fields.W : undefined,
  }))
    if (text !== undefined) lines.push(`${label}:  ${text}`);
  return lines.join('\n');
}
