import { encodeText, escapeHtml, messageOf } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { connectToPostgres, sqlText } from '../postgres/client/postgres-client.ts';
import { type App, formOf, htmlPage, readText, text } from './web-app.ts';

/** The first that has a setting decides. Variables come before all. */
const settingsFiles = ['/app/secrets/secrets.json', '/app/config/config.json', '/app/appsettings.json'];
const itemsShownMax = 200;

/** A to-do list, in a file or in postgres. Its settings come from variables, Secrets and ConfigMaps, at each request. */
export const todoApp: App = (process) => async (request) => {
  const provider = setting(process, 'Database', 'Provider') ?? 'File';
  if (request.path === '/config')
    return setting(process, 'ConfigController', 'Enabled') === 'true'
      ? text(`Pod: ${process.system.hostname}\nDatabase:Provider: ${provider}\n`)
      : text('Set ConfigController:Enabled to see this page.\n', 404);
  const item = request.method === 'POST' ? formOf(request).get('item')?.replace(/\s+/g, ' ').slice(0, 200) : undefined;
  if (item && setting(process, 'Database', 'ReadOnly') === 'true') return text('The list is read-only.\n', 403);
  const connection = setting(process, 'ConnectionStrings', 'ToDoDb') ?? '';
  const part = (name: string) => new RegExp(`(?:^|;) ?${name}=([^;]*)`, 'i').exec(connection)?.[1];
  try {
    const items = provider === 'Postgres' ? await inPostgres(process, part, item) : inFile(process, part, item);
    // The course puts a cache in front of the list. A new address gets past it.
    if (item) return { status: 302, headers: [['Location', `./?at=${Math.floor(process.system.nowMs())}`]] };
    return htmlPage(
      `<h1>Things to do: ${items.length}</h1>\n<form method="post"><input name="item"> <button>Add</button></form>\n${items.map((one) => `<p>${escapeHtml(one)}</p>\n`).join('')}<small>${escapeHtml(process.system.hostname)}</small>`,
    );
  } catch (error) {
    process.post(2, `The database does not work: ${messageOf(error)}\n`);
    return text(`The database does not work: ${messageOf(error)}\n`, 500);
  }
};

/** Reads a part of a connection string, such as Server in `Server=db;Database=todo`. */
type ConnectionPart = (name: string) => string | undefined;

function setting(process: Process, section: string, name: string): string | undefined {
  const inJson = (path: string): unknown => {
    try {
      return JSON.parse(readText(process, path) ?? '{}')[section]?.[name];
    } catch {
      return undefined; // not JSON
    }
  };
  return (process.variable(`${section}__${name}`) ?? settingsFiles.map(inJson).find((one) => one != null))?.toString();
}

function inFile(process: Process, part: ConnectionPart, item: string | undefined): readonly string[] {
  const path = part('Filename') ?? '/app/todo-list.db';
  const before = (readText(process, path) ?? '').split('\n');
  const items = [...before, item ?? ''].filter((one) => one !== '').slice(-itemsShownMax);
  if (item) process.system.files.writeFile(path, encodeText(`${items.join('\n')}\n`));
  return items;
}

async function inPostgres(process: Process, part: ConnectionPart, item: string | undefined): Promise<string[]> {
  const target = {
    host: part('Server') ?? part('Host') ?? 'localhost',
    port: Number(part('Port')) || 5432,
    user: part('User Id') ?? 'postgres',
    password: async () => part('Password'),
  };
  const ask = async (database: string, sql: string) => {
    const client = await connectToPostgres(process, { ...target, database });
    return client.select(sql).finally(() => client.connection.close());
  };
  const sql = `create table if not exists todos (id serial primary key, item text not null);
    ${item ? `insert into todos (item) values (${sqlText(item)});` : ''}
    select item from todos order by id limit ${itemsShownMax}`;
  // The list does not create a database of its own.
  const { rows } = await ask(part('Database') ?? 'postgres', sql).catch(() => ask('postgres', sql));
  return rows.map(([one]) => one ?? '');
}
