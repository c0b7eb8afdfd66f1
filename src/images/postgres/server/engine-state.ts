// Gives each client a session of its own, although PGlite has only one.
import { sqlText } from '../client/postgres-client.ts';
import { packMessage } from '../client/postgres-messages.ts';
import { type Backend, sqlName } from './engine-backend.ts';
import type { SessionVariables, SettingDefault } from './engine-internals.ts';
import { lockStatements } from './engine-locks.ts';
import type { EngineClient, SavedState, Settings } from './engine-client.ts';

/** Moves the state of clients into one backend and out of it. Between two clients, the session is the lab's. */
export class SessionSwitch {
  private readonly backend: Backend;
  private readonly superuser: string;
  private readonly ownVariables: SessionVariables;
  private readonly unseeded: Uint8Array;
  /** The server's defaults that the present client has replaced. */
  private replaced: readonly SettingDefault[] = [];

  constructor(backend: Backend, superuser: string) {
    this.backend = backend;
    this.superuser = superuser;
    this.ownVariables = backend.internals.variables;
    this.unseeded = backend.internals.randomState;
  }

  /** Throws if the client's role or one of its settings is no longer valid. Call `leave` also then. */
  async enter(client: EngineClient): Promise<void> {
    const { backend } = this;
    const { internals } = backend;
    const { settings = [], channels = [], randomState = this.unseeded, variables } = client.saved ?? {};
    internals.variables = variables ?? internals.createVariables();
    internals.randomState = randomState;
    internals.showPid(client.pid);
    const [[oid = ''] = []] = await backend.rows(
      [
        `select ${sqlText(sqlName(client.user))}::regrole::oid`,
        ...lockStatements(client),
        ...channels.map((channel) => `listen ${sqlName(channel)}`),
      ].join(';'),
    );
    const isFirst = client.defaults === undefined;
    const defaults = client.defaults ?? new Map([...(await this.storedDefaults(client)), ...client.parameters]);
    this.replaced = defaults.size === 0 ? [] : internals.readDefaults(defaults.keys());
    // The lab's superuser sets them, because the client may have given up the right to.
    const identity = settings.filter(([name]) => identitySettings.includes(name));
    await this.set(settings.filter(([name]) => !identitySettings.includes(name)));
    internals.logInAs(client.user, Number(oid));
    await this.set(identity.length > 0 ? identity : [['session_authorization', client.user]]);
    // PostgreSQL checks the names, the values, and the user's right to set them.
    if (isFirst) await this.set([...client.parameters], 'transaction');
    internals.setDefaults(this.replaced.map(({ name }) => [name, defaults.get(name) ?? '']));
    client.defaults = defaults;
    if (!isFirst) return;

    if (defaults.has('role')) await backend.rows('reset role');
    for (const name of reportedSettings)
      if (defaults.has(name.toLowerCase())) client.send(packMessage('S', name, internals.setting(name)));
  }

  /** Saves the state in the client. No transaction may be open. */
  async leave(client: EngineClient): Promise<void> {
    const { backend } = this;
    const { internals } = backend;
    const names = [...internals.changedSettings(), ...identitySettings];
    const settings = names.map((name) => [name, internals.setting(name)] as const);
    internals.restoreDefaults(this.replaced);
    this.replaced = [];
    const channels = await this.reset(
      'select pg_catalog.pg_listening_channels(); unlisten *; select pg_catalog.pg_advisory_unlock_all()',
    );
    const { variables, randomState } = internals;
    internals.variables = this.ownVariables;
    // PostgreSQL names a temporary schema after the backend, and would empty it for the next client.
    if (variables.myTempNamespace !== (client.saved?.variables?.myTempNamespace ?? 0))
      await backend.rows(`${asWriter} update pg_namespace set nspname = replace(nspname, '_0', '_${client.pid}')
        where nspname in ('pg_temp_0', 'pg_toast_temp_0')`);
    client.saved = { settings, channels: channels.slice(0, -1).flat(), randomState, variables };
    internals.showPid();
  }

  /** Deletes what a client has left in this backend. No client may be in it. */
  async discard(client: EngineClient): Promise<void> {
    const { backend } = this;
    const { internals } = backend;
    const saved = client.saved?.variables;
    if (saved === undefined) return;
    internals.variables = saved;
    await backend.rows('close all; deallocate all; discard sequences; discard temp');
    const { variables } = internals;
    internals.variables = this.ownVariables;
    internals.freeVariables(variables);
    if (variables.myTempNamespace !== 0)
      await backend.rows(
        `${asWriter} drop schema if exists pg_temp_${client.pid}, pg_toast_temp_${client.pid} cascade`,
      );
  }

  /** True if a client that is not in the backend has temporary tables or other objects. */
  async hasTemporaryObjects({ saved }: EngineClient): Promise<boolean> {
    const schema = saved?.variables?.myTempNamespace ?? 0;
    if (schema === 0) return false;
    const sql = `select from pg_depend where refclassid = 'pg_namespace'::regclass and refobjid = ${schema} limit 1`;
    return (await this.backend.rows(sql)).length > 0;
  }

  /** What ALTER ROLE and ALTER DATABASE have set. PostgreSQL: process_settings. */
  private async storedDefaults({ user, database }: EngineClient): Promise<Settings> {
    const rows = await this.backend.rows(`select lower(split_part(entry, '=', 1)), substr(entry, strpos(entry, '=') + 1)
      from pg_db_role_setting, unnest(setconfig) entry
      where setrole in (0, (select oid from pg_authid where rolname = ${sqlText(user)}))
        and setdatabase in (0, (select oid from pg_database where datname = ${sqlText(database)}))
      order by setrole <> 0, setdatabase <> 0`);
    return new Map(rows.map(([name = '', value = '']) => [name, value]));
  }

  /** Returns to the lab's user and settings, and then runs SQL. */
  private async reset(sql: string): Promise<string[][]> {
    const { backend, superuser } = this;
    backend.internals.logOut();
    const rows = await backend.rows(`reset all; set session authorization ${sqlName(superuser)}; reset role; ${sql}`);
    backend.internals.removeCustomSettings();
    return rows;
  }

  private async set(settings: SavedState['settings'], scope: 'session' | 'transaction' = 'session'): Promise<void> {
    const calls = settings.map(
      (setting) => `pg_catalog.set_config(${setting.map(sqlText).join()}, ${scope === 'transaction'})`,
    );
    if (calls.length > 0) await this.backend.rows(`select ${calls.join()}`);
  }
}

/** The server's default may be read-only. */
const asWriter = 'set transaction read write;';
/** RESET ALL leaves these alone. */
const identitySettings: readonly string[] = ['session_authorization', 'role'];
/** Drivers read these from ParameterStatus messages. The welcome has only the server's values. */
const reportedSettings: readonly string[] = [
  'application_name',
  'client_encoding',
  'DateStyle',
  'default_transaction_read_only',
  'IntervalStyle',
  'search_path',
  'standard_conforming_strings',
  'TimeZone',
];
