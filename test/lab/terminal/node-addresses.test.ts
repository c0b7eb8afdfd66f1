// The terminal runs with a dialler that stays on loopback, and its PATH has only stubs. So a failure dials nothing.
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { rootCertificates } from 'node:tls';
import { afterAll, describe, expect, it } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { createAuthority } from '../../../src/control-plane/apiserver/http/index.ts';
import { realClock, realRandom } from '../../../src/platform/real/index.ts';
import { needsPosix } from '../../support/needs.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const program = await buildProgram();
const folder = temporaryFolder();
const labFolder = path.join(folder, 'lab');
const workspace = path.join(folder, 'work');
const bin = path.join(folder, 'bin');
for (const made of [workspace, bin]) fs.mkdirSync(made);
const install = (name: string, line: string) =>
  fs.writeFileSync(path.join(bin, name), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
for (const name of 'scp ssh sftp rsync ping psql dig git ansible kubectl systemctl python3 make ssh-keygen cilium stern'.split(
  ' ',
))
  install(name, 'echo ran');

const cluster = await spawnLab(program, folder, ['--data-dir', labFolder]);
const execArgv = ['--require', path.join(import.meta.dirname, '../../platform/outbound/mock-network.cjs')];
const env = { PATH: bin, HOME: folder, XDG_CACHE_HOME: sharedCacheFolder };
const terminal = new TerminalProcess(
  program.cliPath,
  {
    settings: { labFolder, ownFolder: path.join(folder, 'own'), language: 'en' },
    place: { workspaceFolders: [workspace], kubeconfig: cluster.kubeconfig },
    isTrusted: true,
  },
  env,
  { execArgv },
);
await terminal.next('prompt');
const run = (line: string) => terminal.run(line);
await run('ssh -n node-1 cat /etc/kubernetes/admin.conf > admin.conf');
afterAll(() => Promise.all([terminal.close(), cluster.stop()]));

describe('scp', () => {
  it.each(['root@172.18.0.2:', 'node-1:', 'scp://me@node-1:22/', '[172.18.0.2]:'])('copies from %s', async (host) => {
    expect(await run(`sudo scp ${host}/etc/kubernetes/admin.conf copy && cmp copy admin.conf && rm copy`)).toBe('');
  });

  it('copies folders and patterns to, between and from nodes, with all their bytes', async () => {
    fs.mkdirSync(path.join(workspace, 'tree', 'empty'), { recursive: true });
    fs.writeFileSync(path.join(workspace, 'tree', '한 글'), randomBytes(300_000));
    const copies = `scp -rp tree "node-2:it's" && scp -r 'node-2:~/it*' node-3:/opt && scp -r "node-3:/opt/it's" back`;
    expect(await run(`${copies} && diff -r tree back && ls -1 back | wc -l`)).toBe('2\n');
  });

  it.each([
    ['scp node-1:none .', /^scp: none: No such file or directory\n\[1\]$/],
    ['scp admin.conf node-1:/no/file', /^scp: \/no\/file: No such file or directory\n\[1\]$/],
    ['scp admin.conf node-9:', /no such node\nscp: Connection closed\n\[255\]$/],
    ['scp -P 2222 admin.conf node-1:', /2222 is not supported.*\[255\]$/s],
    ['scp node-1:/etc/hosts example.test:', /example.test is not a node.*\[255\]$/s],
    ['scp node-1:.kube/config ~/.kube', /config: this terminal reaches the lab through this file.*\[1\]$/s],
  ])('says why it fails: %s', async (line, reason) => expect(await run(line)).toMatch(reason));
});

describe("A kubeconfig with a node's address", () => {
  it('works with its own credentials, and without the proxy of the computer', async () => {
    const whoami = 'auth whoami -o jsonpath={..username}';
    await run('ssh -n node-1 cat /etc/kubernetes/scheduler.conf > scheduler.conf');
    expect(await run(`kubectl --kubeconfig scheduler.conf ${whoami}`)).toBe('system:kube-scheduler');
    expect(await run(`https_proxy=gone.test:1 kubectl --kubeconfig admin.conf ${whoami}`)).toBe('kubernetes-admin');
    expect(await run(`kubectl --server 172.18.0.2:6443 ${whoami}`)).toBe('kubernetes-admin');
    expect(await run('helm --kubeconfig admin.conf list -q')).toBe('');
  });

  it('counts as the lab, and leaves ssh and docker working', async () => {
    await run('own=$KUBECONFIG; KUBECONFIG=admin.conf');
    const output = await run('echo "<$DRYDOCK_CLUSTER>"; k create ns a & wait; ssh -n node-2 hostname; docker ps -q');
    await run('KUBECONFIG=$own');
    expect(output).toMatch(/^<>\n.*namespace\/a created\n.*node-2\n[^[]*(?:\[1\].*Done.*)?$/s);
  });

  it('serves kubectl proxy', async () => {
    await run('kubectl --kubeconfig admin.conf proxy --port 0 > log &');
    await expect.poll(() => run('curl -s $(grep -o "127.*" log)/livez'), { timeout: 20_000 }).toBe('ok');
    await run('kill $!; wait');
  });

  it.each([
    ['172.18.0.3:6443', 'The connection to the server 172.18.0.3:6443 was refused'],
    ['172.18.9.9:6443', 'no route to host'],
    ['10.96.0.1', 'inside the lab'],
    ['node-1:6443', "Use the node's address"],
  ])('says why %s does not answer', async (server, reason) => {
    expect(await run(`kubectl --kubeconfig admin.conf --server https://${server} get --raw /`)).toContain(reason);
  });

  it("stays in the lab with an earlier lab's CA, and leaves it with a real cluster's", async () => {
    const withAuthority = (pem = '') => {
      fs.writeFileSync(path.join(workspace, 'ca.crt'), pem);
      return run('kubectl --kubeconfig admin.conf --certificate-authority ca.crt get --raw /');
    };
    const earlier = await createAuthority('kubernetes', { clock: realClock, random: realRandom });
    expect(await withAuthority(earlier.certificatePem)).toContain('certificate');
    expect(await withAuthority(rootCertificates[0])).toContain('the mock dialler has stopped');
    expect(await run('helm repo add a https://172.18.0.2:9 --ca-file ca.crt')).toContain('connection refused');
  });

  it("is refused by the built-in kubectl in the system's shell", () => {
    const args = [...execArgv, program.cliPath, 'kubectl', '--kubeconfig=admin.conf', 'get', '--raw', '/'];
    const { stderr } = spawnSync(process.execPath, args, { cwd: workspace, env, encoding: 'utf8' });
    expect(stderr).toContain("only the lab's terminal");
  });
});

describe('A program of the computer', needsPosix, () => {
  it.each([
    'sftp root@172.18.0.2',
    'sftp node-1',
    'rsync -a . "node-2:/my files"',
    'ssh -J root@172.18.0.2 example.test',
    'ssh -o "HostName 172.18.0.2" master',
    'scp -oHostName=172.18.0.2 a master:',
    'scp a 10.244.1.2:',
    'ping -c1 172.18.0.3',
    'psql -h10.96.0.7',
    'psql --dbname=postgres://a:b@db.172.18.0.2.nip.io:30432/shop',
    'dig @10.96.0.10 web',
    'git clone root@node-1:repo',
    'ansible -i example.test,172.18.0.3, all',
    'psql host=10.96.0.7',
    'stern --server=https://172.18.0.2:6443 web',
    'git -C . push root@node-1:repo',
    'ansible -e dns=10.96.0.10 -i 172.18.0.3, all',
  ])('is not sent to the lab: %s', async (line) => {
    expect(await run(line)).toMatch(/^(\w+): not run, because .* only inside the lab.* \/computer\/\1\.\n\[126\]$/s);
  });

  it.each([
    '/computer/kubectl --kubeconfig admin.conf get nodes',
    '/computer/kubectl get nodes --kubeconfig=admin.conf',
  ])("is not sent to a node's API server: %s", async (line) => {
    expect(await run(line)).toMatch(/^kubectl: not run, because .* leave out --kubeconfig.*\[126\]$/s);
  });

  it.each([
    'python3 report.py 10.96.0.1',
    'python3 report.py --kubeconfig admin.conf',
    'make DNS=10.96.0.10',
    'ssh-keygen -R 172.18.0.2',
    'cilium install --set k8sServiceHost=172.18.0.2',
    'git remote add lab root@node-1:repo',
    'ansible -e dns=10.96.0.10 all',
  ])('runs with a note, unless its job is to connect there: %s', async (line) => {
    expect(await run(line)).toMatch(/^note: \S+ exists only inside the lab\. .*\nran\n$/);
  });

  it.each(['make IP=10.96.0.1 2>&1 | cat', 'echo $(make IP=10.96.0.1 2>&1)', 'make IP=10.96.0.1 &>log; cat log'])(
    'keeps the note out of the data: %s',
    async (line) => expect(await run(line)).toBe('ran\n'),
  );

  it('writes the note of `drydock shell` to its standard error', () => {
    const args = [...execArgv, program.cliPath, 'shell', '-c', 'make IP=10.96.0.1; make IP=10.96.0.2 2>&1'];
    const options = { cwd: workspace, env: { ...env, DRYDOCK_LAB: labFolder }, encoding: 'utf8' } as const;
    expect(spawnSync(process.execPath, args, options)).toMatchObject({
      status: 0,
      stdout: 'ran\nran\n',
      stderr: expect.stringMatching(/^note: 10\.96\.0\.1 .*\n$/),
    });
  });

  it.each([
    'scp -v a me@example.test:172.18.0.2',
    'scp node-1 192.0.2.1:',
    'ssh example.test ping 172.18.0.2 | cat',
    'git commit -m "172.18.0.2: a node"',
    'git grep 172.18.0.2 node-1',
    'ansible -e cidr=10.244.0.0/16 all',
    '/computer/ping 172.18.0.2',
  ])('runs: %s', async (line) => expect(await run(line)).toBe('ran\n'));

  it("does not get a node's kubeconfig in KUBECONFIG", async () => {
    install('client', 'test -f "$KUBECONFIG"');
    expect(await run('client && KUBECONFIG=admin.conf git status')).toBe('ran\n');
    expect(await run('KUBECONFIG=admin.conf client')).toMatch(/^hint: client did not get your KUBECONFIG.*\[1\]$/s);
  });

  it('answers a query about the kubelet only in a script', async () => {
    expect(await run('echo systemctl is-active kubelet > ask.sh; sh ask.sh; systemctl is-active shop')).toBe(
      'ran\nran\n',
    );
    for (const line of ['systemctl is-active kubelet', 'echo systemctl stop shop > stop.sh; sh stop.sh'])
      expect(await run(line)).toMatch(/^systemctl: not run.*ssh node-1\n\[126\]$/s);
  });
});
