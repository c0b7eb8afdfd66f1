// @module-tag cpu-bound
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { decodeText } from '../../../../src/base/index.ts';
import { deployments, faults, nodes, pods, secrets, services } from '../../../../src/kubernetes/api/index.ts';
import { type Disk, subDisk } from '../../../../src/platform/index.ts';
import { NodeLab } from './harness.ts';

const pki = '/etc/kubernetes/pki';
const manifest = (name: string) => `/etc/kubernetes/manifests/${name}.yaml`;
const [api, manager, scheduler] = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const named = (name: string) => ({ namespace: 'default', name });
const podSpec = { containers: [{ name: 'main', image: 'registry.k8s.io/pause:3.10' }] };

let lab: NodeLab;
beforeAll(async () => {
  const spec: { keysDisk?: Disk } = {};
  lab = new NodeLab(spec);
  spec.keysDisk = subDisk(lab.world.disk, 'keys');
  await lab.start();
});
afterEach(async () => {
  await lab.ssh('node-1', 'true'); // only an opened node has a NodeConfig
  await lab.repair('node-1');
  await lab.advance(3000);
});
afterAll(() => lab.stop());

async function change(commandLine: string): Promise<void> {
  expect(await lab.ssh('node-1', commandLine)).toBe('');
  await lab.advance(6000);
}

const addFlags = (name: string, ...flags: string[]) =>
  change(`sed -i 's#^    image:#${flags.map((flag) => `    - ${flag}\\n`).join('')}&#' ${manifest(name)}`);
const lastContainer = (name: string) => `$(crictl ps -a -q --name ${name} | head -1)`;
const logOf = (name: string) => lab.ssh('node-1', `crictl logs ${lastContainer(name)}`);
const exitCodeOf = async (name: string) =>
  JSON.parse(await lab.ssh('node-1', `crictl inspect ${lastContainer(name)}`)).status.exitCode;
const listNodes = () => lab.passUntil(lab.client.resource(nodes).list());
const createPod = (name: string) =>
  lab.passUntil(lab.client.resource(pods).create({ metadata: named(name), spec: podSpec }));
const phaseOf = async (name: string) => (await lab.passUntil(lab.client.resource(pods).get(named(name)))).status?.phase;
const isOn = (name: string) => lab.cluster.controlPlanes.holds.isOn(name);

it('runs a copy that hides an unchanged manifest, and the manifest again without it', async () => {
  await change(`sed s/--leader-elect/--lead/ ${manifest(scheduler)} > ${manifest(scheduler)}.bak`);
  expect(isOn(scheduler)).toBe(false);
  expect(await logOf(scheduler)).toContain('unknown flag: --lead');
  await change(`rm ${manifest(scheduler)}.bak; sleep 10`);
  expect(isOn(scheduler)).toBe(true);
});

describe('a mistake in a manifest', () => {
  // The messages and exit codes are those of Kubernetes 1.34.
  it.each([
    [api, '--foo', 1, 'Error: unknown flag: --foo'],
    [api, '--event-ttl=1d', 1, 'invalid argument "1d" for "--event-ttl" flag: time: unknown unit "d" in duration "1d"'],
    [api, '--service-node-port-range=5-2', 1, 'flag: end port cannot be less than start port: 5-2'],
    [
      api,
      '--disable-admission-plugins=ApplicationRights',
      1,
      'disable-admission-plugins plugin \\"ApplicationRights\\" is unknown',
    ],
    [
      api,
      `--tls-private-key-file=${pki}/ca.key`,
      1,
      '"command failed" err="tls: private key does not match public key"',
    ],
    [
      api,
      '--audit-policy-file=/etc/kubernetes/admin.conf',
      1,
      'open /etc/kubernetes/admin.conf: no such file or directory',
    ],
    [api, '--etcd-cafile=no', 255, 'error creating storage factory: open no: no such file or directory'],
    [manager, '--controllers=foo', 1, '\\"foo\\" is not in the list of known controllers'],
    [manager, '--client-ca-file=no', 1, 'unable to load client CA provider: open no: no such file or directory'],
    [scheduler, 'foo', 1, 'Error: "kube-scheduler" does not take any arguments, got ["foo"]'],
    [scheduler, '--kubeconfig=no', 1, '"command failed" err="stat no: no such file or directory"'],
  ])('ends %s with %s', async (name, flag, exitCode, message) => {
    await addFlags(name, flag);
    expect(await logOf(name)).toContain(message);
    expect([await exitCodeOf(name), isOn(name)]).toEqual([exitCode, false]);
  });

  it.each([
    ['s/:2379/:2378/', 'dial tcp 127.0.0.1:2378: connect: connection refused'],
    ['s#etcd/ca.crt#ca.crt#', 'x509: certificate signed by unknown authority'],
    ['s/apiserver-etcd-client/front-proxy-client/', 'tls: bad certificate'],
  ])('keeps the API server from etcd after %s', async (script, message) => {
    await change(`sed -i '${script}' ${manifest(api)}`);
    expect(await logOf(api)).toContain(message);
    await lab.advance(40_000);
    expect((await lab.status('node-1')).staticPods.find(({ component }) => component === api)?.message).toContain(
      'context deadline exceeded',
    );
    await expect(listNodes()).rejects.toThrow('the API server is down');
  });

  it("runs upstream's image, but no unknown tag", async () => {
    await change(`sed -i 's#image: .*#image: registry.k8s.io/kube-scheduler:v1.99.0#' ${manifest(scheduler)}`);
    expect(JSON.stringify(await lab.status('node-1'))).toMatch(/ErrImagePull|ImagePullBackOff/);
    await change(`sed -i s/v1.99.0/v1.34.1/ ${manifest(scheduler)}`);
    expect(await logOf(scheduler)).toContain('scheduler started');
  });

  it.each([
    ['sed -i s/6443/6444/ scheduler.conf', '6444: connect: connection refused'],
    ['sed -i /client-/d scheduler.conf', 'User "system:anonymous" cannot get resource "leases"'],
  ])('leaves the scheduler idle after %s', async (commandLine, message) => {
    await change(`cd /etc/kubernetes; ${commandLine}`);
    await addFlags(scheduler, '--v=2');
    expect(await logOf(scheduler)).toContain(message);
    expect(isOn(scheduler)).toBe(false);
  });
});

