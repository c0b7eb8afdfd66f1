// @module-tag core
import { beforeAll, describe, expect, it } from 'vitest';
import {
  certificateSigningRequests,
  clusterRoleBindings,
  machines,
  nodes,
  pods,
  secrets,
} from '../../../../src/kubernetes/api/index.ts';
import { type NodeLab, startNodeLab } from './harness.ts';

const readyNodes = async (lab: NodeLab) =>
  (await lab.client.resource(nodes).list()).items.map(
    ({ metadata, status }) => `${metadata.name}=${status?.conditions?.find(({ type }) => type === 'Ready')?.status}`,
  );
const joinLine = async (lab: NodeLab, args = '') =>
  (await lab.ssh('node-1', `kubeadm token create --print-join-command ${args}`)).trim();
const joined = 'This node has joined the cluster';

it.each([
  { kind: 'that the lab started with', count: 2 },
  { kind: 'of a Machine', count: 1 },
])('a worker $kind stays out after a reset, and in after a join, across restarts', async ({ count }) => {
  const lab = await startNodeLab({ nodes: count });
  const node = { name: 'node-2' };
  if (count === 1) await lab.passUntil(lab.client.resource(machines).create({ metadata: node }));
  await lab.advance(3000);
  const { podCIDR } = (await lab.client.resource(nodes).get(node)).spec;
  await lab.passUntil(lab.client.resource(nodes).delete(node));
  await lab.ssh('node-2', 'echo kept > /root/note; echo y | kubeadm reset');
  const line = await joinLine(lab);
  await lab.restart();
  await lab.advance(15_000);
  expect(await readyNodes(lab)).toEqual(['node-1=True']);
  expect((await lab.status('node-2')).kubelet.state).toBe('NotJoined');

  expect(await lab.ssh('node-2', line)).toContain(joined);
  const [request] = (await lab.client.resource(certificateSigningRequests).list()).items;
  expect(request?.spec.username).toBe(`system:bootstrap:${/--token (\w+)/.exec(line)?.[1]}`);
  expect(request?.status?.conditions).toMatchObject([{ type: 'Approved', reason: 'AutoApproved' }]);
  const web = { namespace: 'default', name: 'web' };
  const spec = { nodeSelector: { 'kubernetes.io/hostname': 'node-2' }, containers: [{ name: 'web', image: 'nginx' }] };
  await lab.passUntil(lab.client.resource(pods).create({ metadata: web, spec }));
  await lab.advance(15_000);
  const { podIP } = (await lab.client.resource(pods).get(web)).status ?? {};
  expect(await lab.ssh('node-1', `curl -s ${podIP}`)).toContain('Welcome to nginx');
  expect((await lab.client.resource(nodes).get(node)).spec.podCIDR).toBe(podCIDR);

  await lab.restart();
  await lab.advance(3000);
  expect(await lab.ssh('node-2', 'cat note; openssl x509 -in /var/lib/kubelet/pki/kubelet-client-current.pem')).toBe(
    `kept\n${atob(request?.status?.certificate ?? '')}`,
  );
  expect(await lab.status('node-2')).toMatchObject({ kubelet: { state: 'Running' }, changedFiles: [] });
  await lab.stop();
});

