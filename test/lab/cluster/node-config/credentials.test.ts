// @module-tag cpu-bound
import { X509Certificate } from 'node:crypto';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { decodeText, encodeText } from '../../../../src/base/index.ts';
import { NodeLab, startNodeLab } from './harness.ts';

const printCertificate = "awk '/client-certificate-data/ {print $2}' /root/.kube/config | base64 -d";
const adminCertificate = async (lab: NodeLab) => new X509Certificate(await lab.ssh('node-1', printCertificate)).raw;
const isAccepted = async (lab: NodeLab, certificate: Uint8Array) =>
  (await lab.passUntil(lab.cluster.nodeAuthority.authenticate(certificate))) !== undefined;

it('makes new keys if their file is damaged', async () => {
  const lab = new NodeLab({ nodes: 1 });
  const { disk } = lab.world;
  await lab.start();
  const certificate = await adminCertificate(lab);
  await lab.stop();
  const file = 'volumes/node-secrets';
  const saved = decodeText((await disk.read(file)) ?? new Uint8Array());
  await disk.writeAtomic(file, encodeText(saved.replace('"pairs"', '"pears"')));
  await lab.start();
  expect(await isAccepted(lab, await adminCertificate(lab))).toBe(true);
  expect(await isAccepted(lab, certificate)).toBe(false);
  await lab.stop();
});

it.each([2, 11])('a lab that is %d years old still runs, and renews its certificates', async (years) => {
  const lab = await startNodeLab({ nodes: 1 });
  const old = await adminCertificate(lab);
  await lab.ssh('node-1', "echo '# mine' >> /var/lib/kubelet/pki/kubelet-client-current.pem");
  vi.spyOn(lab.world.tls, 'nowMs').mockReturnValue(lab.world.tls.nowMs() + years * 365 * 86_400_000);
  await lab.restart();
  expect(await isAccepted(lab, old)).toBe(false);
  expect(await isAccepted(lab, await adminCertificate(lab))).toBe(true);
  expect((await lab.status('node-1')).kubelet.state).toBe('Running');
  await lab.stop();
});

describe('on the control-plane node', () => {
  let lab: NodeLab;
  beforeAll(async () => {
    lab = await startNodeLab({ nodes: 1 });
    return () => lab.stop();
  });

  it("the kubelet's serving certificate has an authority of its own", async () => {
    const show = "openssl x509 -noout -text -in kubelet.crt | grep -oE '(Issuer:|Subject:|DNS|TLS Web).*'";
    expect(await lab.ssh('node-1', `cd /var/lib/kubelet/pki; stat -c '%a %n' kubelet.*; ${show}`)).toMatch(
      /^644 kubelet.crt\n600 kubelet.key\nIssuer: CN=node-1-ca@(\d+)\nSubject: CN=node-1@\1\nDNS:node-1\nTLS Web Server Authentication\n$/,
    );
  });

  it("openssl reads kubeadm's names", async () => {
    const show =
      "for f in apiserver apiserver-kubelet-client etcd/server; do openssl x509 -noout -text -in $f.crt; done | grep -oE '(Issuer:|Subject:|DNS|TLS Web).*'";
    expect(await lab.ssh('node-1', `cd /etc/kubernetes/pki; ${show}`)).toMatchInlineSnapshot(`
      "Issuer: CN=kubernetes
      Subject: CN=kube-apiserver
      DNS:kubernetes, DNS:kubernetes.default, DNS:kubernetes.default.svc, DNS:kubernetes.default.svc.cluster.local, DNS:node-1, IP Address:10.96.0.1, IP Address:172.18.0.2
      TLS Web Server Authentication
      Issuer: CN=kubernetes
      Subject: O=kubeadm:cluster-admins, CN=kube-apiserver-kubelet-client
      TLS Web Client Authentication
      Issuer: CN=etcd-ca
      Subject: CN=node-1
      DNS:localhost, DNS:node-1, IP Address:172.18.0.2, IP Address:127.0.0.1
      TLS Web Server Authentication, TLS Web Client Authentication
      "
    `);
  });

  it.each([
    ['s/:6443/:6553/', 'dial tcp 172.18.0.2:6553: connect: connection refused'],
    ['/certificate-authority/d', 'x509: certificate signed by unknown authority'],
    ['s/^current-context:.*/current-context: x/', 'context was not found for specified context: x'],
    ['s/client-key-data:.*/client-key: gone/', 'unable to read client-key /tmp/gone for kubernetes-admin'],
    ['s,client-key-data:.*,client-key: /etc/kubernetes/pki/ca.key,', 'tls: private key does not match public key'],
    ['s,client-certificate-data:.*,token: wrong,', 'error: Unauthorized'],
    ['/client-/d', 'User "system:anonymous" cannot list'],
    ['s/^users:/users/', 'error loading config file "/tmp/conf"'],
  ])('a kubeconfig fails after %s', async (edit, message) => {
    expect(
      await lab.ssh('node-1', `sed '${edit}' .kube/config > /tmp/conf; kubeadm token list --kubeconfig /tmp/conf`),
    ).toContain(message);
  });

  it("the lab's clock does not end a certificate", async () => {
    const certificate = await adminCertificate(lab);
    lab.cluster.clock.putForwardTo(lab.world.tls.nowMs() + 400 * 86_400_000);
    expect(await isAccepted(lab, certificate)).toBe(true);
    expect(await adminCertificate(lab)).toEqual(certificate);
  });
});
