import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { text as readText } from 'node:stream/consumers';
import { beforeAll, expect, it, vi } from 'vitest';
import { runOnNode } from '../../../src/editor/extension/cluster/connection/run-command.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { type RecentCommand, recentCommandsPath, suppliedMark } from '../../../src/formats/messages/index.ts';
import { createNodeMachine, type Machine } from '../../../src/tools/shared/index.ts';
import { examSign, runWhy } from '../../../src/tools/why/index.ts';
import { buildProgram } from '../../support/program.ts';
import { runHere } from '../../support/run-here.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** What the lab answers when it is asked for its last commands. */
const commands: RecentCommand[] = [];

vi.setConfig({ testTimeout: 60_000, hookTimeout: 90_000 });
const home = temporaryFolder();
const project = path.join(home, 'project');
const lab = await spawnLab(await buildProgram(), home);
const env = { HOME: home, KUBECONFIG: lab.kubeconfig, DRYDOCK_KUBECONFIG: lab.kubeconfig, LANG: 'C' };
const run = async (...args: string[]) => (await runHere(args, { cwd: project, env })).output;
const real = createNodeMachine();

/** How much older the lab's last failed build seems. */
let buildAgeMs = 0;

const connect: Machine['connect'] = (server) => {
  const client = real.connect(server);
  const body = Readable.from([Buffer.from(JSON.stringify(commands))]);
  return {
    async send(request) {
      if (request.path === recentCommandsPath) return { status: 200, statusText: '200 OK', headers: {}, body };
      const answer = await client.send(request);
      if (!request.path.includes('/dockerengines/local')) return answer;
      const json = (await readText(Readable.from(answer.body))).replace(/(?<="endedAtMs":)\d+/, (ms) =>
        String(Number(ms) - buildAgeMs),
      );
      return { ...answer, body: Readable.from([Buffer.from(json)]) };
    },
    openSocket: () => Promise.reject(new Error('no socket')),
    dispose: () => client.dispose(),
  };
};

