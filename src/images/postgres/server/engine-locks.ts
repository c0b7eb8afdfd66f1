// Advisory locks between clients. PostgreSQL sees one session, so it would grant every lock to every client.
import { serverText } from '../../../base/index.ts';
import type { BackendInternals, BuiltinCall } from './engine-internals.ts';
import type { AdvisoryLock, EngineClient } from './engine-client.ts';

/** What the lock functions need to know of the session. */
export interface LockHost {
  readonly clients: ReadonlyMap<number, EngineClient>;
  /** The client whose SQL runs. Undefined for SQL of the lab. */
  running(): EngineClient | undefined;
  /** The running statement has taken or released a lock that outlives its transaction. */
  onChange(): void;
  /** The running statement must wait for a lock. It fails next. */
  onConflict(lock: AdvisoryLock): void;
}

const nameOf = ({ key, isShared }: AdvisoryLock): string => `${key} ${isShared}`;

/** The other clients whose locks keep a client from getting this one. */
export function holdersOf(
  lock: AdvisoryLock,
  client: EngineClient,
  { clients }: Pick<LockHost, 'clients'>,
): EngineClient[] {
  const conflicts = (lock.isShared ? [false] : [false, true]).map((isShared) => nameOf({ ...lock, isShared }));
  return [...clients.values()].filter(
    (other) =>
      other !== client && other.database === client.database && conflicts.some((name) => other.locks.has(name)),
  );
}

/** The SQL that gives the backend a client's locks again, so that pg_locks shows them. */
export const lockStatements = ({ locks }: EngineClient): readonly string[] =>
  Array.from(locks.values(), ({ key, isShared }) => `select pg_advisory_lock${isShared ? '_shared' : ''}(${key})`);

/** The replacements for PostgreSQL's functions of advisory locks. */
export function lockFunctions(host: LockHost, internals: BackendInternals): Map<string, (call: BuiltinCall) => number> {
  const functions = new Map<string, (call: BuiltinCall) => number>();
  const define = (name: string, run: (client: EngineClient, call: BuiltinCall) => number): void => {
    functions.set(name, (call) => {
      const client = host.running();
      return client === undefined ? call.runOriginal() : run(client, call);
    });
  };
  const wait = (client: EngineClient, lock: AdvisoryLock): never => {
    if (waitsForItself(client, lock, host)) internals.raise('40P01', 'deadlock detected');
    if (client.expired !== undefined) internals.raise(client.expired.code, client.expired.text);
    host.onConflict(lock);
    return internals.raise(
      '55P03',
      serverText(
        'another client has this advisory lock. In this lab, only the first statement of a transaction can wait for it',
      ),
    );
  };

  for (const type of ['int8', 'int4'])
    for (const isShared of [false, true]) {
      const suffix = `${isShared ? '_shared' : ''}_${type}`;
      const lockOf = (call: BuiltinCall): AdvisoryLock => ({
        key: type === 'int8' ? `'${call.bigint(0)}'::int8` : `'${call.integer(0)}'::int4, '${call.integer(1)}'::int4`,
        isShared,
      });
      for (const isTry of [false, true])
        for (const endsWithTransaction of [false, true])
          define(
            `pg_${isTry ? 'try_' : ''}advisory_${endsWithTransaction ? 'xact_' : ''}lock${suffix}`,
            (client, call) => {
              const lock = lockOf(call);
              if (holdersOf(lock, client, host).length > 0) return isTry ? 0 : wait(client, lock);
              // No other client runs before the transaction ends.
              if (endsWithTransaction) return call.runOriginal();
              const held = client.locks.get(nameOf(lock)) ?? { ...lock, count: 0 };
              if (held.count === 0) call.runOriginal();
              held.count++;
              client.locks.set(nameOf(lock), held);
              host.onChange();
              return 1;
            },
          );
      define(`pg_advisory_unlock${suffix}`, (client, call) => {
        const name = nameOf(lockOf(call));
        const held = client.locks.get(name);
        host.onChange();
        if (held !== undefined && --held.count > 0) return 1;
        client.locks.delete(name);
        return call.runOriginal();
      });
    }
  define('pg_advisory_unlock_all', (client, call) => {
    client.locks.clear();
    host.onChange();
    return call.runOriginal();
  });
  return functions;
}

function waitsForItself(client: EngineClient, lock: AdvisoryLock, host: LockHost): boolean {
  const reached = new Set(holdersOf(lock, client, host));
  for (const other of reached)
    for (const holder of other.wait === undefined ? [] : holdersOf(other.wait.lock, other, host)) reached.add(holder);
  return reached.has(client);
}