describe('a manifest that is moved away', () => {
  it('leaves pods Pending until the scheduler is back, also over a restart', async () => {
    await change(`mv ${manifest(scheduler)} /root`);
    await createPod('waiting');
    await lab.restart();
    await lab.advance(10_000);
    expect(await phaseOf('waiting')).toBe('Pending');
    await change(`mv /root/${scheduler}.yaml ${manifest(scheduler)}`);
    expect(await phaseOf('waiting')).toBe('Running');
  });

  it.each([api, 'etcd'])('stops the API quietly until %s is back', async (name) => {
    await addFlags(api, '--v=2');
    await change(`mv ${manifest(name)} /root`);
    if (name === api) await lab.restart();
    const logged = lab.log.length;
    await lab.advance(600_000);
    await expect(listNodes()).rejects.toThrow(`${name} is not serving on node-1`);
    expect(lab.log.slice(logged, logged + 3)).toEqual([]);
    await change(`mv /root/${name}.yaml ${manifest(name)}`);
    await createPod(name);
    await lab.advance(4000);
    expect(await phaseOf(name)).toBe('Running');
    expect((await listNodes()).items.flatMap(({ spec }) => spec?.taints ?? [])).toEqual([]);
  });

  it('stops the component on all control planes', async () => {
    await lab.passUntil(lab.cluster.controlPlanes.scale(3));
    const running = () => lab.cluster.controlPlanes.planes.filter((plane) => plane.runs('kube-scheduler')).length;
    await change(`mv ${manifest(scheduler)} /root`);
    expect(running()).toBe(0);
    await change(`mv /root/${scheduler}.yaml ${manifest(scheduler)}`);
    expect(running()).toBe(3);
    await lab.passUntil(lab.cluster.controlPlanes.scale(1));
  });
});

it("says once in the kubelet's journal that the API server is down, without the lab's advice", async () => {
  await change(`rm ${manifest(api)}; sleep 40`);
  const lines = (await lab.ssh('node-1', 'journalctl -u kubelet -n 3 | grep -o "the API server is down.*"')).trim();
  expect(lines).toBe('the API server is down: kube-apiserver is not serving on node-1');
});

