import { readdir, readFile } from 'node:fs/promises';
import { request } from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { beforeAll, expect, it, vi } from 'vitest';
import { decodeText, etcdEndpointsFile } from '../../../../src/base/index.ts';
import { dockerEngines, nodes } from '../../../../src/kubernetes/api/index.ts';
import { createClient } from '../../../../src/kubernetes/client/index.ts';
import type { ClusterHost } from '../../../../src/lab/cluster/index.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { startLabInProcess } from '../../../support/in-process-lab.ts';

const pki = '/etc/kubernetes/pki';
const folder = temporaryFolder();
let host: ClusterHost;

beforeAll(async () => {
  host = await startLabInProcess(folder, { persistent: true, nodes: 2 });
  await host.ready;
  await ssh(
    'node-1',
    `openssl genrsa -out jane.key 2048; openssl req -new -key jane.key -subj /CN=jane/O=system:masters -out jane.csr
    openssl x509 -req -in jane.csr -CA ${pki}/ca.crt -CAkey ${pki}/ca.key -CAcreateserial -days 9 -out jane.crt
    openssl req -x509 -key jane.key -subj /CN=kubernetes -out own.crt; cp jane.key own.key`,
  );
  return async () => {
    await host.stop();
  };
});

async function ssh(node: string, commandLine: string): Promise<string> {
  let output = '';
  const writer = {
    write: async (bytes: Uint8Array) => void (output += decodeText(bytes)),
    end: () => undefined,
    abort: () => undefined,
  };
  const streams = { tty: false, stdout: writer, stderr: writer };
  await host.cluster.kubelets.connectShell?.(node)({
    commandLine,
    streams,
    signal: new AbortController().signal,
    language: undefined,
  });
  return output;
}

const labFile = (name: string) => readFile(path.join(folder, name), 'utf8');
const labPair = async (name: string) => (await labFile(`pki/${name}.crt`)) + (await labFile(`pki/${name}.key`));
const nodePair = (name: string) => ssh('node-1', `cat ${name}.crt ${name}.key`);

/** The user and its groups, or the status code. */
async function whoAmI(pem: string): Promise<string[] | number> {
  const ca = await ssh('node-1', `cat ${pki}/ca.crt`);
  const options = {
    method: 'POST',
    ca,
    cert: pem,
    key: pem,
    agent: false,
    headers: { 'content-type': 'application/json' },
  };
  const body = await new Promise<string>((resolve, reject) =>
    request(`${host.server}/apis/authentication.k8s.io/v1/selfsubjectreviews`, options, (response) =>
      resolve(text(response)),
    )
      .on('error', reject)
      .end('{"apiVersion":"authentication.k8s.io/v1","kind":"SelfSubjectReview"}'),
  );
  const { code, status } = JSON.parse(body);
  return code ?? [status.userInfo.username, ...status.userInfo.groups];
}

/** True if the server says anything to this client. */
function isAnswered(address: string, pem: string): Promise<boolean> {
  const port = Number(new URL(address).port);
  const socket = connect({
    host: '127.0.0.1',
    port,
    cert: pem,
    key: pem,
    rejectUnauthorized: false,
    ALPNProtocols: ['h2', 'http/1.1'],
  });
  socket.on('error', () => undefined).write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  return new Promise<boolean>((resolve) =>
    socket.on('data', () => resolve(true)).on('close', () => resolve(false)),
  ).finally(() => socket.destroy());
}

it("accepts a user whom the node's ca.key has signed", async () => {
  expect(await whoAmI(await nodePair('jane'))).toEqual(['jane', 'system:masters', 'system:authenticated']);
});

it.each(['own', `${pki}/apiserver`, `${pki}/front-proxy-client`, `${pki}/etcd/peer`])(
  'takes %s.crt for no user',
  async (name) => {
    expect(await whoAmI(await nodePair(name))).toBe(401);
  },
);

it("opens neither Docker nor etcd's port on the computer with a node's keys", async () => {
  const docker = (await createClient(host.cluster.adminTransport).resource(dockerEngines).get({ name: 'local' })).status
    .host;
  const etcd = await vi.waitFor(() => labFile(etcdEndpointsFile), 40_000);
  for (const [address, admin] of [
    [docker, 'admin'],
    [etcd, 'etcd/admin'],
  ] as const) {
    const pairs = [await labPair(admin), await nodePair('jane'), await nodePair(`${pki}/apiserver-etcd-client`)];
    expect(await Promise.all(pairs.map((pem) => isAnswered(address, pem)))).toEqual([true, false, false]);
  }
  const onNode = await ssh('node-1', `cat ${pki}/*.key ${pki}/etcd/*.key`);
  for (const name of await readdir(path.join(folder, 'pki'), { recursive: true }))
    if (name.endsWith('.key')) expect(onNode).not.toContain(await labFile(`pki/${name}`));
});

it("accepts a joined kubelet's certificate", async () => {
  await ssh('node-2', 'kubeadm reset -f');
  await createClient(host.cluster.adminTransport).resource(nodes).delete({ name: 'node-2' });
  await ssh('node-2', await ssh('node-1', 'kubeadm token create --print-join-command'));
  const pem = await ssh('node-2', 'cat /var/lib/kubelet/pki/kubelet-client-current.pem');
  expect(await whoAmI(pem)).toContain('system:node:node-2');
});
