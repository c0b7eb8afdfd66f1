import { expect, it, onTestFinished } from 'vitest';
import { readInitdbOptions } from '../../../src/images/postgres/server/initdb-options.ts';
import { skippedRecordOf } from '../../../src/images/skipped-record.ts';
import { createLab, filesMount } from '../../nodes/containers/lab.ts';

/** This lab has no engine, so a server that passes the container's checks ends here. */
const reachesEngine = "can't start child processes";

async function logOf(config: Partial<Parameters<ReturnType<typeof createLab>['run']>[0]>): Promise<string> {
  const lab = createLab();
  const environment = { POSTGRES_PASSWORD: 'x', ...config.environment };
  const { id, sandbox } = await lab.run({ image: 'postgres:16', ...config, environment });
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  await lab.exit(id);
  return lab.log(id);
}

it.each([
  ['-c work_mem', 'FATAL:  -c work_mem requires a value'],
  ['-x', "postgres: invalid option -- 'x'"],
  ['-F foo', 'postgres: invalid argument: "foo"'],
  ['--single', 'does not have the option --single'],
  ['-l', '"ssl": "on" (this lab'],
  ['-c archive_mode=on -c archive_command=backup', 'does not archive'],
  ['-c shared_preload_libraries=pg_stat_statements,passwordcheck', 'does not have the library passwordcheck'],
  ['-D /elsewhere', 'only in $PGDATA'],
  ['-c lc_time=ko_KR.utf8', 'invalid value for parameter "lc_time"'],
  ['-c hba_file=/none', 'could not open file "/none"'],
  ['-c config_file=/none', 'could not access the server configuration file "/none"'],
  ['-l -c ssl=off -c archive_mode=on --shared-preload-libraries=pg_stat_statements -N200', reachesEngine],
])('postgres %s: %s', async (args, expected) => {
  expect(await logOf({ args: args.split(' ') })).toContain(expected);
});

// The errors are those of PostgreSQL 15.
it.each([
  ['work_mem = 4 MB', 'syntax error in file "/conf/a.conf" line 1, near token "MB"'],
  ['\nwork_mem # none', 'line 2, near end of line'],
  ["a.b = 'x", `near token "'"`],
  ['listen_addresses = *', 'near token "*"'],
  ['listen_addresses = 0.0.0.0', 'near token ".0"'],
  ['a.b = c.d', 'near token "c.d"'],
  ["include 'x'", 'could not open configuration file "/conf/x": No such file or directory'],
  ["include 'a.conf'", 'configuration file recursion in "/conf/a.conf"'],
  ["include_if_exists 'x'\r\ntimezone Asia/Seoul # here\na.b = 'it''s # \\''\nrandom_page_cost=1.1", reachesEngine],
])('a file with %j: %s', async (text, expected) => {
  const mounts = [filesMount('/conf', { 'a.conf': text })];
  expect(await logOf({ args: ['-c', 'config_file=/conf/a.conf'], mounts })).toContain(expected);
});

it.each([
  [{ LANG: 'ko_KR.utf8' }, 'invalid locale settings; check LANG and LC_* environment variables'],
  [{ POSTGRES_INITDB_ARGS: '--locale=de_DE' }, 'invalid locale name "de_DE"'],
  [{ POSTGRES_INITDB_ARGS: '-E LATIN1' }, 'does not have the option --encoding=LATIN1'],
  [{ POSTGRES_INITDB_ARGS: "--encoding='UTF-8' --lc-collate C --data-checksums -A md5" }, reachesEngine],
])('initdb with %j: %s', async (environment, expected) => {
  expect(await logOf({ environment })).toContain(expected);
});

it('takes a locale that localedef has generated', async () => {
  const command = ['sh', '-c', 'localedef -i ko_KR -c -f UTF-8 ko_KR.UTF-8; exec docker-entrypoint.sh postgres'];
  expect(await logOf({ command, environment: { LANG: 'ko_KR.utf8' } })).toContain(reachesEngine);
});

it('names a data folder that its user may not enter', async () => {
  const command = ['sh', '-c', 'mkdir -m 700 /pg; exec gosu nobody docker-entrypoint.sh postgres'];
  expect(await logOf({ command, environment: { PGDATA: '/pg' } })).toMatch(/directory "\/pg": Permission denied/);
});

it.each([
  ['ko_KR.utf8', 'bytes'],
  ['de_DE.utf8', 'glibc'],
])('sorts a new database in the generated locale %s by %s', (locale, order) => {
  const find = (path: string) => (path === skippedRecordOf('localedef') ? {} : undefined);
  const process = { variable: (name: string) => (name === 'LANG' ? locale : undefined), system: { files: { find } } };
  expect(readInitdbOptions(process as never).order).toBe(order);
});
