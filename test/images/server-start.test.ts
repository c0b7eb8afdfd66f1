import { describe, expect, it, onTestFinished } from 'vitest';
import type { ContainerConfig } from '../../src/nodes/containers/index.ts';
import type { Mount } from '../../src/linux/kernel/files/mount-spec.ts';
import { createLab, filesMount } from '../nodes/containers/lab.ts';
import { buildPreload } from './nodejs/node-lab.ts';

type Config = Partial<ContainerConfig>;

const emptyDirs = (...paths: string[]): { mounts: Mount[] } => ({
  mounts: paths.map((path) => ({ containerPath: path, sharedFolder: path, readOnly: false })),
});
const user = (uid: number): Config => ({ runAs: { uid, groups: [] } });
const only = (...add: string[]): Config => ({
  privileges: { isPrivileged: false, add, drop: ['ALL'], noNewPrivileges: true },
});
const readOnly: Config = { readOnlyRootFilesystem: true };
const httpdConf = (text: string): Config => ({
  mounts: [filesMount('/usr/local/apache2/conf', { 'httpd.conf': text })],
});
const mpm = 'LoadModule mpm_event_module modules/mod_mpm_event.so\n';
const modules = `${mpm}LoadModule unixd_module modules/mod_unixd.so\n`;
const data = '/var/lib/postgresql/data';
const prepared = (script: string): Config => ({
  command: ['sh', '-c', `mkdir -p ${data}; cd ${data}; ${script}; exec docker-entrypoint.sh postgres`],
});
const unversioned = 'echo 18 > PG_VERSION; touch postgresql.conf';
/** This lab has no engine, so a PostgreSQL that passes all checks ends here. */
const reachesEngine = "can't start child processes";

/** Runs a server until it listens or ends. `outcome` is its log, and then its addresses or its exit code. */
async function start(image: string, config: Config, lab = createLab()) {
  const environment = { POSTGRES_PASSWORD: 'x', MYSQL_ROOT_PASSWORD: 'x', ...config.environment };
  const { id, sandbox } = await lab.run({ image, ...config, environment });
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  const container = lab.containerOf(id);
  const addresses = () =>
    container.system.network
      .sockets()
      .filter(({ protocol }) => protocol === 'TCP')
      .map(({ local }) => local);
  while (container.isRunning && addresses().length === 0) await lab.world.clock.sleep(5);
  const end = container.isRunning ? `listens on ${addresses()}` : `exit ${container.state.exitCode}`;
  const sh = async (script: string) => (await lab.exec(id, ['sh', '-c', `exec 2>&1; ${script}`])).stdout;
  return { lab, sandbox, sh, outcome: (await lab.log(id)) + end };
}

