// @module-tag cpu-bound
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { encodeText } from '../../../../src/base/index.ts';
import {
  configMaps,
  isNodeReady,
  nodeConfigs,
  nodes,
  pods,
  resourceRefs,
} from '../../../../src/kubernetes/api/index.ts';
import { DefaultFiles } from '../../../../src/lab/cluster/node-config/default-files.ts';
import { Disks } from '../../../../src/nodes/containers/index.ts';
import { nodeFiles } from '../../../../src/nodes/kubelet/index.ts';
import { subDisk } from '../../../../src/platform/index.ts';
import { NodeLab, startNodeLab } from './harness.ts';

const manifests = '/etc/kubernetes/manifests';
const lab = new NodeLab({});
const kept = { name: 'kept', namespace: 'default' };
const podYaml = (container: string) =>
  `{apiVersion: v1, kind: Pod, metadata: {name: own}, spec: {containers: [{name: a, ${container}}]}}`;
const inUse = async () => (await lab.client.resource(nodeConfigs).list()).items.map(({ metadata }) => metadata.name);

/** Changes a node's disk while the lab is off. */
async function onDisk(name: string, change: (files: ReturnType<typeof nodeFiles>) => void): Promise<void> {
  const { disk, clock } = lab.world;
  const fail = (error: unknown) => expect.unreachable(String(error));
  const disks = new Disks({ disk: subDisk(disk, 'volumes'), clock, onError: fail, onDamage: fail });
  change(nodeFiles((await lab.passUntil(disks.open('node', name))).volume, name, 'id', 0));
  await lab.passUntil(disks.close());
}

async function expectRepairs(name: string): Promise<void> {
  const uid = async () => (await lab.client.resource(nodeConfigs).get({ name })).metadata.uid;
  const before = await uid();
  await lab.repair(name);
  expect(await uid()).not.toBe(before);
  await lab.advance(15_000);
  const { kubelet, staticPods, changedFiles } = await lab.status(name);
  expect([kubelet, ...staticPods].filter(({ state }) => state !== 'Running')).toEqual([]);
  expect(changedFiles).toEqual([]);
  expect(isNodeReady(await lab.client.resource(nodes).get({ name }))).toBe(true);
  expect((await lab.client.resource(configMaps).get(kept)).metadata).toMatchObject(kept);
}

beforeAll(async () => {
  await onDisk('node-1', (files) => {
    files.makeFolders(manifests);
    // What hostPaths create.
    files.makeFolders('/var/lib/kubelet/config.yaml');
    files.writeFile('/etc/kubernetes/kubelet.conf', new Uint8Array());
    files.writeFile(`${manifests}/kube-apiserver.yaml`, encodeText('my notes\n'));
  });
  await lab.start();
  await lab.passUntil(lab.client.resource(configMaps).create({ metadata: kept }));
});
afterAll(() => lab.stop());

it("adds the files to an older lab's disk, keeps the user's, and goes on running", async () => {
  expect(await lab.ssh('node-1', `cd ${manifests}; sleep 5; cat kube-apiserver.yaml; ls | wc -l`)).toBe(
    'my notes\n4\n',
  );
  expect((await lab.client.resource(nodes).list()).items).toHaveLength(2);
  await lab.ssh('node-1', 'systemctl restart kubelet');
  expect((await lab.status('node-1')).kubelet).toEqual({ state: 'Running' });
  await expectRepairs('node-1');
  expect(await lab.ssh('node-1', 'find /var/backups -type f | xargs cat')).toBe('my notes\n');
  await lab.restart();
  expect(await inUse()).toEqual([]);
});

it('runs what a pod writes through a hostPath, and keeps it over a restart and a repair', async () => {
  const command = ['sh', '-c', `echo '${podYaml('image: nginx')}' > /k/manifests/own.yaml`];
  const containers = [{ name: 'a', image: 'busybox', command, volumeMounts: [{ name: 'k', mountPath: '/k' }] }];
  const volumes = [{ name: 'k', hostPath: { path: '/etc/kubernetes' } }];
  const spec = { nodeName: 'node-2', restartPolicy: 'Never' as const, containers, volumes };
  await lab.passUntil(lab.client.resource(pods).create({ metadata: kept, spec }));
  await lab.advance(15_000);
  await lab.restart();
  await expectRepairs('node-2');
  expect((await lab.status('node-2')).staticPods).toMatchObject([{ name: 'own-node-2' }]);
  expect(await lab.ssh('node-2', 'find /var/backups/drydock')).toBe('/var/backups/drydock\n');
});

