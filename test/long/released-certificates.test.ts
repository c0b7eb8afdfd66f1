/** Real clients on the lab of a sample of the releases, after today's Drydock has opened it. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { buildRelease, hasReleases } from '../releases/build-release.ts';
import { StoredLab } from '../releases/stored-lab.ts';
import { buildProgram } from '../support/program.ts';
import { sampleSince } from './sample-releases.ts';

const today = await buildProgram();

const hasClients = ['python3', 'kubectl'].every((name) => spawnSync(name, ['--help']).status === 0);
const handshake = `
import socket, ssl, sys
pki, port, mode = sys.argv[1:]
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
context.load_verify_locations(f"{pki}/ca.crt")
context.load_cert_chain(f"{pki}/admin.crt", f"{pki}/admin.key")
if mode == "strict":
    context.verify_flags |= ssl.VERIFY_X509_STRICT | ssl.VERIFY_X509_PARTIAL_CHAIN
try:
    context.wrap_socket(socket.create_connection(("127.0.0.1", int(port))), server_hostname="127.0.0.1").close()
    print("accepted")
except ssl.SSLCertVerificationError as error:
    print(error.verify_message)
`;

// The authority of b1c1bcab has to be renewed.
const releases = sampleSince('d8aef317', 'b1c1bcab');

it.for(releases)("a lab of %s passes Python's strict mode, and its old kubeconfig works", async (release, { skip }) => {
  skip(!hasReleases || !hasClients, 'needs the released commits, python3 and kubectl');
  const lab = new StoredLab(today);
  const run = (program: string, ...args: readonly string[]) =>
    execFileSync(program, args, { cwd: lab.home, encoding: 'utf8' }).trim();
  const python = (pki: string, url: string, mode: 'strict' | 'lax') =>
    run('python3', '-c', handshake, pki, new URL(url).port, mode);
  const old = await lab.start(buildRelease(release));
  expect(python('lab/pki', old.server, 'strict')).toBe(
    ['d8aef317', 'b1c1bcab'].includes(release) ? 'Missing Authority Key Identifier' : 'accepted',
  );
  await lab.stop();
  cpSync(lab.file('kubeconfig'), lab.file('old-kubeconfig'));
  cpSync(lab.file('lab', 'pki'), lab.file('old-pki'), { recursive: true });

  const { server } = await lab.start(today);
  await lab.soon('etcdctl get /none');
  const etcd = readFileSync(lab.file('lab', 'etcd-endpoints'), 'utf8');
  expect(python('lab/pki', server, 'strict')).toBe('accepted');
  expect(python('lab/pki/etcd', etcd, 'strict')).toBe('accepted');
  expect(python('old-pki', server, 'lax')).toBe('accepted');
  for (const file of ['old-kubeconfig', 'kubeconfig']) {
    const args = ['--kubeconfig', file, '--server', server, 'get', 'namespace/default', '-o', 'name'];
    expect(run('kubectl', '--cache-dir=cache', ...args)).toBe('namespace/default');
    expect(await lab.run('kubectl', ...args)).toBe('namespace/default\n');
  }
});