async function why(line: string, more: Machine['environment'] = {}): Promise<string> {
  let text = '';
  const output = { ...real.output, write: async (data: string | Uint8Array) => void (text += data) };
  const machine = { ...real, environment: { ...env, ...more }, homeFolder: home, workingFolder: project };
  const exitCode = await runWhy({ ...machine, output, errors: output, connect }, line.split(' '));
  return `${text}[exit ${exitCode}]`;
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const planted = {
  secret: 'kumquat-4711',
  annotation: 'lychee-4712',
  variable: 'mango-4713',
  url: 'papaya-4714',
  command: 'quince-4715',
  docker: 'rambutan-4716',
  file: 'salak-4717',
  argument: 'tamarind-4718',
};

beforeAll(async () => {
  const script = `echo $A; echo $DB_PASSWORD; echo ${base64(planted.secret)}; printf 'a\\r\\n\`\`\`\\n# out\\n'; sleep 999`;
  const variables = [
    { name: 'A', valueFrom: { secretKeyRef: { name: 'login', key: 'word' } } },
    { name: 'DB_PASSWORD', value: planted.variable },
    { name: 'DB', value: `postgres://me:${planted.url}@store/shop` },
  ];
  const container = { name: 'main', image: 'busybox', env: variables };
  const items = [
    { kind: 'Secret', metadata: { name: 'login' }, data: { word: base64(`${planted.secret}\n`) } },
    { kind: 'Service', metadata: { name: 'store' }, spec: { selector: { app: 'shop' }, ports: [{ port: 80 }] } },
    {
      kind: 'Pod',
      metadata: { name: 'shop', labels: { app: 'shop' }, annotations: { 'api-token': planted.annotation } },
      spec: { containers: [{ ...container, command: ['sh', '-c', script, '--password', planted.argument] }] },
    },
  ].map((item) => ({ apiVersion: 'v1', ...item }));
  mkdirSync(project);
  writeFileSync(path.join(home, 'app.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  writeFileSync(path.join(project, '.env'), `COLOUR=${planted.file}\n`);
  writeFileSync(path.join(project, 'start.sh'), 'true\r\n');
  writeFileSync(path.join(project, 'Dockerfile'), 'FROM busybox \n');
  symlinkSync(path.join(home, 'app.json'), path.join(project, 'compose.yaml'));

  await run('kubectl', 'apply', '-f', path.join(home, 'app.json'));
  await run('kubectl', 'create', 'deployment', 'blog', '--image=nginx');
  const flags = ['--name', 'job', '-e', `API_TOKEN=${planted.docker}`, '-v', `${project}:/site`];
  await run('docker', 'run', ...flags, 'busybox', 'sh', '-c', 'echo got $API_TOKEN; exit 3');
  await vi.waitFor(async () => expect(await run('kubectl', 'logs', 'shop')).toMatch('# out'), { timeout: 60_000 });
});

it('shows no planted secret and no home path, but says what is odd about a value', async () => {
  const [, key = ''] = /client-key-data"?: "?([\w+/=]+)/.exec(readFileSync(lab.kubeconfig, 'utf8')) ?? [];
  const output = `${base64(`${planted.secret}\n`)} ${key} ${home}/x`;
  commands.splice(0, Infinity, { command: `helm --password ${planted.command}`, exitCode: 1, output, endedAtMs: 0 });
  const reports = [
    await why('--report pod/shop'),
    await why('--report dockercontainer/job'),
    await why('--report -n nope'),
  ].join('');

  const secrets = Object.values(planted).flatMap((value) => [value, base64(value).slice(0, 12)]);
  expect([...secrets, key.slice(60, 100), home].filter((secret) => reports.includes(secret))).toEqual([]);
  expect(reports).toMatch(/word: .\*\*\* \(value \d, 13 bytes, ends with a newline\)/);
  expect(reports).toMatch('$ helm --password');
  expect(reports).toMatch('got ***');
});

it('shows the subject and its relatives in full, and nothing of an unrelated app', async () => {
  const report = await why('--report pod/shop');
  expect(report.match(/^`\S+ -n default`$/gm)).toEqual([
    '`pod/shop -n default`',
    '`secret/login -n default`',
    '`service/store -n default`',
  ]);
  expect(report).not.toMatch(/blog|dockercontainer/);
  expect(report).toMatch('- Give this report to someone');
  expect(report).not.toMatch(/managedFields|terminationMessagePath|last-applied|Dockerfile/);
  expect(report).toMatch('a\\r\n```\n# out\n````\n');
  expect(report).toMatch(/\[exit 0\]$/);
});

it('shows a container with its mounts and the working folder, and follows no link', async () => {
  const report = await why('--report dockercontainer/job');
  expect(report).toMatch('site/start.sh 6B CRLF');
  expect(report).toMatch('.env (COLOUR)');
  expect(report).toMatch(String.raw`FROM busybox\u{20}`);
  expect(report).not.toMatch(/"List"|shop|blog|node-1/);
});

/** Applies a file of the home folder to a namespace that exists for this. */
async function apply(namespace: string, name: string, text: string | Buffer, more = {}): Promise<void> {
  await run('kubectl', 'create', 'namespace', namespace);
  mkdirSync(path.dirname(path.join(home, name)), { recursive: true });
  writeFileSync(path.join(home, name), text);
  await runHere(['kubectl', 'apply', '-n', namespace, '-f', name], { cwd: home, env: { ...env, ...more } });
}
const manifest = (kind: string, name: string, rest: string): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}\n`;
const lostSecret = manifest('Secret', 'lost', 'stringData:\n  word: durian-4719');
const board = manifest('Service', 'board', 'spec: {selector: {app: board}, ports: [{port: 80}]}');

it('shows the text that was applied, without the values of a Secret that was never stored', async () => {
  commands.length = 0;
  const text = lostSecret + board;
  await apply('files', 'board.yaml', Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'));
  writeFileSync(path.join(home, 'board.yaml'), 'edited: later');
  await runHere(['kubectl', 'apply', '-n', 'files', '-f', 'board.yaml', '--dry-run=server'], { cwd: home, env });
  for (const line of ['--report -n files', '--report -n files secret/lost']) {
    const report = await why(line);
    expect(report).toContain(text.replace('durian-4719', '*** (value 1, 11 bytes)'));
    expect(report).toMatch(/read from it\n```\nservice\/board -n files\n```.*unknown field "stringData"/s);
    expect(report).not.toMatch(/durian|edited|app\.json/);
  }
  expect(await why('--report pod/shop')).not.toMatch('board');
});

it('shows a file that does not parse, until it is applied again', async () => {
  await apply('broken', 'tab.yaml', lostSecret.replace('  word', '\tword'));
  expect(await why('--report -n broken')).toMatch(/\tword: \*\*\* \(value 1, 11 bytes\).*error parsing tab.yaml/s);
  await apply('broken', 'tab.yaml', lostSecret);
  expect(await why('--report -n broken')).not.toMatch(/error parsing|durian/);
});

it('never shows a solution of a lesson', async () => {
  const solution = (name: string) => `${manifest('ConfigMap', name, '')}# the answer\n`;
  await apply('lesson', 'played.yaml', solution('played'), { DRYDOCK_SCRIPTED: '1' });
  await apply('lesson', 'copy.yaml', solution('played'));
  await apply('lesson', 'supplied.yaml', suppliedMark + solution('supplied'));
  writeFileSync(path.join(home, 'lesson.yaml'), '');
  await apply('lesson', 'solutions/one.yaml', solution('one'));
  const report = await why('--report -n lesson');
  expect(report).not.toMatch('the answer');
  expect(report.match(/^`.*`(?=: .*a lesson’s solution)/gm)).toEqual(['`supplied.yaml`', '`copy.yaml`']);
});