it('repairs a node that the list of changed nodes has lost', async () => {
  await lab.ssh('node-1', 'rm /etc/default/kubelet');
  await lab.stop();
  await lab.world.disk.remove('volumes/changed-nodes.txt');
  await lab.start();
  await lab.repair('node-1');
  expect(await lab.ssh('node-1', 'ls /etc/default')).toBe('kubelet\n');
  await expect(lab.repair('node-3')).rejects.toThrow('not found');
});

it('leaves the kubelet running if a repair fails', async () => {
  await lab.ssh('node-1', 'true');
  vi.spyOn(DefaultFiles.prototype, 'restore').mockImplementationOnce(() => expect.unreachable());
  await expect(lab.repair('node-1')).rejects.toThrow();
  expect((await lab.status('node-1')).kubelet.state).toBe('Running');
});

it('starts with the API server down, says what is broken, and repairs it', async () => {
  await lab.ssh('node-1', 'rm -rf /etc /var/lib/kubelet');
  await lab.restart();
  await lab.advance(3000);
  await expect(lab.client.resource(nodes).list()).rejects.toThrow('repair-nodes');
  expect(lab.log.filter((line) => /^node-1|^Fix/.test(line))).toMatchInlineSnapshot(`
    [
      "node-1: the kubelet does not work: kubelet.service is disabled",
      "node-1: etcd does not work: there is no /etc/kubernetes/manifests/etcd.yaml",
      "node-1: kube-apiserver does not work: there is no /etc/kubernetes/manifests/kube-apiserver.yaml",
      "node-1: kube-controller-manager does not work: there is no /etc/kubernetes/manifests/kube-controller-manager.yaml",
      "node-1: kube-scheduler does not work: there is no /etc/kubernetes/manifests/kube-scheduler.yaml",
      "Fix this in \`drydock ssh NODE\`, or restore the nodes' configuration with: drydock repair-nodes",
    ]
  `);
  await lab.passUntil(lab.client.resource(nodeConfigs).delete({ name: 'node-1' }, { dryRun: ['All'] } as never));
  expect(await lab.ssh('node-1', 'systemctl is-active kubelet')).toBe('inactive\n');
  await expectRepairs('node-1');
  expect(await lab.ssh('node-1', 'cat /etc/hostname')).toBe('node-1\n');
});

it.each([
  'systemctl stop kubelet; rm -rf /*',
  'rm -r /etc/kubernetes /var/backups; ln -s kubernetes /etc/kubernetes; touch /var/backups',
  `cd ${manifests}; rm etcd.yaml; mkdir etcd.yaml; sleep 5; systemctl disable --now kubelet`,
  'ln -s /dev/null /etc/systemd/system/kubelet.service; echo KUBELET_ARGS=x > /etc/kubernetes/kubelet; service kubelet restart',
])('repairs `%s`', async (line) => {
  await lab.ssh('node-1', line);
  expect((await lab.status('node-1')).changedFiles).not.toEqual([]);
  await expectRepairs('node-1');
});

it('shows a component that runs without serving', async () => {
  await lab.ssh(
    'node-1',
    'sed -i s/:6443/:1/ /etc/kubernetes/scheduler.conf; crictl stop $(crictl ps -q --name sched); sleep 15',
  );
  const scheduler = (await lab.status('node-1')).staticPods.find(({ component }) => component === 'kube-scheduler');
  expect(scheduler).toMatchObject({ reason: 'NotServing', message: expect.stringMatching('connection refused') });
  await expectRepairs('node-1');
});

