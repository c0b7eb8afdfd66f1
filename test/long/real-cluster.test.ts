// @module-tag mocks-vscode
import { execFile } from 'node:child_process';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { apply, open } from '../editor/extension/cluster/other-cluster/any-server.ts';
import { startLabServer } from '../editor/extension/cluster/other-cluster/lab-server.ts';
import { describeAnyTarget } from '../editor/extension/views/real-cluster/any-target.ts';
import { buildProgram } from '../support/program.ts';
import { addNode, hasKubernetes, needsKubernetes, startKubernetes } from './kube-apiserver.ts';

vi.mock('vscode', () => import('../support/fake-vscode.ts'));

const patient = { timeout: 60_000, interval: 1000 };

describe('Kubernetes’ own control plane', needsKubernetes, async () => {
  if (!hasKubernetes) return it.skip('is not installed');
  const lab = await startLabServer();
  const { home } = lab;
  const program = await buildProgram();
  const { admin, stop, stopApiServer } = await startKubernetes(['job', 'persistentvolume-binder']);
  afterAll(() => stop());

  describeAnyTarget(lab, admin);

  describe('drydock why', () => {
    function why(...args: readonly string[]): Promise<string> {
      const flags = ['--kubeconfig', home.setContexts({ 'kind-study': admin }), '--context', 'kind-study'];
      const env = {
        HOME: home.folder,
        LANG: 'C',
        DRYDOCK_LAB: home.folder,
        DRYDOCK_KUBECONFIG: home.write('lab-kubeconfig', lab.host.kubeconfig),
      };
      return new Promise((resolve) =>
        execFile(process.execPath, [program.cliPath, 'why', ...flags, ...args], { env }, (error, output, errors) =>
          resolve(`${output}${errors}[exit ${error?.code ?? 0}]`.replace(/-[a-z0-9]{8,10}-[a-z0-9]{5}\b/g, '-…')),
        ),
      );
    }
    async function explain(namespace: string, awaited: string): Promise<string> {
      await expect.poll(() => why('-n', namespace), patient).toMatch(awaited);
      return why('-n', namespace);
    }
    async function deploy(namespace: string, container: object = {}, pod: object = {}, ...before: readonly object[]) {
      home.setContexts({ 'kind-study': admin });
      const { session } = await open({ home, admin }, 'kind-study');
      const [metadata, labels] = [{ name: 'web', namespace }, { app: 'web' }];
      const template = {
        metadata: { labels },
        spec: { containers: [{ name: 'web', image: 'tomcat:99', ...container }], ...pod },
      };
      await apply(session, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } });
      for (const object of before) await apply(session, { apiVersion: 'v1', metadata, ...object });
      await apply(session, {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata,
        spec: { selector: { matchLabels: labels }, template },
      });
      return session;
    }

    it('explains a cluster without nodes, and a mistyped selector', async () => {
      const session = await deploy(
        'empty',
        {},
        {},
        { kind: 'Service', spec: { selector: { app: 'wbe' }, ports: [{ port: 80 }] } },
      );
      const report = await explain('empty', 'empty: 2');
      await addNode(session.client, 'study-control-plane');
      expect(report).toMatchInlineSnapshot(`
        "Warning: service/web
          This Service reaches no pod.
          No pod matches its selector, but one label is almost the same.
          Service selects: app=wbe, but 1 pod has: app=web
          The editor offers: Change to app=web | Open manifest

        Warning: pod/web-… (deployment/web)
          No node can take this pod.
          The scheduler says: no nodes available to schedule pods
          The editor offers: Open manifest

        Problems found in the namespace empty: 2
        [exit 1]"
      `);
    });
    it('explains a pod that is too large', async () => {
      await deploy('large', { resources: { requests: { cpu: '64' } } });
      expect(await explain('large', 'exit 1')).toMatchInlineSnapshot(`
        "Warning: pod/web-… (deployment/web)
          No node has enough resources for this pod.
          It requests 64 CPUs; the most that is free on one node is 4.
          Free CPUs: study-control-plane: 4
          The editor offers: Request 2 CPUs | Open manifest

        Problems found in the namespace large: 1
        [exit 1]"
      `);
    });
    it('explains a node selector that names a node of the lab', async () => {
      await deploy('placed', {}, { nodeSelector: { 'kubernetes.io/hostname': 'node-2' } });
      expect(await explain('placed', 'exit 1')).toMatchInlineSnapshot(`
        "Warning: pod/web-… (deployment/web)
          No node matches this pod’s node selector or affinity.
          There is no node “node-2”. The nodes are: study-control-plane
          The pod selects: kubernetes.io/hostname=node-2
          The editor offers: Open manifest

        Problems found in the namespace placed: 1
        [exit 1]"
      `);
    });
    it('explains a missing storage class without offering the lab’s driver', async () => {
      const spec = {
        storageClassName: 'fast',
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
      };
      await deploy(
        'disk',
        { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
        { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'web' } }] },
        { kind: 'PersistentVolumeClaim', spec },
      );
      expect(await explain('disk', 'persistentvolumeclaim/web')).toMatchInlineSnapshot(`
        "Warning: persistentvolumeclaim/web
          The claim web is not bound to a volume.
          There is no StorageClass called “fast”.
          The editor offers: Open manifest

        Warning: pod/web-… (deployment/web)
          This pod waits for its claim web.
          There is no StorageClass called “fast”.
          Kubernetes says: 0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found
          This follows from persistentvolumeclaim/web.
          The editor offers: Open manifest

        Problems found in the namespace disk: 1
        [exit 1]"
      `);
    });
    it('explains a pod that admission refuses', async () => {
      await deploy('account', {}, { serviceAccountName: 'robot' });
      expect(await explain('account', 'exit 1')).toMatchInlineSnapshot(`
        "Warning: deployment/web
          The first pod was refused.
          The API server says: error looking up service account account/robot: serviceaccount "robot" not found
          The editor offers: Open manifest

        Problems found in the namespace account: 1
        [exit 1]"
      `);
    });
    it('gives no advice of the lab for a failed pull, whose status the test writes in place of a kubelet', async () => {
      const pods = (await deploy('pull')).client.resource(resourceRefs.Pod);
      const read = async () => (await pods.list({ namespace: 'pull' })).items[0];
      await expect.poll(async () => (await read())?.spec.nodeName, patient).toBe('study-control-plane');
      const state = { waiting: { reason: 'ErrImagePull', message: 'docker.io/library/tomcat:99: not found' } };
      const containerStatuses = [
        { name: 'web', image: 'tomcat:99', imageID: '', ready: false, restartCount: 0, state },
      ];
      const pod = await read();
      await pods.updateStatus({ ...pod, status: { ...pod?.status, containerStatuses } } as never);
      expect(await explain('pull', 'exit 1')).toMatchInlineSnapshot(`
        "Error: pod/web-… (deployment/web)
          There is no image called “tomcat:99”.
          The node says: docker.io/library/tomcat:99: not found
          The editor offers: Open manifest

        Problems found in the namespace pull: 1
        [exit 1]"
      `);
      expect(await why('-A')).not.toMatch(/\blab\b|placeholder|real cluster|kube-system|exit 2/);
    });
    it('does not tell the user to start the lab if that cluster is stopped', async () => {
      await stopApiServer();
      expect((await why()).replace(/:\d+/g, ':PORT')).toMatchInlineSnapshot(`
        "The connection to the server 127.0.0.1:PORT was refused - did you specify the right host or port?
        [exit 2]"
      `);
    });
  });
});