describe('a server starts or fails as its original', () => {
  it.each<[string, string, Config]>([
    ['httpd', '(13)Permission denied: AH00099', user(1000)],
    ['httpd', '(30)Read-only file system: AH00099', readOnly],
    ['httpd', 'listens on 0.0.0.0:80', { ...user(1000), ...readOnly, ...emptyDirs('/usr/local/apache2/logs') }],
    [
      'httpd',
      'listens on 127.0.0.1:81',
      { ...user(1000), ...httpdConf(`${modules}Listen 127.0.0.1:81\nPidFile /tmp/p`) },
    ],
    ['httpd', 'No MPM loaded.\nexit 1', httpdConf('Listen 80')],
    ['httpd', '<Directory> was not closed.\nexit 1', httpdConf('<Directory />')],
    ['httpd', 'AH00136: Server MUST relinquish', httpdConf(`${mpm}Listen 80`)],
    ['httpd', 'Could not open configuration file', emptyDirs('/usr/local/apache2/conf')],
    ['redis:7', 'failed switching to "redis": operation not permitted\nexit 1', only()],
    ['redis:7', "ownership of '.': Operation not permitted\nexit 1", { ...only(), ...emptyDirs('/data') }],
    ['redis:7', 'listens on', { ...only('CHOWN', 'SETUID', 'SETGID'), ...emptyDirs('/data') }],
    [
      'nginx',
      '(99: Cannot assign requested address)',
      { mounts: [filesMount('/etc/nginx/conf.d', { 'a.conf': 'server { listen 10.244.9.9:80; }' })] },
    ],
    ['redis:8', 'listens on', only()],
    ['redis:7', 'listens on', { ...only(), ...user(999), ...readOnly, args: ['--appendonly', 'yes'] }],
    ['redis', 'appendonlydir: Permission denied\nexit 1', { ...user(1000), args: ['--appendonly', 'yes'] }],
    ['redis', `'maxmemroy "1"'\nBad directive or wrong number of arguments\nexit 1`, { args: ['--maxmemroy', '1'] }],
    ['redis', "'requirepass'\nwrong number of arguments\nexit 1", { args: ['--requirepass'] }],
    ['redis', 'No such file or directory\nexit 1', { args: ['--dir', '/none'] }],
    ['redis', 'bind: Cannot assign requested address', { args: ['--bind', '10.244.9.9'] }],
    ['redis', 'exit 0', { args: ['--daemonize', 'yes'] }],
    ['postgres:17', '.s.PGSQL.5432.lock": Read-only file system\nexit 1', readOnly],
    ['postgres:17', reachesEngine, { ...readOnly, ...emptyDirs('/var/run/postgresql') }],
    ['postgres:17', reachesEngine, { ...readOnly, ...only(), ...user(999), ...emptyDirs('/run') }],
    ['postgres:17', 'failed switching to "postgres"', only()],
    ['postgres:17', 'could not change permissions of directory', { ...user(999), ...emptyDirs(data) }],
    ['postgres:17', reachesEngine, { ...user(1000), ...emptyDirs(data), environment: { PGDATA: `${data}/pg` } }],
    ['postgres:17', '"root" execution', { command: ['postgres'] }],
    ['postgres:17', 'exists but is not empty\nexit 1', prepared('touch x')],
    [
      'postgres:17',
      'initialized by PostgreSQL version 16,',
      prepared('PG_MAJOR=16 docker-entrypoint.sh postgres; echo 18 > PG_VERSION'),
    ],
    ['postgres:17', 'On a real cluster this would lose the data', emptyDirs('/var/lib/postgresql')],
    ['postgres:18', `${data} (unused mount/volume)`, emptyDirs(data)],
    ['postgres:18', reachesEngine, emptyDirs('/var/lib/postgresql')],
    ['postgres:16', `wrote the data.\npostgres: this lab ${reachesEngine}`, prepared(unversioned)],
    [
      'postgres:18',
      `at /var/lib/postgresql.\npostgres: this lab ${reachesEngine}`,
      { ...emptyDirs(data), ...prepared(unversioned) },
    ],
    ['prom/prometheus', 'active query log\nexit 2', user(1000)],
    ['prom/prometheus', 'listens on', readOnly],
    ['mysql', 'Read-only file system)\nexit 1', readOnly],
    ['mysql', 'listens on', { ...readOnly, ...emptyDirs('/tmp', '/var/run/mysqld') }],
    ['mysql', 'cannot be used for the root user\nexit 1', { environment: { MYSQL_USER: 'root' } }],
    ['mariadb', 'failed switching to "mysql"', only()],
    ['mongo', 'read-only directory: /data/db\nexit 100', user(1000)],
    ['mongo', 'both must be specified', { environment: { MONGO_INITDB_ROOT_USERNAME: 'a' } }],
    ['mongo', 'listens on 127.0.0.1:27017', { command: ['mongod'] }],
    ['wordpress', 'AH00099', readOnly],
    ['wordpress', 'listens on', user(1000)],
  ])('%s: %j (%#)', async (image, expected, config) => {
    expect((await start(image, config)).outcome).toContain(expected);
  });
});

it('Redis refuses writes after a failed snapshot, and other hosts in protected mode', async () => {
  const { sh } = await start('redis', { ...user(1000), args: ['--protected-mode', 'yes'] });
  expect(
    await sh(
      '(redis-cli set a 1; redis-cli bgsave; redis-cli set a 2; redis-cli -h $HOSTNAME get a) | grep -oE "^[A-Z]{2,}"',
    ),
  ).toBe('OK\nMISCONF\nDENIED\n');
  // The server has answered and closed while this client still writes.
  expect(await sh('redis-cli -h $HOSTNAME del $(seq 9000)')).toMatch(/^DENIED/);
});

it("Node.js on the pod's address is reached neither through localhost nor by port-forward", async () => {
  const processFiles = await buildPreload();
  const script = `const { createServer } = require('http');
    createServer().listen(1, '10.244.9.9').on('error', ({ code }) =>
      require('fs').writeFile('/x', '', (error) =>
        createServer((_, response) => response.end(code + ' ' + error.code)).listen(3000, process.env.HOSTNAME)))`;
  const { lab, sandbox, sh } = await start(
    'node:alpine',
    { ...user(1000), command: ['node', '-e', script] },
    createLab({ processFiles }),
  );
  expect(await sh('nc -z localhost 3000; echo $?; wget -qO- $HOSTNAME:3000')).toBe('1\nEADDRNOTAVAIL EACCES');
  await expect(lab.runtime.portForward(sandbox.id, 3000)).rejects.toThrow('connection refused');
});