it('repairs a node whose disk is full', async () => {
  // Each hard link counts the bytes again, so this needs little memory.
  const fill =
    'for size in 1000000 10000 100 1; do head -c $size /dev/zero > $size; while ln $size f$((i++)); do :; done; done';
  const line = `rm -r /var/lib/kubelet; cd /tmp; (${fill}) 2>/dev/null; echo 12 > more`;
  expect(await lab.ssh('node-2', line)).toMatch('No space left on device');
  await expectRepairs('node-2');
  await lab.ssh('node-2', 'rm /tmp/*');
});

it('brings the API server back while its node is off', async () => {
  await lab.ssh('node-1', `rm ${manifests}/kube-apiserver.yaml`);
  await lab.advance(3000);
  await lab.passUntil(lab.cluster.stopNode('node-1'));
  await expect(lab.client.resource(nodes).list()).rejects.toThrow('repair-nodes');
  await lab.repair('node-1');
  expect((await lab.client.resource(nodes).list()).items).toHaveLength(2);
  lab.cluster.startNode('node-1');
});

it('restores the files without a quorum, and says what is left to do', async () => {
  const three = await startNodeLab({ controlPlanes: 3 });
  onTestFinished(() => three.stop());
  const setMembers = async (state: string) => {
    const members = three.client.resource(resourceRefs.RaftMember);
    for (const name of ['etcd-2', 'etcd-3']) await three.passUntil(members.patch({ name }, { spec: { state } }));
    await three.advance(15_000);
  };
  await three.ssh('node-2', 'echo x > /etc/default/kubelet; systemctl stop kubelet');
  await setMembers('Stopped');
  await expect(three.repair('node-2')).rejects.toThrow(/files are restored.*\/var\/backups\/drydock.*kubelet.*etcd/);
  expect((await three.status('node-2')).changedFiles).toEqual([]);
  await setMembers('Running');
  await three.repair('node-2');
  expect((await three.status('node-2')).kubelet.state).toBe('Running');
});

it('leaves a deleted node out after a restart if it has not joined', async () => {
  await lab.ssh('node-2', 'rm /var/lib/kubelet/config.yaml /etc/kubernetes/kubelet.conf');
  await lab.passUntil(lab.client.resource(nodes).delete({ name: 'node-2' }));
  await lab.restart();
  await lab.advance(15_000);
  expect((await lab.status('node-2')).kubelet.state).toBe('NotJoined');
  expect((await lab.client.resource(nodes).list()).items).toHaveLength(1);
  await expectRepairs('node-2');
});

it("moves copies of a component's manifest away, which would hide the restored one", async () => {
  await lab.ssh('node-1', `cd ${manifests}; cp etcd.yaml etcd.yaml.bak; cp etcd.yaml old; sleep 2`);
  expect((await lab.status('node-1')).changedFiles).toEqual([`${manifests}/etcd.yaml.bak`, `${manifests}/old`]);
  await expectRepairs('node-1');
  expect(await lab.ssh('node-1', 'find /var/backups -name etcd.yaml.bak -o -name old | wc -l')).toBe('2\n');
});

it("names a pasted character in a manifest, and in the kubelet's configuration", async () => {
  const paste = "printf 'kind:\u00a0Pod\\napiVersion: v1\\n' >";
  await lab.ssh('node-2', `${paste} ${manifests}/own.yaml; sleep 2`);
  expect((await lab.status('node-2')).staticPods).toMatchObject([{ message: expect.stringMatching('no-break space') }]);
  await lab.ssh('node-2', `${paste} /var/lib/kubelet/config.yaml; systemctl restart kubelet`);
  expect((await lab.status('node-2')).kubelet.message).toMatch('no-break space');
});

it('tells watchers of a repair before it answers', async () => {
  await lab.ssh('node-2', 'kubeadm reset -f');
  const states: string[] = [];
  const watch = lab.client.resource(nodeConfigs).watch(
    { fieldSelector: 'metadata.name=node-2' },
    {
      onEvents: (events) => void states.push(...events.map(({ object }) => object.status.kubelet.state)),
      onClose: () => undefined,
    },
  );
  await lab.advance(100);
  expect(states.at(-1)).toBe('NotJoined');
  await lab.repair('node-2');
  expect(states.at(-1)).toBe('Running');
  watch.dispose();
});