describe('flags', () => {
  it("name the fields of the scheduler's --config that have no effect", async () => {
    const config = `{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, profiles: [],
      clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf, qps: 5}}`;
    const mount = '/[Pp]ath:/s#/scheduler.conf##; s/FileOrCreate/Directory/';
    await change(`echo '${config}' > /etc/kubernetes/scheduling.yaml; sed -i '${mount}' ${manifest(scheduler)}`);
    await addFlags(scheduler, '--config=/etc/kubernetes/scheduling.yaml');
    expect(isOn(scheduler)).toBe(true);
    expect((await logOf(scheduler)).match(/\S+(?= has no effect)/g)).toEqual(['profiles', 'clientConnection.qps']);
  });

  it('set the admission plugins and node ports until the repair', async () => {
    const createService = (nodePort: number) =>
      lab.passUntil(
        lab.client
          .resource(services)
          .create({ metadata: named(`port-${nodePort}`), spec: { type: 'NodePort', ports: [{ port: 80, nodePort }] } }),
      );
    await addFlags(
      api,
      '--service-node-port-range=20000-20009',
      '--disable-admission-plugins=DefaultTolerationSeconds',
      '--anonymous-auth=false',
    );
    expect((await logOf(api)).match(/\S+ has no effect/g)).toEqual(['--anonymous-auth has no effect']);
    await createService(20_001);
    await expect(createService(30_001)).rejects.toThrow('The range of valid ports is 20000-20009');
    expect((await createPod('intolerant')).spec.tolerations).toBeUndefined();
    await lab.repair('node-1');
    await createService(30_001);
    expect((await createPod('tolerant')).spec.tolerations).toHaveLength(2);
  });

  it('turn a controller off until the repair', async () => {
    await addFlags(manager, '--controllers=-replicaset');
    const labels = { app: 'web' };
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec } };
    const client = lab.client.resource(deployments);
    const status = () => lab.advance(5000).then(async () => (await lab.passUntil(client.get(named('web')))).status);
    await lab.passUntil(client.create({ metadata: named('web'), spec }));
    expect(await status()).toMatchObject({ observedGeneration: 1, unavailableReplicas: 1 });
    await lab.repair('node-1');
    expect(await status()).toMatchObject({ readyReplicas: 1 });
  });

  it('encrypt Secrets, which stay readable without the file', async () => {
    const providers = [{ aescbc: { keys: [{ name: 'key1', secret: btoa('0123456789abcdef') }] } }];
    const config = {
      apiVersion: 'apiserver.config.k8s.io/v1',
      kind: 'EncryptionConfiguration',
      resources: [{ resources: ['secrets'], providers }],
    };
    const store = async (name: string) => {
      await lab.passUntil(lab.client.resource(secrets).create({ metadata: named(name), data: { a: 'Yg==' } }));
      const { items } = await lab.cluster.controlPlanes.store.range({ key: `/registry/secrets/default/${name}` });
      return items.map(({ value }) => decodeText(value.bytes())).join();
    };
    await change(`echo '${JSON.stringify(config)}' > ${pki}/enc.yaml`);
    await addFlags(api, `--encryption-provider-config=${pki}/enc.yaml`);
    await lab.restart();
    expect(await store('sealed')).toMatch(/^k8s:enc:aescbc:v1:key1:/);
    await change(`rm ${pki}/enc.yaml; sed -i /encryption-provider/d ${manifest(api)}`);
    expect(await logOf(api)).toContain('a real cluster could not read /registry/secrets/default/sealed');
    await lab.repair('node-1');
    await lab.restart();
    expect((await lab.passUntil(lab.client.resource(secrets).get(named('sealed')))).data).toEqual({ a: 'Yg==' });
    expect(await store('plain')).toContain('Yg==');
  });

  it('write a bounded audit log without tokens', async () => {
    await change(`echo '{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: RequestResponse}]}' > ${pki}/policy.yaml
      sed -i /readOnly/d ${manifest(api)}`);
    await addFlags(
      api,
      `--audit-policy-file=${pki}/policy.yaml`,
      `--audit-log-path=${pki}/log/audit`,
      '--audit-log-maxsize=1',
    );
    const source = { auditId: 'a', uri: '/', userAgent: '', receivedMs: 0, sourceIps: [] };
    for (let count = 0; count < 5; count++) {
      const record = lab.cluster.apiServer
        .auditor?.()
        ?.begin(
          undefined,
          { verb: 'create', group: '', version: 'v1', resource: 'serviceaccounts', ...named('default') },
          source,
          false,
        );
      const metadata = { annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{"token":"private"}' } };
      record?.noteResponseObject({
        metadata,
        data: { 'token-secret': 'private' },
        padding: 'x'.repeat(400_000),
        status: { token: 'private' },
      });
      record?.end();
    }
    expect(await lab.ssh('node-1', `cd ${pki}/log; grep -Fc '"token":"REDACTED"' *`)).toBe('audit:1\naudit.1:2\n');
    expect(await lab.ssh('node-1', `grep -Fc private ${pki}/log/audit`)).toBe('0\n');
  });
});

it("can end a Fault that has stopped the API server's container", async () => {
  await addFlags(api, '--v=2');
  const client = lab.client.resource(faults);
  await lab.passUntil(client.create({ metadata: { name: 'off' }, spec: { type: 'NodeStopped', node: 'node-1' } }));
  await lab.advance(3000);
  await expect(listNodes()).rejects.toThrow('the API server is down');
  await lab.passUntil(client.delete({ name: 'off' }));
  await lab.advance(6000);
  expect((await listNodes()).items).toHaveLength(2);
});

it('keeps watches open when a repair takes over from a working API server', async () => {
  await addFlags(api, '--v=2');
  const onClose = vi.fn();
  const watch = lab.client.resource(pods).watch({}, { onEvents: () => undefined, onClose });
  await lab.repair('node-1');
  expect(onClose).not.toHaveBeenCalled();
  watch.dispose();
});
