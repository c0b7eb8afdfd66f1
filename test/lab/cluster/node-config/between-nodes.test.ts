// @module-tag cpu-bound
import { afterAll, expect, it } from 'vitest';
import { createBytePipe, decodeText, encodeText } from '../../../../src/base/index.ts';
import { events, type Pod, pods } from '../../../../src/kubernetes/api/index.ts';
import type { ShellRequest } from '../../../../src/kubernetes/client/index.ts';
import { startNodeLab } from './harness.ts';

const lab = await startNodeLab();
const first = (line: string) => lab.ssh('node-1', line);
const second = (line: string) => lab.ssh('node-2', line);
afterAll(() => lab.stop());

let podCount = 0;
/** Runs a script on node-2 with node-1's `path` at /data. Resolves with its output, or with why it can't be mounted. */
async function withNfs(path: string, script: string, server = '172.18.0.2'): Promise<string | undefined> {
  const metadata = { name: `client-${++podCount}`, namespace: 'default' };
  const command = ['sh', '-c', `(${script}) > /dev/termination-log 2>&1`];
  const containers = [{ name: 'main', image: 'busybox', command, volumeMounts: [{ name: 'v', mountPath: '/data' }] }];
  const spec = {
    nodeName: 'node-2',
    restartPolicy: 'Never',
    containers,
    volumes: [{ name: 'v', nfs: { server, path } }],
  };
  const client = lab.client.resource(pods);
  await lab.passUntil(client.create({ apiVersion: 'v1', kind: 'Pod', metadata, spec } as unknown as Pod));
  await lab.advance(8000);
  const ended = (await client.get(metadata)).status?.containerStatuses?.[0]?.state?.terminated;
  const { items } = await lab.client.resource(events).list();
  const failure = items.find(
    ({ reason, involvedObject }) => reason === 'FailedMount' && involvedObject.name === metadata.name,
  );
  await lab.passUntil(client.delete(metadata));
  return ended === undefined ? failure?.message?.split('mount.nfs: ')[1] : (ended.message ?? '');
}

/** Types lines into a terminal on node-1, and resolves with the screen. */
async function typeLines(lines: readonly string[], more: Partial<ShellRequest> = {}): Promise<string> {
  let screen = '';
  const input = createBytePipe();
  const stdout = {
    write: async (bytes: Uint8Array) => void (screen += decodeText(bytes)),
    end: () => undefined,
    abort: () => undefined,
  };
  const streams = { tty: true, stdin: input.reader, stdout };
  const request = { commandLine: '', streams, signal: new AbortController().signal, language: undefined, ...more };
  const session = lab.cluster.kubelets.connectShell?.('node-1')(request);
  for (const line of [...lines, 'exit']) {
    await lab.advance(1000);
    await input.writer.write(encodeText(`${line}\r`));
  }
  await lab.passUntil(Promise.resolve(session));
  return screen;
}

it('nodes know each other by name, and a line in /etc/hosts acts at once', async () => {
  expect(
    await first(`ping -c1 node-2 > /dev/null && echo '172.18.0.3 Worker # x' >> /etc/hosts
      echo in | ssh me@worker -o BatchMode=yes 'hostname; cat; exit 7'; echo $?; ssh x; ssh 172.18.0.9; ssh -p 23 node-2`),
  ).toMatchInlineSnapshot(`
    "node-2
    in
    7
    ssh: Could not resolve hostname x: Name or service not known
    ssh: connect to host 172.18.0.9 port 22: No route to host
    ssh: connect to host node-2 port 23: Connection refused
    "
  `);
});

it('an interactive ssh passes Ctrl-C on, and returns to the first shell', async () => {
  const screen = await typeLines(['ssh node-2', 'sleep 999', '\x03', 'echo on-$HOSTNAME', 'exit', 'echo on-$HOSTNAME']);
  expect(screen.match(/on-node-\d\r\n/g)).toEqual(['on-node-2\r\n', 'on-node-1\r\n']);
});