describe('kubeadm', () => {
  let lab: NodeLab;
  let line: string;
  const token = 'abcdef.0123456789abcdef';
  const run = (node: string, command: string) => lab.ssh(node, `${command}; echo "exit $?"`);
  beforeAll(async () => {
    lab = await startNodeLab();
    line = await joinLine(lab, token);
    await lab.ssh('node-2', 'kubeadm reset -f');
    return () => lab.stop();
  });

  it('does not take the name of a Ready node', async () => {
    expect(await run('node-2', line)).toMatchInlineSnapshot(`
      "[preflight] Running pre-flight checks
      error: error execution phase kubelet-start: a Node with name "node-2" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node
      exit 1
      "
    `);
  });

  it('lists, creates and deletes tokens', async () => {
    const commands = [
      `create ${token}`,
      'create x',
      'create --ttl 1d',
      'create --groups system:masters',
      'create zzzzzz.0123456789abcdef --ttl 0 --description hi',
      'list',
      'delete zzzzzz zzzzzz',
      'list --kubeconfig /etc/kubernetes/scheduler.conf',
    ];
    const output = await lab.ssh('node-1', commands.map((each) => `kubeadm token ${each}`).join('\n'));
    expect(output.replace(/:\d\dZ/, ':00Z')).toMatchInlineSnapshot(`
      "error: a token with id "abcdef" already exists
      error: the bootstrap token "x" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"
      error: invalid argument "1d" for "--ttl" flag: time: unknown unit "d" in duration "1d"
      error: bootstrapTokens.0.groups: Invalid value: ["system:masters"]: bootstrap group "system:masters" is invalid (must match \\Asystem:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]\\z)
      zzzzzz.0123456789abcdef
      TOKEN                     TTL         EXPIRES                USAGES                   DESCRIPTION                                                EXTRA GROUPS
      abcdef.0123456789abcdef   23h         2026-01-02T00:00:00Z   authentication,signing   <none>                                                     system:bootstrappers:kubeadm:default-node-token
      zzzzzz.0123456789abcdef   <forever>   <never>                authentication,signing   hi                                                         system:bootstrappers:kubeadm:default-node-token
      bootstrap token "zzzzzz" deleted
      error: failed to delete bootstrap token "zzzzzz": secrets "bootstrap-token-zzzzzz" not found
      error: failed to list bootstrap tokens: secrets is forbidden: User "system:kube-scheduler" cannot list resource "secrets" in API group "" in the namespace "kube-system"
      "
    `);
    expect(await run('node-2', 'kubeadm token list')).toMatchInlineSnapshot(`
      "error: failed to load admin kubeconfig: open /root/.kube/config: no such file or directory
      hint: a worker has no admin.conf. Run this on the control-plane node.
      exit 1
      "
    `);
  });

  it('does not join a node twice', async () => {
    expect(await run('node-1', line)).toMatchInlineSnapshot(`
      "[preflight] Running pre-flight checks
      [preflight] Some fatal errors occurred:
      	[ERROR FileAvailable--etc-kubernetes-kubelet.conf]: /etc/kubernetes/kubelet.conf already exists
      	[ERROR Port-10250]: Port 10250 is in use
      	[ERROR FileAvailable--etc-kubernetes-pki-ca.crt]: /etc/kubernetes/pki/ca.crt already exists
      [preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\`
      error: error execution phase preflight: preflight checks failed
      exit 1
      "
    `);
  });

  it.each([
    [/\.0123/, '.9999', 'failed to verify JWS signature of received cluster info object'],
    [/abcdef\./, 'nobody.', 'could not find a JWS signature in the cluster-info ConfigMap for token ID "nobody"'],
    [/abcdef\./, '', 'the bootstrap token is invalid'],
    [
      /sha256:.*/,
      `sha256:${'0'.repeat(64)}`,
      'cluster CA found in cluster-info ConfigMap is invalid: none of the public keys',
    ],
    [/sha256:.*/, 'sha256:12', 'expected a 32 byte SHA-256 hash, found 1 bytes'],
    [/--discovery.*/, '', 'using token-based discovery without caCertHashes can be unsafe'],
    [/:6443/, ':6444', 'dial tcp 172.18.0.2:6444: connect: connection refused'],
    [/:6443/, '', 'address 172.18.0.2: missing port in address'],
  ])('writes nothing if %s of the join line is %j', async (part, wrong, message) => {
    const output = await lab.ssh('node-2', `${line.replace(part, wrong)}; echo $?; find /etc/kubernetes -type f`);
    expect(output).toContain(message);
    expect(output).toMatch(/\n1\n$/);
  });

  it('refuses a token that has expired, and deletes its Secret', async () => {
    const brief = await joinLine(lab, 'brief0.0123456789abcdef --ttl 5s');
    await lab.advance(6000);
    expect(await run('node-2', brief)).toContain('could not find a JWS signature');
    const secret = { namespace: 'kube-system', name: 'bootstrap-token-brief0' };
    await expect(lab.client.resource(secrets).get(secret)).rejects.toThrow('not found');
  });

  it('says what the lab does not do', async () => {
    const commands = [
      'init --pod-network-cidr=10.0.0.0/8',
      'upgrade apply v1.37.0 -y',
      'certs renew all',
      'reset -f',
      'frob',
      'version -o short',
    ];
    expect(
      await lab.ssh('node-1', commands.map((each) => `kubeadm ${each}; echo $?`).join('\n')),
    ).toMatchInlineSnapshot(`
      "error: this lab has its control plane already.
      hint: to build a cluster yourself, run "Drydock: Build a Cluster with kubeadm" in the editor, or: drydock up --empty-machines
      1
      On a real machine, this command moves the static pods and the kubelet's settings to a newer version.
      The lab does not do that. It has only v1.36.0.
      1
      On a real machine, this command signs the certificates again, for one more year.
      The lab does not do that. It renews unchanged ones by itself.
      1
      error: on a real control-plane node, reset deletes the control plane, its keys and etcd's data. This lab resets only workers.
      hint: to restore this node's files, type exit and run: drydock repair-nodes
      hint: to build a cluster yourself, run "Drydock: Build a Cluster with kubeadm" in the editor, or: drydock up --empty-machines
      1
      error: unknown command "frob" for "kubeadm"
      hint: see kubeadm --help
      1
      v1.36.0
      0
      "
    `);
  });

  it('resets only after a yes', async () => {
    const own = '/etc/kubernetes/manifests/own';
    expect(await lab.ssh('node-2', `touch ${own}; echo | kubeadm reset &>/dev/null || ls ${own}`)).toBe(`${own}\n`);
  });

  it('reads the expiry from the files', async () => {
    const change =
      'cd /etc/kubernetes/pki; rm etcd/peer.crt front-proxy-ca.key; openssl req -x509 -key apiserver.key -subj /CN=a -days 3 -out apiserver.crt';
    const output = await lab.ssh('node-1', `${change}; kubeadm certs check-expiration`);
    expect(
      output.replace(/\w+ \d\d, \d+ \d\d:\d\d/g, 'Mmm DD, YYYY hh:mm').replace(/ +$/gm, ''),
    ).toMatchInlineSnapshot(`
      "CERTIFICATE                EXPIRES                  RESIDUAL TIME   CERTIFICATE AUTHORITY   EXTERNALLY MANAGED
      admin.conf                 Mmm DD, YYYY hh:mm UTC   364d            ca                      no
      apiserver                  Mmm DD, YYYY hh:mm UTC   2d              ca                      no
      apiserver-etcd-client      Mmm DD, YYYY hh:mm UTC   364d            etcd-ca                 no
      apiserver-kubelet-client   Mmm DD, YYYY hh:mm UTC   364d            ca                      no
      controller-manager.conf    Mmm DD, YYYY hh:mm UTC   364d            ca                      no
      etcd-healthcheck-client    Mmm DD, YYYY hh:mm UTC   364d            etcd-ca                 no
      !MISSING! etcd-peer
      etcd-server                Mmm DD, YYYY hh:mm UTC   364d            etcd-ca                 no
      front-proxy-client         Mmm DD, YYYY hh:mm UTC   364d            front-proxy-ca          yes
      scheduler.conf             Mmm DD, YYYY hh:mm UTC   364d            ca                      no
      super-admin.conf           Mmm DD, YYYY hh:mm UTC   364d            ca                      no

      CERTIFICATE AUTHORITY   EXPIRES                  RESIDUAL TIME   EXTERNALLY MANAGED
      ca                      Mmm DD, YYYY hh:mm UTC   9y              no
      etcd-ca                 Mmm DD, YYYY hh:mm UTC   9y              no
      front-proxy-ca          Mmm DD, YYYY hh:mm UTC   9y              yes
      "
    `);
  });

  it('waits for an approval, and stops waiting when it is killed', async () => {
    await lab.passUntil(lab.client.resource(nodes).delete({ name: 'node-2' }));
    await lab.passUntil(
      lab.client.resource(clusterRoleBindings).delete({ name: 'kubeadm:node-autoapprove-bootstrap' }),
    );
    expect(await run('node-2', `timeout 3 ${line}`)).toMatch(/certificate signing request csr-\w+\nexit 124\n$/);
    expect(await readyNodes(lab)).toEqual(['node-1=True']);
  });
});
