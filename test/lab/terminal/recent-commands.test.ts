// @module-tag also-long
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { createKubectl, type GlobalValues, globalFlags } from '../../../src/tools/kubectl/index.ts';
import { createNodeMachine, parseFlags } from '../../../src/tools/shared/index.ts';
import { readRecentCommands } from '../../../src/tools/why/recent-commands.ts';
import { needs } from '../../support/needs.ts';
import { buildParts, buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const program = await buildProgram();
await buildParts(['jq'], path.dirname(program.cliPath));
const folder = temporaryFolder();
const labFolder = path.join(folder, 'lab');
const workspace = temporaryFolder();
const policy = path.join(workspace, 'policy.yaml');
fs.writeFileSync(policy, 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n');
const auditFlags = ['--audit-policy-file', policy, '--audit-log-path', path.join(folder, 'audit.log')];
const lab = await spawnLab(program, folder, ['--data-dir', labFolder, ...auditFlags]);
const env = { PATH: workspace, HOME: folder, XDG_CACHE_HOME: sharedCacheFolder };
const machine = createNodeMachine();
const opened: TerminalProcess[] = [];
afterAll(() => Promise.all([...opened.map((each) => each.close()), lab.stop()]));

async function open({ kubeconfig = lab.kubeconfig, isScripted = false } = {}): Promise<TerminalProcess> {
  const settings = { labFolder, ownFolder: path.join(folder, 'own'), language: 'en', isScripted } as const;
  const start = { settings, place: { workspaceFolders: [workspace], kubeconfig }, isTrusted: true };
  const terminal = new TerminalProcess(program.cliPath, start, env);
  opened.push(terminal);
  await terminal.next('prompt');
  return terminal;
}

async function read() {
  const flags = parseFlags(globalFlags, ['--kubeconfig', lab.kubeconfig]).values as GlobalValues;
  const commands = await readRecentCommands(await createKubectl(machine, flags, 'test'));
  return commands.map(({ command, exitCode, output }) => [command, exitCode, output]);
}

async function runShell(args: readonly string[], input: string): Promise<string> {
  const options = { cwd: workspace, env: { ...env, DRYDOCK_LAB: labFolder, DRYDOCK_KUBECONFIG: lab.kubeconfig } };
  const child = execFile(process.execPath, [program.cliPath, 'shell', ...args], options);
  child.stdin?.end(input);
  let output = '';
  child.stdout?.on('data', (chunk) => (output += chunk));
  await once(child, 'close');
  return output;
}

it("keeps each piped line, and only the output of the lab's tools", async () => {
  const getDefault = 'kubectl get ns default -o name';
  const lines = [
    ['echo private | tee note', 0, undefined],
    [`cat note; ${getDefault}; env`, 0, 'namespace/default'],
    ['kubectl get ns -o name | grep default | head -1', 0, 'namespace/default'],
    ['kubectl get ns default -o json | jq .kind', 0, '"Namespace"'],
    [`${getDefault} | grep -h a - note`, 0, undefined],
    [`${getDefault} | base64 | head`, 0, undefined],
    [`{ cat note; ${getDefault}; } | sort`, 0, undefined],
    [`${getDefault} | grep other`, 1, ''],
    [`${getDefault} > name`, 0, undefined],
    ['kubectl create secret generic db --from-file note', 0, 'secret/db created'],
    ['kubectl get secret db -o yaml | grep note', 0, undefined],
    ['kubectl get secret no -o yaml', 1, 'Error from server (NotFound): secrets "no" not found'],
    ['kubectl config view --raw', 0, undefined],
    ['nothing-like-it', 127, 'bash: line 1: nothing-like-it: command not found'],
  ];
  await runShell([], `# a comment\n\n${lines.map(([command]) => command).join('\n')}\n`);
  expect(await read()).toEqual(lines);
});

it('leaves out what is for another cluster', async () => {
  const other = 'clusters: [{name: c, cluster: {server: "https://other.invalid"}}]';
  fs.writeFileSync(
    path.join(workspace, 'other'),
    `${other}\ncontexts: [{name: c, context: {cluster: c}}]\ncurrent-context: c\n`,
  );
  const before = await read();
  await runShell([], 'kubectl --kubeconfig other config current-context\nKUBECONFIG=other k version --client\ntrue\n');
  expect(await read()).toEqual([...before, ['true', 0, undefined]]);
});

// It waits for the timers of another process.
it(
  "shows a window's running command, and gives a job's output to the line that has started it",
  needs(process.env['LONG'] === '1', 'LONG=1, as in npm run test:long'),
  async () => {
    const terminal = await open();
    const job = '{ until [ -f go ]; do sleep 0.05; done; kubectl get ns default -o name; } &';
    const watch = 'touch go; kubectl get ns kube-system -o name --watch';
    await terminal.run(job);
    void terminal.run(watch);
    await expect
      .poll(async () => (await read()).slice(-2), { timeout: 20_000 })
      .toEqual([
        [job, 0, 'namespace/default'],
        [watch, undefined, 'namespace/kube-system'],
      ]);
    terminal.type('\x03');
    const { exitCode } = await terminal.next('ended');
    await expect
      .poll(async () => (await read()).at(-1), { timeout: 20_000 })
      .toEqual([watch, exitCode, 'namespace/kube-system']);
  },
);

it("keeps nothing that a lesson's script types or applies", async () => {
  for (const name of ['own', 'solution'])
    fs.writeFileSync(path.join(workspace, name), `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}`);
  await runShell(['-c', 'cat own | kubectl create -f -'], '');
  const before = await read();
  const terminal = await open({ isScripted: true });
  await terminal.run('kubectl apply -f solution');
  const files = await terminal.run('kubectl get --raw /lab.drydock.dev/applied-files');
  expect(files).toMatch('{name: own}');
  expect(files).not.toMatch('solution');
  terminal.type('exit\r');
  await once(terminal.child, 'exit');
  expect(await read()).toEqual(before);
});

it('shows a token no commands', async () => {
  const line = `kubectl create clusterrolebinding all --clusterrole cluster-admin --serviceaccount default:default >/dev/null
curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(kubectl create token default)" ${lab.server}/lab.drydock.dev/commands`;
  await runShell(['-c', line], '');
  expect((await read()).at(-1)).toEqual([line, 0, '403']);
});

const map = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const mistakes = {
  'a/Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0\n',
  'a/values.yaml': 'colour: red\ndoors: [x]\n',
  'a/templates/map.yaml': `${map('a')}data:\n{{- range .Values.doors }}\n  {{ . }}: {{ .Values.colour }}\n{{- end }}\n`,
  'b/kustomization.yaml': 'resources: [map.yaml]\npatches:\n- more.yaml\n',
  'b/map.yaml': map('b'),
  'b/more.yaml': map('b'),
  'c/kustomization.yaml': 'resources: [map.yaml]\npatches:\n- path: more.yaml\n',
  'c/map.yaml': map('c'),
  'c/more.yaml': `${map('c')}data:\n  port: 80\n`,
  'e/Chart.yaml': 'apiVersion: v2\nname: e\nversion: 1.0.0\n',
  'e/values.yaml': 'fixed: true\n',
  'e/values-prod.yaml': '# for real\nfixed: maybe\n',
  'e/templates/map.yaml': `${map('e')}immutable: {{ .Values.fixed }}\n`,
  'd.yaml': `${map('d')}dta: {}\n`,
  'compose.yaml': 'services:\n  web:\n    imgae: nginx\n',
};

it.each([
  ['helm template a ./a', /a\/templates\/map\.yaml:7: .*\$\.Values\.colour/],
  ['helm template a ./a --set colour=blue', /a\/templates\/map\.yaml:7: /],
  ['kubectl apply -k b', /b\/kustomization\.yaml:3: [^]*path/],
  ['kubectl apply -k c', /c\/more\.yaml:6: /],
  ['helm install e ./e -f e/values-prod.yaml', /e\/values-prod\.yaml:2: /],
  ['kubectl create -f d.yaml', /d\.yaml:5: .*"data"/],
  ['docker compose config', /compose\.yaml:3: .*"image"/],
])("lets Why? run the editor's checks on the files of %s", async (command, wanted) => {
  for (const [name, text] of Object.entries(mistakes)) {
    fs.mkdirSync(path.dirname(path.join(workspace, name)), { recursive: true });
    fs.writeFileSync(path.join(workspace, name), text);
  }
  const output = await runShell([], `${command}\ndrydock why --language en\n`);
  expect(output).toMatch(wanted);
  expect(output).not.toContain('no cause was found');
});

it('lets Why? blame no value that --set has replaced', async () => {
  const command = 'helm install e ./e -f e/values-prod.yaml --set fixed=no';
  const output = await runShell([], `${command}\ndrydock why --language en\n`);
  expect(output).toContain('Problems found');
  expect(output).not.toContain('files that it has read');
});

it("writes nothing of it to the lab's files or its audit log, and needs no running lab", async () => {
  await lab.stop();
  const files = fs.readdirSync(labFolder, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  const audit = fs.readFileSync(path.join(folder, 'audit.log'), 'latin1');
  const stored = files.map(({ parentPath, name }) => fs.readFileSync(path.join(parentPath, name), 'latin1')).join();
  expect([audit.includes('/secrets'), stored.includes('kube-system')]).toEqual([true, true]);
  expect(/nothing-like-it|drydock\.dev\/commands/.test(audit + stored + lab.log())).toBe(false);
  expect(await (await open()).run('echo on')).toBe('on\n');
  expect(await read()).toEqual([]);
});
