// @module-tag cpu-bound
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { type ByteReader, createBytePipe, decodeText, encodeText } from '../../../../src/base/index.ts';
import {
  namespaces,
  networkPolicies,
  type Pod,
  podSummary,
  pods,
  services,
} from '../../../../src/kubernetes/api/index.ts';
import type { KubeletConnection } from '../../../../src/kubernetes/client/index.ts';
import { type NodeLab, startNodeLab } from './harness.ts';

const file = '/etc/kubernetes/manifests/shop.yaml';
const mirror = { namespace: 'default', name: 'shop-node-2' };
const containerId = '$(crictl ps -lq --name front)';
const attempts = `for id in $(crictl ps -q --name front); do crictl inspect -o go-template --template '{{.status.metadata.attempt}}' $id; done`;
let lab: NodeLab;

const manifest = (more = '', namespace = 'default') => `apiVersion: v1
kind: Pod
metadata: {name: shop, namespace: ${namespace}, labels: {app: shop}}
spec:
  containers:
  - name: front
    image: nginx
${more}`;
const ssh = (line: string) => lab.ssh('node-2', line);
const save = (text: string, path = file) => ssh(`cat <<EOF >${path}\n${text}\nEOF\nsleep 5`);
const getMirror = (): Promise<Pod> => lab.passUntil(lab.client.resource(pods).get(mirror));
const listed = async (namespace = 'default') =>
  (await lab.passUntil(lab.client.resource(pods).list({ namespace }))).items.map(
    (pod) => `${pod.metadata.name} ${podSummary(pod).status} ${podSummary(pod).restarts}`,
  );
const states = async () =>
  (await lab.status('node-2'))?.staticPods?.map(({ state, reason, message }) => [state, reason, message]);
const setFlags = (flags: string) =>
  ssh(`echo 'KUBELET_ARGS="${flags}"' >/etc/kubernetes/kubelet; systemctl restart kubelet; sleep 5`);

beforeAll(async () => {
  lab = await startNodeLab();
});
beforeEach(async () => void (await ssh(`rm -f ${file}; sleep 35`)));
afterAll(() => lab.stop());

it('reads a manifest only when its writer has closed it', async () => {
  const writeSlowly = (first: string, rest: string) =>
    ssh(`{ echo '${first}'; sleep 40; crictl ps -q --name front | wc -l >&2; echo '${rest}'; } >${file}; sleep 20`);
  expect(await writeSlowly(manifest(), '')).toBe('0\n');
  expect(await writeSlowly('', manifest())).toBe('1\n');
  expect(await listed()).toEqual(['shop-node-2 Running 0']);
});

it('a static pod follows its file, and outlives its mirror pod and its container', async () => {
  await save(manifest());
  await setFlags('--pod-manifest-path=/etc/kubernetes/manifests/');
  const first = await getMirror();
  expect(first.metadata.labels).toEqual({ app: 'shop' });
  await lab.passUntil(lab.client.resource(pods).delete(mirror));
  await lab.advance(400);
  expect((await getMirror()).metadata.uid).not.toBe(first.metadata.uid);
  expect(await listed()).toEqual(['shop-node-2 Running 0']);
  expect(await ssh(`crictl stop ${containerId} >/dev/null; sleep 20; ${attempts}`)).toBe('1\n');
  expect(await listed()).toEqual(['shop-node-2 Running 1']);
  expect(await ssh(`mv ${file} /tmp; sleep 20; ${attempts}`)).toBe('');
  expect(await listed()).toEqual([]);
  expect(await ssh(`mv /tmp/shop.yaml ${file}; sleep 20; ${attempts}`)).toBe('0\n');
});

it("logs, exec and port-forward go through the mirror pod, and the pod has the kubelet's DNS settings", async () => {
  await setFlags('--cluster-dns=10.1.2.3 --cluster-domain=my.lab');
  await save(manifest());
  const pod = { ...mirror, uid: (await getMirror()).metadata.uid };
  const kubelet = lab.cluster.kubelets.connect('node-2') as KubeletConnection;
  const read = async (reader: ByteReader) => decodeText((await lab.passUntil(reader.read())) ?? new Uint8Array());
  const output = createBytePipe();
  void kubelet.exec(pod, 'front', ['cat', '/etc/resolv.conf'], { tty: false, stdout: output.writer });
  expect(await read(output.reader)).toBe(
    'search default.svc.my.lab svc.my.lab my.lab\nnameserver 10.1.2.3\noptions ndots:5\n',
  );
  const { reader, writer } = await lab.passUntil(kubelet.portForward(pod, 80));
  void writer.write(encodeText('GET /?forwarded HTTP/1.0\r\n\r\n'));
  expect(await read(reader)).toMatch(/^HTTP\/1.1 200/);
  await lab.advance(100);
  expect(await read(await kubelet.readLog(pod, 'front', { tailLines: 1 }))).toMatch(/forwarded/);
});