it('shows what a mistyped reference may have meant, but no object of another kind', async () => {
  const container = '{name: a, image: busybox, envFrom: [{configMapRef: {name: setings}}]}';
  await apply('typo', 'pod.yaml', manifest('Pod', 'app', `spec: {containers: [${container}]}`));
  await run('kubectl', 'create', 'configmap', 'options', '-n', 'typo');
  await run('kubectl', 'create', 'secret', 'generic', 'leftover', '-n', 'typo');
  const report = await why('--report -n typo pod/app');
  await run('kubectl', 'delete', 'pod', 'app', '-n', 'typo', '--wait=false');
  expect(report).toMatch('configmap/options');
  expect(report).not.toMatch(/leftover|shop/);
});

it('shows a workload that a selector may have meant in full only if they are alike', async () => {
  await apply('lonely', 'service.yaml', board);
  await run('kubectl', 'create', 'deployment', 'other', '--image=nginx', '--replicas=0', '-n', 'lonely');
  expect(await why('--report -n lonely svc/board')).toMatch(/^deployment\/other -n lonely .*podLabels/m);
  await run('kubectl', 'create', 'deployment', 'board-app', '--image=nginx', '--replicas=0', '-n', 'lonely');
  const report = await why('--report -n lonely svc/board');
  expect(report).toMatch(/^`deployment\/board-app -n lonely`$/m);
  expect(report).not.toMatch(/deployment\/other -n lonely( |`)/);
});

it('hides the password of a Compose file in UTF-16, and its tail in a report that is not about Docker', async () => {
  const file = path.join(project, 'compose.prod.yaml');
  writeFileSync(file, Buffer.from('\ufeffenvironment:\r\n  - DB_PASSWORD=feijoa$GUAVA77\r\n', 'utf16le'));
  const output = 'The "GUAVA77" variable is not set.';
  commands.splice(0, Infinity, { command: 'docker compose up', exitCode: 0, output, endedAtMs: 0 });
  const reports = [await why('--report dockercontainer/job'), await why('--report pod/shop')];
  commands.length = 0;
  rmSync(file);
  expect(reports[0]).toMatch(/DB_PASSWORD=\*{3} \(value \d, 14 bytes, has a \$\)/);
  for (const report of reports) expect(report).toMatch(/The "\*{3} \(a part of value \d\)" variable/);
});

it('hides the value of an earlier revision in the output of a command', async () => {
  await run('kubectl', 'create', 'namespace', 'rolled');
  const inRolled = (...args: string[]) => run('kubectl', '-n', 'rolled', ...args);
  await inRolled('create', 'deployment', 'till', '--image=nginx', '--replicas=0');
  for (const value of ['soursop-4720', 'jujube-4721']) {
    await inRolled('set', 'env', 'deploy/till', `LICENCE=${value}`);
    await vi.waitFor(async () => expect(await inRolled('get', 'rs', '-o', 'yaml')).toMatch(value), { timeout: 30_000 });
  }
  const output = await inRolled('rollout', 'history', 'deploy/till', '--revision=2');
  commands.splice(0, Infinity, { command: 'kubectl rollout history deploy/till', exitCode: 0, output, endedAtMs: 0 });
  const report = await why('--report -n rolled');
  commands.length = 0;
  expect(report).toMatch(/LICENCE:\s+\*\*\* \(value \d+, 12 bytes\)/);
  expect(report).not.toMatch(/soursop|jujube/);
});

/** Runs a command that fails, and tells the lab of it as a terminal does. Resolves with the command's part of a report. */
async function reportFailure(command: string, texts: Readonly<Record<string, string>>): Promise<string> {
  const cwd = temporaryFolder();
  const readFiles = Object.entries(texts).map(([name, text]) => {
    mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    writeFileSync(path.join(cwd, name), text);
    return path.join(cwd, name);
  });
  const { exitCode, output } = await runHere(command.split(' '), { cwd, env, startMs: 0 });
  await run('helm', 'uninstall', 'c');
  commands.splice(0, Infinity, { command, exitCode, output, endedAtMs: 0, readFiles: [...readFiles, `${cwd}/gone`] });
  const report = await why('--report');
  expect(output).toMatch(/zebra/);
  expect(report).not.toMatch(/zebra|finch/);
  return report;
}

const unquotingChart = {
  'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
  'c/templates/s.yaml':
    'apiVersion: v1\nkind: Secret\nmetadata: {name: c}\nstringData:\n  a: {{ .Values.password | default .Values.door }}\n',
};

it.each([
  ['password: "*zebra5X"', /unknown anchor '\*\*\* \(a part of value \d+\)' referenced/],
  ['password: "[zebra]"', /valueUnstructured.*a part of value/],
  ['password: "{my zebra: finch}"', /valueUnstructured/],
  ['door: "*zebra"', /unknown anchor/],
])('hides what helm quotes of a values file: %s', async (values, kept) => {
  expect(await reportFailure('helm install c c -f mine.yaml', { ...unquotingChart, 'mine.yaml': values })).toMatch(
    kept,
  );
});

it('hides what a tool quotes of --set and of a kustomization, but not the code of a template', async () => {
  await reportFailure('helm install c c --set password=*zebra', unquotingChart);
  const kustomization = 'secretGenerator:\n  - name: db\n    literals:\n      - zebra22\n';
  expect(await reportFailure('kubectl apply -k .', { 'kustomization.yaml': kustomization })).toMatch(
    'invalid literal source ***',
  );
  const template = 'kind: Secret\nstringData:\n  a: {{ include "c.v2-name" . }}\n  b: {{ .a | default "zebra22" }}\n';
  const failing = { ...unquotingChart, 'c/templates/s.yaml': `{{ fail "zebra22 c.v2-name" }}\n${template}` };
  expect(await reportFailure('helm install c c', failing)).toMatch(') c.v2-name');
});

it('reveals the values whose numbers are given, wherever they stand, and no other', async () => {
  const [, number] = /API_TOKEN: '\*\*\* \(value (\d+)/.exec(await why('--report dockercontainer/job')) ?? [];
  const report = await why(`--report dockercontainer/job --reveal ${number}`);
  expect(report).toMatch(`API_TOKEN: '${planted.docker}'`);
  expect(report).toMatch(`got ${planted.docker}`);
  expect(report).toMatch(
    new RegExp(`Revealed value ${number} \\(dockercontainer/job: .*\\): ${planted.docker}\n\\[exit 0`),
  );
  expect(Object.values(planted).filter((value) => report.includes(value))).toEqual([planted.docker]);

  expect(await why('--report pod/shop --reveal 999')).toBe(
    'error: the report has no value "999". --reveal takes the number of a mask, such as 3\n[exit 2]',
  );
  expect(await why('--reveal 1')).toBe('error: --reveal needs --report\n[exit 2]');
});

it('shows the last failed build', async () => {
  mkdirSync(path.join(project, 'api'));
  writeFileSync(path.join(project, 'api', 'Dockerfile'), 'FROM busybox\nCOPY absent.txt /\n');
  await run('docker', 'build', '-t', 'api', 'api');
  expect(await why('--report')).toMatch(/## The last failed build.*instruction: COPY absent.txt/s);
  buildAgeMs = 31 * 60_000;
  const later = await why('--report');
  buildAgeMs = 0;
  expect(later).not.toMatch('## The last failed build');
});

it('stays within its size, keeps the task, and names what it has left out', async () => {
  const output = Array.from({ length: 2000 }, (_, index) => `줄 ${index}`).join('\n');
  const long = Array.from({ length: 15 }, () => ({
    command: 'kubectl get pod/shop cm/a cm/b cm/c',
    exitCode: 1,
    output,
    endedAtMs: 0,
  }));
  commands.splice(0, Infinity, ...long);
  const entries = Array.from({ length: 300 }, (_, index) => `--from-literal=port-${index}=${index}`);
  for (const name of ['a', 'b', 'c']) await run('kubectl', 'create', 'configmap', name, ...entries);
  const task = JSON.stringify({ lesson: 'Pods', step: 'Run it', text: output, unmet: ['shop is not ready'] });
  const report = await why('--report --language ko', { DRYDOCK_LESSON_TASK: task });
  commands.length = 0;
  await run('kubectl', 'delete', 'configmap', 'a', 'b', 'c');
  expect(Buffer.byteLength(report)).toBeLessThan(16_020);
  expect(report).toMatch('shop is not ready');
  expect(report).toMatch('공간이 부족해');
});

it('leaves out the findings in a puzzle, and refuses everything in an exam', async () => {
  expect(await why('--report')).toMatch('## What drydock why has found');
  const puzzle = await why('--report', { DRYDOCK_HIDDEN_NAMESPACES: 'default' });
  expect(puzzle).not.toMatch('## What drydock why has found');
  expect(puzzle).toMatch('The findings, because');
  for (const line of ['--report', 'pod/shop'])
    expect(await why(line, { DRYDOCK_HIDDEN_NAMESPACES: `*,${examSign}` })).toBe(
      'error: drydock why is off during an exam.\n[exit 2]',
    );
});

it('leaves out what only the lab has recorded in a puzzle', async () => {
  const script = ['sh', '-c', 'cat /absent.conf; wget -T 1 localhost:7000; sleep 999'];
  await run('kubectl', 'run', 'seeker', '--image=busybox', '--', ...script);
  await run('docker', 'run', '-d', '--name', 'seeker', 'busybox', ...script);
  const records = /failedCall|missingFiles/;
  for (const line of ['--report pod/seeker', '--report dockercontainer/seeker']) {
    await vi.waitFor(async () => expect(await why(line)).toMatch(records), { timeout: 30_000, interval: 500 });
    const puzzle = await why(line, { DRYDOCK_HIDDEN_NAMESPACES: 'default' });
    expect(puzzle).toMatch("can't open '/absent.conf'");
    expect(puzzle).not.toMatch(records);
  }
});

it('shows no former value of a Secret, also after the Secret and its pod are gone', async () => {
  const former = 'Wrong-Passw0rd-55';
  const command = ['sh', '-c', 'echo cannot log in with $v; exit 1'];
  const container = { name: 'main', image: 'busybox', command, envFrom: [{ secretRef: { name: 'rotated' } }] };
  const overrides = JSON.stringify({ spec: { containers: [container] } });
  await run('kubectl', 'create', 'secret', 'generic', 'rotated', `--from-literal=v=${former}`);
  await run('kubectl', 'run', 'client', '--image=busybox', '--restart=Never', `--overrides=${overrides}`);
  await vi.waitFor(async () => expect(await run('kubectl', 'get', 'pod/client')).toMatch('Error'), { timeout: 30_000 });
  const output = await run('kubectl', 'logs', 'client');
  commands.splice(0, Infinity, { command: 'kubectl logs client', exitCode: 0, output, endedAtMs: 0 });

  await run('kubectl', 'patch', 'secret', 'rotated', '-p', '{"stringData":{"v":"corrected"}}');
  const answers = [await why('pod/client'), await why('--report pod/client')];
  await run('kubectl', 'delete', 'secret/rotated');
  answers.push(await why('pod/client'), await why('--report pod/client'));
  await run('kubectl', 'delete', 'pod/client');
  answers.push(await why('--report'));

  for (const answer of answers) {
    expect(answer).not.toContain(former);
    expect(answer).toContain('cannot log in with ***');
  }
});

it('is printed for a missing object, for another cluster, and without an API server', async () => {
  expect(await why('--report deploy/nope')).toMatch(/"nope" not found.*\[exit 0\]$/s);

  await run(
    'kubectl',
    'create',
    'clusterrolebinding',
    'r',
    '--clusterrole=cluster-admin',
    '--serviceaccount=default:default',
  );
  const token = (await run('kubectl', 'create', 'token', 'default')).trim();
  const other = path.join(home, 'other');
  const clusters = [{ name: 'work', cluster: { server: lab.server, 'insecure-skip-tls-verify': true } }];
  const contexts = [{ name: 'work', context: { cluster: 'work', user: 'me' } }];
  writeFileSync(other, JSON.stringify({ clusters, contexts, users: [{ name: 'me', user: { token } }] }));
  const foreign = await why(`--report pod/shop --kubeconfig ${other} --context work`);
  expect(foreign).toMatch(/`pod\/shop -n default`.*Secrets were not read.*\[exit 0\]$/s);
  expect(foreign).not.toMatch(/dockercontainer|13 bytes, ends|app\.json/);

  const session = await connectSession(lab.kubeconfig, 60_000, () => undefined);
  await runOnNode(session, 'node-1', 'mv /etc/kubernetes/manifests/etcd.yaml /root').finally(session.dispose);
  await vi.waitFor(async () => expect(await why('--report')).toMatch(/could not be read.*\[exit 0\]$/s), {
    timeout: 30_000,
    interval: 500,
  });
});