it('the remote command ends with its ssh, and a chain of logins is limited', async () => {
  expect(await first('timeout 2 ssh node-2 sleep 777; sleep 1; ssh node-2 pgrep -c sleep')).toBe('0\n');
  expect(await first('echo ssh node-1 sh loop > loop; sh loop')).toMatch(/at most 32 sessions/);
});

it('ssh and scp need the permission for the other node', async () => {
  const authorize = (node: string) => {
    throw new Error(`${node} is forbidden`);
  };
  const screen = await typeLines(['ssh node-2 true', 'scp /etc/hosts node-2:'], { authorize });
  expect(screen.match(/\w+: node-2 is forbidden/g)).toEqual(['ssh: node-2 is forbidden', 'scp: node-2 is forbidden']);
});

it('a pod has neither the program nor a port for ssh', async () => {
  const script = `echo '#!drydock ssh' > /s; chmod +x /s; /s 172.18.0.2 hostname; nc -z 172.18.0.2 22 || echo closed`;
  expect(await withNfs('/any', script)).toBe('closed\n');
});

it('scp copies files, patterns and folders in both directions', async () => {
  await first('mkdir -p tree/in; echo a > tree/a.txt; echo b > tree/in/b; chmod 600 tree/a.txt');
  expect(
    await second(`scp -p me@172.18.0.2:~/tree/a.txt one; scp 'node-1:tree/*.txt' .; scp -r node-1:tree copy; scp -r copy one node-1:/opt
      stat -c %a one; cat a.txt; ssh node-1 find /opt/copy /opt/one -type f; scp node-1:tree node-1:no .; scp one node-1:/no/; echo $?`),
  ).toMatchInlineSnapshot(`
    "600
    a
    /opt/copy/a.txt
    /opt/copy/in/b
    /opt/one
    scp: tree: not a regular file
    scp: no: No such file or directory
    scp: /no/: Is a directory
    1
    "
  `);
});

it('a node without an NFS server shares only a data folder that was empty', async () => {
  await first('mkdir /tmp/empty /tmp/full /etc/empty; touch /tmp/full/secret; ln -s /etc/empty /tmp/link');
  for (const path of ['/tmp/empty', '/tmp/full', '/tmp/link', '/etc/kubernetes'])
    expect(await withNfs(path, 'ls /data; touch /data/note')).toBe('');
  expect(await first('find /tmp /etc -name note')).toBe('/tmp/empty/note\n');
  expect(await withNfs('/tmp/empty/missing', 'true')).toMatch(/No such file or directory/);
  expect(await withNfs('/tmp/empty', 'ls /data')).toBe('note\n');
});

it('an NFS server shares what /etc/exports allows, and data on the simulated server still opens', async () => {
  await withNfs('/srv/old', 'echo kept > /data/file');
  await first(`apt install nfs-kernel-server; mkdir -p /srv/old /srv/rw /srv/ro /srv/other; ln -s /root /srv/rw/out
    printf '%s\n' '/srv/old *(rw)' '/srv/rw *(ro) 172.18.0.3(rw)' '/srv/ro 172.18.0.0/255.255.0.0' '/srv/other 10.0.2.5(rw)' >> /etc/exports`);
  const denied = (path: string) => `access denied by server while mounting 172.18.0.2:${path}`;
  expect(await withNfs('/srv/rw', 'true')).toBe(denied('/srv/rw'));
  await first('systemctl restart nfs-server');
  await withNfs('/srv/rw', 'echo hello > /data/file');
  expect(await first('cat /srv/rw/file')).toBe('hello\n');
  expect(await withNfs('/srv/ro', 'touch /data/x')).toMatch(/Read-only file system/);
  for (const path of ['/srv/other', '/srv/rw/out', '/srv/rw/../../root'])
    expect(await withNfs(path, 'true')).toBe(denied(path));
  await lab.restart();
  expect(await withNfs('/srv/old', 'cat /data/file')).toBe('kept\n');
  expect(await withNfs('/srv/rw', 'cat /data/file', 'node-1')).toBe('hello\n');
  await first('systemctl stop nfs-kernel-server');
  expect(await withNfs('/srv/rw', 'true')).toBe('Connection refused');
});