it('Services and network policies find a static pod by its mirror', async () => {
  await save(manifest());
  const spec = { selector: { app: 'shop' }, ports: [{ port: 80 }] };
  const service = await lab.passUntil(
    lab.client.resource(services).create({ apiVersion: 'v1', kind: 'Service', metadata: mirror, spec }),
  );
  const ask = () => lab.ssh('node-1', `sleep 2; curl -sm 2 -o /dev/null -w '%{http_code}' ${service.spec.clusterIP}`);
  expect(await ask()).toBe('200');
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: mirror };
  await lab.passUntil(
    lab.client.resource(networkPolicies).create({ ...policy, spec: { podSelector: { matchLabels: spec.selector } } }),
  );
  expect(await ask()).toBe('000');
});

it('tells why a static pod does not run, or has no mirror pod', async () => {
  await save(manifest('    command: [sh, -c, "echo first; echo last; exit 3"]'));
  expect(await states()).toEqual([['Failed', 'CrashLoopBackOff', 'last']]);
  await save(manifest('  volumes: [{name: v, hostPath: {path: /none, type: File}}]'));
  expect(await states()).toEqual([
    [
      'Failed',
      'FailedMount',
      'MountVolume.SetUp failed for volume "v" : hostPath type check failed: /none is not a file',
    ],
  ]);
  await save(manifest('', 'later'));
  expect(await ssh('sleep 30; journalctl -u kubelet | grep -c "Failed creating a mirror pod"')).toBe('1\n');
  expect(await states()).toEqual([['Running', 'NoMirrorPod', 'namespaces "later" not found']]);
  await lab.passUntil(
    lab.client
      .resource(namespaces)
      .create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'later' }, spec: {} }),
  );
  await lab.advance(11_000);
  expect(await listed('later')).toEqual(['shop-node-2 Running 0']);
  expect(await states()).toEqual([['Running', '', '']]);
});

it('the kubelet replaces what crictl removes, and runs init containers again in a new sandbox', async () => {
  await save(manifest('  initContainers: [{name: init, image: busybox, command: ["true"]}]'));
  const podId = '$(crictl -r unix:///run/x.sock pods -q --label app=shop)';
  const run = async (line: string) => (await ssh(`${line}; sleep 45; ${attempts}`)).replace(/\w{64}/g, 'ID');
  expect(await run(`crictl rm ${containerId} xyz || crictl rmp ${podId} || crictl stop ''`)).toBe(
    `crictl: container "ID" is running, please stop it first
crictl: container "xyz" not found. Take its ID from: crictl ps -a
crictl: pod sandbox "ID" is running, please stop it first
crictl: ID cannot be empty\n0\n`,
  );
  expect(await run(`crictl rm -f ${containerId}`)).toBe('ID\n1\n');
  expect(await run(`crictl rmp -f ${podId}`)).toBe('Removed sandbox ID\n2\n');
  expect(await run(`crictl stopp ${podId}`)).toBe('Stopped sandbox ID\n3\n');
  expect((await getMirror()).status?.initContainerStatuses?.[0]?.restartCount).toBe(2);
  expect(await ssh(`crictl inspectp -o yaml ${podId} | grep -o 'SANDBOX.*'`)).toBe('SANDBOX_READY\nSANDBOX_NOTREADY\n');
  expect(await run(`rm ${file}; sleep 5; echo ${podId}`)).toBe('\n');
});

it('crictl restarts a built-in component, which stays listed for a minute', async () => {
  const list = "crictl ps -a --name scheduler | grep -oE 'Running|Exited'";
  const line = `crictl stop $(crictl ps -q --name scheduler) >/dev/null; sleep 5; ${list}; sleep 60; ${list}`;
  expect(await lab.ssh('node-1', line)).toBe('Running\nExited\nRunning\n');
});

it('a static pod can come from a web server, and stays while that fails', async () => {
  await save(manifest(), '/srv/pod.yaml');
  const server = `    volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}]
  hostNetwork: true
  volumes: [{name: v, hostPath: {path: /srv}}]`;
  await save(manifest(server, 'kube-public'));
  await setFlags('--manifest-url=http://localhost/pod.yaml');
  expect((await getMirror()).metadata.labels).toEqual({ app: 'shop' });
  const ids = await ssh('crictl ps -q');
  expect(await ssh('systemctl restart kubelet; sleep 5; crictl ps -q')).toBe(ids);
  expect(await ssh("rm /srv/pod.yaml; sleep 45; journalctl -u kubelet | grep -o '\"Failed to read pods.*'")).toBe(
    '"Failed to read pods from URL" err="http://localhost/pod.yaml: 404 Not Found"\n',
  );
  expect(await listed()).toEqual(['shop-node-2 Running 0']);
  await ssh(`echo '{apiVersion: v1, kind: PodList, items: []}' >/srv/pod.yaml; sleep 25`);
  expect(await listed()).toEqual([]);
});
