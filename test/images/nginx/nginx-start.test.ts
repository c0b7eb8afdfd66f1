import { expect, it } from 'vitest';
import type { ContainerConfig } from '../../../src/nodes/containers/cri.ts';
import type { Mount } from '../../../src/linux/kernel/files/mount-spec.ts';
import { Volume } from '../../../src/linux/kernel/files/volume.ts';
import { createSimulatedLab, filesMount } from '../../nodes/containers/lab.ts';
import { passUntil } from '../../support/pass-until.ts';

const status = (target = 'localhost') => `curl -s -m 2 -o /dev/null -w '%{http_code} ' ${target}`;

/** The output of a script in the container, or the container's exit code, and then the problems in its log. */
async function outcome(config: Partial<ContainerConfig>, script = status()): Promise<readonly string[]> {
  const lab = createSimulatedLab();
  const finished = <T>(work: Promise<T>) => passUntil(lab.clock, work, 30_000);
  const { id } = await finished(lab.run({ image: 'nginx:1.27', ...config }));
  let result: string | undefined;
  void lab.exit(id).then((code) => (result = `exit ${code}`));
  await lab.clock.advance(1_000);
  result ??= (await finished(lab.exec(id, ['sh', '-c', `exec 2>&1; ${script}`]))).stdout.trim();
  const problems =
    (await finished(lab.log(id))).match(/(?<=\[(?:emerg|crit|error|warn)\] |ERROR: )(?!the "user").*/g) ?? [];
  return [result, ...problems.map((line) => line.replace(/^\d+#\d+: (?:\*\d+ )?|, client: .*/g, ''))];
}

function emptyDir(containerPath: string): Mount {
  const volume = new Volume();
  volume.root.mode = 0o777;
  return { containerPath, readOnly: false, volume };
}

const user = { runAs: { uid: 1000, groups: [] } };
const readOnly = { readOnlyRootFilesystem: true };
const only = (...add: string[]) => ({ privileges: { isPrivileged: false, noNewPrivileges: true, add, drop: ['ALL'] } });
const emptyDirs = (...paths: string[]) => ({ mounts: paths.map(emptyDir) });
const site = (text: string) => ({ mounts: [filesMount('/etc/nginx/conf.d', { 'a.conf': `server { ${text} }` })] });
const after = (script: string) => ({
  command: ['sh', '-c', `${script}; exec /docker-entrypoint.sh nginx -g 'daemon off;'`],
});
const templates = {
  mounts: [filesMount('/etc/nginx/templates', { 'default.conf.template': 'server { listen 8080; return 204; }' })],
};
const cache = '/var/cache/nginx';
const denied = 'failed (13: Permission denied)';
const notPermitted = 'failed (1: Operation not permitted)';

it.each<[string, Partial<ContainerConfig>, ...string[]]>([
  ['as another user', user, 'exit 1', `mkdir() "${cache}/client_temp" ${denied}`],
  ['on a read-only root', readOnly, 'exit 1', `mkdir() "${cache}/client_temp" failed (30: Read-only file system)`],
  ['without a place for its pid', { ...user, ...emptyDirs(cache) }, 'exit 1', `open() "/run/nginx.pid" ${denied}`],
  ['with /var/run mounted', { ...user, ...readOnly, ...only(), ...emptyDirs(cache, '/var/run') }, '200'],
  ['with /run mounted', { ...readOnly, ...emptyDirs(cache, '/run') }, '200'],
  ['without capabilities', only(), 'exit 1', `chown("${cache}/client_temp", 101) ${notPermitted}`],
  ['without SETGID', only('CHOWN'), '000', `setgid(101) ${notPermitted}`],
  ['without SETUID', only('CHOWN', 'SETGID'), '000', `setuid(101) ${notPermitted}`],
  ['with the three capabilities', only('CHOWN', 'SETGID', 'SETUID'), '200'],
  ['without daemon off', { command: ['nginx'] }, 'exit 0'],
  [
    'without the semicolon of -g',
    { command: ['nginx', '-g', 'daemon off'] },
    'exit 1',
    'unexpected end of parameter, expecting ";" in command line',
  ],
  [
    'with a page of root',
    after('chmod 600 /usr/share/nginx/html/*'),
    '403',
    `open() "/usr/share/nginx/html/index.html" ${denied}`,
  ],
  [
    'with a folder of root',
    after('chmod 700 /usr/share/nginx'),
    '403',
    `open() "/usr/share/nginx/html/index.html" ${denied}`,
  ],
  ['without a root', site(''), '404', 'open() "/etc/nginx/html/" failed (2: No such file or directory)'],
  [
    'with a script to source',
    after('cd /docker-entrypoint.d; touch a.envsh; chmod +x a.envsh'),
    'exit 1',
    "the lab's nginx can't source /docker-entrypoint.d/a.envsh. Set its variables in the container's environment.",
  ],
  ['after a script that fails', after('cd /docker-entrypoint.d; echo "exit 7" > a.sh; chmod +x a.sh'), 'exit 7'],
  [
    'with an ignored directive',
    site('http2 on; return 204;'),
    '204',
    `the lab's nginx ignores "http2" in /etc/nginx/conf.d/a.conf:1. On a real cluster this would take effect.`,
  ],
  [
    'with a guard that the lab lacks',
    site('valid_referers none;'),
    'exit 1',
    `the lab's nginx does not support "valid_referers" in /etc/nginx/conf.d/a.conf:1`,
  ],
  [
    'with a directive of a later release',
    site('early_hints on;'),
    'exit 1',
    'unknown directive "early_hints" in /etc/nginx/conf.d/a.conf:1',
  ],
  ['with directives that only tune', site('gzip_window 32k; uwsgi_modifier1 30; ssi off; return 204;'), '204'],
  ['with a variable that nginx lacks', site('return 200 $ssl_nonsense;'), 'exit 1', 'unknown "ssl_nonsense" variable'],
  ['in place of another server', { image: 'ealen/echo-server', ...user, ...readOnly }, '200'],
])('nginx %s', async (_, config, ...expected) => {
  expect(await outcome(config)).toEqual(expected);
});

it.each<[string, Partial<ContainerConfig>, ...string[]]>([
  ['without capabilities', only(), '200 101'],
  ['with templates as any user', { ...user, ...templates }, '204 1000'],
  ['on a read-only root', readOnly, 'exit 1', 'mkdir() "/tmp/proxy_temp" failed (30: Read-only file system)'],
  [
    'with only /tmp to write to',
    { ...readOnly, mounts: [...templates.mounts, emptyDir('/tmp')] },
    '200 101',
    '/etc/nginx/templates exists, but /etc/nginx/conf.d is not writable',
  ],
])('the unprivileged nginx %s', async (_, config, ...expected) => {
  const image = 'nginxinc/nginx-unprivileged:1.27-alpine';
  expect(await outcome({ image, ...config }, `${status('localhost:8080')}; id -u`)).toEqual(expected);
});

it('has a pid file and temporary folders when somebody looks', async () => {
  expect(await outcome({}, `cat /run/nginx.pid; ls ${cache} | wc -l`)).toEqual(['1\n5']);
});

it('goes on in the background after exec has returned', async () => {
  expect(
    await outcome({ command: ['sleep', '99'] }, `nginx 2> /dev/null; nginx -s reopen 2> /dev/null; echo $?`),
  ).toEqual(['0']);
});

it('follows -p, -e and -g, knows no CSS without mime.types, and keeps to the loopback address', async () => {
  const script = `mkdir -p /p/html; cd /p; : > html/a.css
    echo 'events {} http { access_log off; server { listen 127.0.0.1:81; } }' > conf
    run() { nginx -p /p -c conf -e errors -g 'pid pid;' "$@"; }
    run; echo *; curl -sI localhost:81/a.css | grep -o 'text/[a-z]*'; ${status('$(hostname -i):81')}
    run -s stop 2> /dev/null; echo *`;
  expect(await outcome({}, script)).toEqual(['conf errors html pid\ntext/plain\n000 conf errors html']);
});
