import { serverText } from '../../../base/index.ts';
import type { Process } from '../../../linux/kernel/index.ts';
import { StartFailure } from '../../../linux/lib/index.ts';
import type { InitdbOptions } from './engine-events.ts';
import { hasLocale, hasMusl } from './image-locales.ts';

const shortNames: ReadonlyMap<string, string> = new Map([
  ['-A', '--auth'],
  ['-E', '--encoding'],
  ['-X', '--waldir'],
  ['-c', '--set'],
]);
/** The options that have no value. All but `--no-locale` only tune. */
const switches = /^(?:-[gkN]|--(?:allow-group-access|(?:no-)?data-checksums|no-instructions|no-locale|no-sync))$/;
const optionsWithValue =
  /^--(?:auth(?:-host|-local)?|encoding|lc-(?:collate|ctype|messages|monetary|numeric|time)|locale(?:-provider)?|set|wal-segsize|waldir)$/;

type Option = readonly [name: string, value: string];

/** What initdb and the entrypoint take from POSTGRES_INITDB_ARGS and the other variables. Throws StartFailure. */
export function readInitdbOptions(process: Process): InitdbOptions {
  const all = [...parseOptions(process.variable('POSTGRES_INITDB_ARGS') ?? '')];
  const options = new Map(all);
  const encoding = options.get('--encoding') ?? 'UTF8';
  if (!/^(?:utf-?8|unicode)$/i.test(encoding)) throw refusal(`--encoding=${encoding}`);
  const provider = options.get('--locale-provider') ?? 'libc';
  if (provider !== 'libc') throw refusal(`--locale-provider=${provider}`);

  const methodFor = (kind: string) => options.get(`--auth-${kind}`) ?? options.get('--auth') ?? 'trust';
  const usualMethod = Number(process.variable('PG_MAJOR')) < 14 ? 'md5' : 'scram-sha-256';
  const collate = localeOf(process, options, 'collate');
  // A Korean locale sorts Hangul by its code points, which glibc's en_US does not.
  const isBytewise = hasMusl(process) || collate.startsWith('ko_');
  return {
    collate,
    ctype: localeOf(process, options, 'ctype'),
    order: isBytewise ? 'bytes' : 'glibc',
    timeZones: [process.variable('TZ') ?? '', hasMusl(process) ? 'UTC' : 'Etc/UTC'],
    settings: all.filter(([name]) => name === '--set').map(([, value]) => value),
    methods: {
      local: methodFor('local'),
      loopback: methodFor('host'),
      others: process.variable('POSTGRES_HOST_AUTH_METHOD') || usualMethod,
    },
    isPublicWritable: Number(process.variable('PG_MAJOR')) < 15,
  };
}

const refusal = (option: string): StartFailure =>
  new StartFailure(`initdb: error: ${serverText("this lab's PostgreSQL does not have the option {0}", option)}`);

/** Example: `-E UTF8 --locale='C' --data-checksums`. The entrypoint lets the shell remove the quotes. */
function* parseOptions(text: string): Generator<Option> {
  const words = (text.match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? []).map((word) => word.replace(/(['"])(.*?)\1/g, '$2'));
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (switches.test(word)) {
      if (word === '--no-locale') yield ['--locale', 'C'];
      continue;
    }
    const [, flag = '', attached] = /^(--[^=]*|-.)=?(.+)?/s.exec(word) ?? [];
    const name = shortNames.get(flag) ?? flag;
    if (!optionsWithValue.test(name)) throw refusal(word);
    const value = attached ?? words.shift();
    if (value === undefined) throw new StartFailure(`initdb: option '${flag}' requires an argument`);
    yield [name, value];
  }
}

function localeOf(process: Process, options: ReadonlyMap<string, string>, category: string): string {
  const given = options.get(`--lc-${category}`) ?? options.get('--locale');
  const variables = ['LC_ALL', `LC_${category.toUpperCase()}`, 'LANG'].map((name) => process.variable(name));
  // The original images set LANG.
  const locale = given || variables.find(Boolean) || 'en_US.utf8';
  if (hasLocale(process, locale)) return locale === 'POSIX' ? 'C' : locale;
  throw new StartFailure(
    given
      ? `initdb: error: invalid locale name "${given}"`
      : 'initdb: error: invalid locale settings; check LANG and LC_* environment variables',
  );
}
