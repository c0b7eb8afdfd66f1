// Where the engine and the image's PostgreSQL differ in their settings. The engine checks all others itself.
import { serverText } from '../../../base/index.ts';
import type { Process } from '../../../linux/kernel/index.ts';
import type { Problem, Setting } from './engine-events.ts';
import { hasLocale } from './image-locales.ts';
import type { Settings } from './server-settings.ts';
import { settingProblem } from './setting-problem.ts';

/** What becomes of a setting. */
export type Verdict = { readonly kind: 'engine' | 'ignored' } | { readonly kind: 'problem'; readonly problem: Problem };

/** Parameters that the engine no longer has, with the last version that had them. */
const lastVersions: ReadonlyMap<string, number> = new Map([
  ['checkpoint_segments', 9.4],
  ['min_parallel_relation_size', 9.6],
  ['sql_inheritance', 9.6],
  ['replacement_sort_tuples', 10],
  ['wal_keep_segments', 12],
  ['operator_precedence_warning', 13],
  ['vacuum_cleanup_index_scale_factor', 13],
  ['stats_temp_directory', 14],
  ['force_parallel_mode', 15],
  ['promote_trigger_file', 15],
  ['vacuum_defer_cleanup_age', 15],
  ['db_user_namespace', 16],
  ['old_snapshot_threshold', 16],
  ['trace_recovery_messages', 16],
]);

/** Values that only tune, and that the engine was built without. */
const unbuiltValues: ReadonlyMap<string, RegExp> = new Map([
  ['default_toast_compression', /^lz4$/i],
  ['file_copy_method', /^clone$/i],
  ['io_method', /^io_uring$/i],
  ['recovery_init_sync_method', /^syncfs$/i],
  ['wal_compression', /^(?:lz4|zstd)$/i],
]);

/** Libraries that only measure or log. */
const observers: readonly string[] = ['auto_explain', 'pg_prewarm', 'pg_stat_statements', 'plpgsql'];
/** Examples: `cd .`, `/bin/true`. */
const idleCommand = /^(?:cd \.|(?:\/usr)?(?:\/bin\/)?true|:|exit 0)?$/;

const isOn = (value: string): boolean => /^(?:on|t(?:r(?:ue?)?)?|y(?:es?)?|1|always)$/i.test(value);

/** Decides about one of a server's `settings`. */
export function judgeSetting(process: Process, data: string, setting: Setting, settings: Settings): Verdict {
  const { name, value } = setting;
  const major = Number(process.variable('PG_MAJOR') ?? Infinity);
  const isRemoved = major <= (lastVersions.get(name) ?? 0);
  const wasBoolean = name === 'password_encryption' && major < 14 && isOn(value);
  if (isRemoved || wasBoolean || unbuiltValues.get(name)?.test(value)) return { kind: 'ignored' };

  const invalid = `invalid value for parameter "${name}": "${value}"`;
  if (/^lc_(?:messages|monetary|numeric|time)$/.test(name) && !hasLocale(process, value))
    return { kind: 'problem', problem: settingProblem(setting, invalid) };

  const limit = limitReachedBy(process, data, setting, settings);
  if (limit === undefined) return { kind: 'engine' };
  return { kind: 'problem', problem: settingProblem(setting, `${invalid} (${limit})`) };
}

/** Why the lab refuses a setting that the original would follow. */
function limitReachedBy(process: Process, data: string, setting: Setting, settings: Settings): string | undefined {
  const { name, value } = setting;
  if (name === 'ssl' && isOn(value)) return serverText("this lab's PostgreSQL has no TLS");
  if (name === 'archive_mode' && isOn(value) && !idleCommand.test(settings.get('archive_command')?.trim() ?? ''))
    return serverText("this lab's PostgreSQL does not archive its write-ahead log");
  if (name === 'synchronous_standby_names' && value !== '')
    return serverText("this lab's PostgreSQL has no replication");
  if (name === 'exit_on_error' && isOn(value))
    return serverText("this lab's PostgreSQL can't end a session at an error");
  if (name === 'client_encoding' && !/^(?:utf-?8|unicode|sql_ascii)$/i.test(value))
    return serverText("this lab's PostgreSQL starts a connection only with the client_encoding UTF8");
  if (name === 'data_directory' && process.path(value) !== data)
    return serverText("this lab's PostgreSQL keeps its data only in $PGDATA");
  if (!name.endsWith('_preload_libraries')) return undefined;

  const known = process.variable('BITNAMI_APP_NAME') === undefined ? observers : [...observers, 'pgaudit'];
  const libraries = value.replaceAll('$libdir/', '').match(/[^\s,"]+/g) ?? [];
  const missing = libraries.find((library) => !known.includes(library));
  return missing && serverText("this lab's PostgreSQL does not have the library {0}", missing);
}
