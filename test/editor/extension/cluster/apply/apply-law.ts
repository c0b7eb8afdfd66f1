import { execFile } from 'node:child_process';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { connectSession, type LabSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { fieldsOf } from '../../../../../src/project/apply/send/refused-fields.ts';
import { sendManifest, targetIn } from '../../../../../src/project/apply/send/send-manifest.ts';
import { changeLive } from '../../../../../src/editor/extension/views/why/change-live.ts';
import { annotationLastApplied } from '../../../../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../../../../src/kubernetes/client/index.ts';
import { runHere } from '../../../../support/run-here.ts';
import type { AnyServer } from '../other-cluster/any-server.ts';
import { kubeconfigOf } from '../other-cluster/home.ts';
import { itFindsChanges } from './changes-law.ts';
import { editsBy, hatDefinition } from './manifest-edits.ts';

const deployment = (name: string, container: object = {}, spec: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    paused: true,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name: 'c', image: 'nginx', ...container }] },
    },
    ...spec,
  },
});
const containersOf = (object: any) => object.spec.template.spec.containers;
const named = (manifest: any, name: string) => ({ ...manifest, metadata: { ...manifest.metadata, name } });

/** An object without its name, and without what the server counts or allocates. */
function comparable(object: any) {
  if (object === undefined) return undefined;
  const varies = /^(uid|resourceVersion|generation|creationTimestamp|managedFields|status|clusterIPs?|nodePort)$/;
  const json = JSON.stringify(object, (key, value) => (varies.test(key) ? undefined : value));
  return JSON.parse(json.replaceAll(object.metadata.name, 'NAME'));
}

/** The editor's Apply is `kubectl apply`, on every API server. With `realKubectl`, that program is the judge. */
export function describeApply({ home, admin }: AnyServer, numRuns: number, realKubectl?: string): void {
  const config = { ...JSON.parse(kubeconfigOf({ admin })), 'current-context': 'admin' };
  const kubeconfig = home.write('apply-kubeconfig', JSON.stringify(config));
  const shell = { cwd: home.folder, env: { HOME: home.folder, DRYDOCK_KUBECONFIG: kubeconfig }, startMs: 0 };
  let session: LabSession;
  let count = 0;

  const read = ({ apiVersion, kind, metadata }: any): Promise<any> =>
    unlessGone(session.get({ apiVersion, kind, name: metadata.name }));
  const editor = async (manifest: any, options: object = { force: true }) =>
    sendManifest(session, targetIn(session, await session.resourceOf(manifest), manifest), options);
  const fileOf = (manifest: object) => home.write('manifest.json', JSON.stringify(manifest));
  const kubectl = async (...args: string[]) => {
    const { exitCode, output } = await runHere(['kubectl', ...args], shell);
    if (exitCode !== 0) throw new Error(output);
    return output;
  };
  const real = (manifest: object) =>
    new Promise((resolve, reject) => {
      const args = ['--kubeconfig', kubeconfig, 'apply', '-f', fileOf(manifest)];
      execFile(realKubectl ?? '', args, shell, (error) => (error ? reject(error) : resolve(undefined)));
    });
  const ours = (manifest: object) => kubectl('apply', '-f', fileOf(manifest));
  const asReleased = (manifest: object) =>
    kubectl('apply', '--server-side', '--field-manager=drydock', '--force-conflicts', '-f', fileOf(manifest));
  const ways: Record<string, (manifest: any) => Promise<unknown>> = { editor, ours, real, asReleased };
  const judge = realKubectl === undefined ? ours : real;
  const succeeds = (sent: Promise<unknown>) =>
    sent.then(
      () => true,
      () => false,
    );

  /** Applies each version to two objects: to one in its own way, to the other with kubectl. */
  async function compareWithKubectl(edits: readonly { by: string; manifest: any }[]) {
    count++;
    for (const { by, manifest } of edits) {
      const [mixed, plain] = [named(manifest, `mixed-${count}`), named(manifest, `plain-${count}`)];
      const dryRun = await editor(mixed, { force: true, dryRun: 'All' }).catch(() => undefined);
      const isAccepted = await succeeds(judge(plain));
      expect([await succeeds(ways[by]!(mixed)), dryRun !== undefined]).toEqual([isAccepted, isAccepted]);
      if (by === 'asReleased' || !isAccepted) continue;
      const expected = comparable(await read(plain));
      expect(comparable(await read(mixed))).toEqual(expected);
      expect(comparable(dryRun?.object)).toEqual(expected);
    }
  }

  describe('Apply', () => {
    beforeAll(async () => {
      session = await connectSession(kubeconfig, 30_000, () => undefined);
      await editor(hatDefinition);
      await kubectl('wait', '--for=condition=Established', 'crd/hats.shop.example.com');
    });
    afterAll(() => session.dispose());

    itFindsChanges({ kubectl, fileOf, read, comparable }, numRuns);

    it('and its dry run end as if kubectl had applied all edits', async () => {
      const edits = editsBy(['editor', 'editor', 'ours', ...(realKubectl === undefined ? [] : ['real'])]);
      await fc.assert(fc.property(edits, compareWithKubectl), { numRuns, endOnFailure: true });
    });

    it('takes over an object that a release has applied on the server, and so does our kubectl', async () => {
      const edits = editsBy(['editor', 'ours']).map((all) => all.with(0, { ...all[0]!, by: 'asReleased' }));
      await fc.assert(fc.property(edits, compareWithKubectl), { numRuns, endOnFailure: true });
    });

    it.each([
      ['a deleted command', { command: ['nope'] }, {}, 'nope'],
      ['a renamed container', { name: 'first' }, { name: 'web' }, 'first'],
      [
        'a probe',
        { readinessProbe: { httpGet: { port: 80 } } },
        { readinessProbe: { tcpSocket: { port: 80 } } },
        'httpGet',
      ],
      [
        'a value',
        { env: [{ name: 'A', value: 'plain' }] },
        { env: [{ name: 'A', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }] },
        'plain',
      ],
    ])('leaves nothing of %s, and asks nothing', async (_, before, after, word) => {
      const unforced = (manifest: object) => editor(manifest, {});
      for (const [first, second] of [
        [judge, unforced],
        [unforced, judge],
        [asReleased, unforced],
      ] as const) {
        const name = `edited-${++count}`;
        await first(deployment(name, before));
        expect(JSON.stringify(await read(deployment(name)))).toContain(word);
        await second(deployment(name, after));
        expect(JSON.stringify(await read(deployment(name)))).not.toContain(word);
      }
    });

    it('applies ports that share a number as they are written, which kubectl does not', async () => {
      const [tcp, udp] = ['TCP', 'UDP'].map((protocol) => ({ name: protocol.toLowerCase(), port: 53, protocol }));
      const service = (ports: unknown[]) => named({ apiVersion: 'v1', kind: 'Service', spec: { ports } }, 'dns');
      for (const ports of [[tcp], [tcp, udp], [udp], [udp, tcp], [tcp, udp], [tcp]])
        expect((await editor(service(ports))).object).toMatchObject({ spec: { ports } });

      // A port of somebody else stays.
      const added = [{ op: 'add', path: '/spec/ports/-', value: udp }];
      await kubectl('patch', 'service', 'dns', '--type=json', '-p', JSON.stringify(added));
      expect((await editor(service([tcp]), {})).result).toBe('unchanged');
      const moved = { ...tcp, targetPort: 5353 };
      expect((await editor(service([moved]), {})).object).toMatchObject({ spec: { ports: [moved, udp] } });
    });

    it('applies the other lists whose items may share a merge key as they are written', async () => {
      const spread = (whenUnsatisfiable: string) => ({ topologyKey: 'zone', maxSkew: 1, whenUnsatisfiable });
      const version = (...indexes: number[]) => {
        const pick = <T>(...items: T[]) => indexes.map((index) => items[index]);
        const ports = pick<object>({ containerPort: 53 }, { containerPort: 53, protocol: 'UDP' });
        const manifest: any = deployment('shared-keys', {
          ports,
          env: pick({ name: 'A', value: '1' }, { name: 'A', value: '2' }),
        });
        Object.assign(manifest.spec.template.spec, {
          hostAliases: pick({ ip: '192.0.2.1', hostnames: ['a'] }, { ip: '192.0.2.1', hostnames: ['b'] }),
          topologySpreadConstraints: pick(spread('DoNotSchedule'), spread('ScheduleAnyway')),
        });
        return manifest;
      };
      for (const manifest of [version(0), version(0, 1), version(1), version(1, 0), version(0)]) {
        expect((await editor(manifest)).object).toMatchObject(manifest);
        expect((await editor(manifest)).result).toBe('unchanged');
      }
    });

    it('repairs an object in which a release has left two containers', async () => {
      await ours(deployment('twice', { name: 'first' }));
      const manifest = deployment('twice', { name: 'second' });
      const options = { type: 'application/apply-patch+yaml', fieldManager: 'drydock', force: true } as const;
      const deployments = session.client.resource(await session.resourceOf(manifest));
      expect(
        containersOf(await deployments.patch({ namespace: 'default', name: 'twice' }, manifest, options)),
      ).toHaveLength(2);
      const { object } = await editor(deployment('twice', { name: 'third' }), {});
      expect(containersOf(object).map(({ name }: any) => name)).toEqual(['third']);
      expect(object.metadata.managedFields?.map(({ manager }) => manager)).not.toContain('drydock');
      expect((await editor(deployment('twice', { name: 'third' }), {})).result).toBe('unchanged');
    });

    it('keeps the labels of a namespace that a release has made for a lesson', async () => {
      const namespace = (labels: object) => ({
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'old', labels },
      });
      await asReleased(namespace({ 'lab.drydock.dev/lesson': 'old' }));
      const { object } = await editor(namespace({ team: 'a' }), {});
      expect(object.metadata.labels).toMatchObject({ 'lab.drydock.dev/lesson': 'old', team: 'a' });
    });

    it.each(['editor', 'asReleased'])('keeps the fields of others that the file never named (%s)', async (by) => {
      const name = `scaled-${++count}`;
      await ways[by]!(deployment(name, { resources: {} }));
      await kubectl('scale', 'deployment', name, '--replicas=5');
      await kubectl('set', 'resources', 'deployment', name, '--limits=cpu=1');
      const { object }: any = await editor(deployment(name, { image: 'httpd', resources: {} }), {});
      expect(object.spec.replicas).toBe(5);
      expect(containersOf(object)).toMatchObject([{ image: 'httpd', resources: { limits: { cpu: '1' } } }]);
    });

    it('changes or removes a field of someone else only by force', async () => {
      await editor(deployment('owned', {}, { replicas: 2 }));
      await kubectl('scale', 'deployment', 'owned', '--replicas=5');
      for (const spec of [{ replicas: 2 }, {}])
        await expect(editor(deployment('owned', { image: 'httpd' }, spec), {})).rejects.toThrow(
          'Apply failed with 1 conflict: conflict with "kubectl" with subresource "scale" using apps/v1: .spec.replicas',
        );
      expect(containersOf(await read(deployment('owned')))[0].image).toBe('nginx');
      expect((await editor(deployment('owned', {}, { replicas: 5 }), {})).result).toBe('configured');
      expect((await editor(deployment('owned', {}, { replicas: 3 }))).object).toMatchObject({ spec: { replicas: 3 } });
    });

    it('changes a field of an object without managers only by force', async () => {
      const map = (data: object) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'unmanaged' }, data });
      await kubectl('create', '-f', fileOf(map({ a: '1' })));
      await kubectl('patch', 'configmap', 'unmanaged', '--type=merge', '-p', '{"metadata":{"managedFields":[{}]}}');
      await expect(editor(map({ a: '2', b: '2' }), {})).rejects.toThrow(
        /1 conflict: .*"before-first-apply".*: .data.a$/,
      );
    });

    it('warns once of an object that was never applied, as kubectl does', async () => {
      await kubectl('create', '-f', fileOf(deployment('created', { command: ['nope'] })));
      const { object, warning } = await editor(deployment('created'), {});
      expect([containersOf(object)[0].command, warning]).toEqual([['nope'], 'never applied']);
      expect((await editor(deployment('created'), {})).warning).toBeUndefined();
    });

    it('warns of an object that is being deleted, as kubectl does', async () => {
      const map = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'leaving', finalizers: ['a.example/b'] } };
      await editor(map, {});
      await kubectl('delete', 'configmap', 'leaving', '--wait=false');
      expect((await editor(map, {})).warning).toBe('being deleted');
      await kubectl('patch', 'configmap', 'leaving', '--type=merge', '-p', '{"metadata":{"finalizers":null}}');
    });

    it('follows a file that is too large for the annotation, and warns of it', async () => {
      const map = (data: object) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'large' }, data });
      const large = '한'.repeat(100_000);
      const seen = [];
      for (const data of [{ a: large }, { b: '' }, { c: large }, { d: large }, { d: large }, { e: '' }]) {
        const { result, warning } = await editor(map(data), {});
        seen.push([Object.keys((await read(map({}))).data), result, warning].join(' ').trim());
      }
      expect(seen).toEqual([
        'a created too large',
        'b configured',
        'c configured too large',
        'd configured too large',
        'd unchanged too large',
        'e configured',
      ]);
    });

    it.each([
      [{ imagee: 'x' }, 'spec.template.spec.containers[0].imagee'],
      [{ name: undefined }, 'spec.template.spec.containers[0].name'],
      [{ args: 'x' }, 'spec.template.spec.containers.args'],
    ])('names the field of the mistake %j in an edit', async (container, field) => {
      await editor(deployment('wrong'));
      const error = await editor(JSON.parse(JSON.stringify(deployment('wrong', container)))).catch((thrown) => thrown);
      expect(fieldsOf(error).map((cause) => cause.field)).toEqual([field]);
      expect(error.message).not.toContain(annotationLastApplied);
    });

    it.each([{ apiVersion: 'apps/v1beta1' }, { metadata: { name: 'odd', annotations: ['a'] } }, { metadata: null }])(
      'refuses %j',
      async (change) => {
        await editor(deployment('odd'));
        await expect(editor({ ...deployment('odd'), ...change })).rejects.toHaveProperty('status.status', 'Failure');
      },
    );

    it('takes a version that is served but not preferred', async () => {
      const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'none' };
      const head = { apiVersion: 'autoscaling/v1', kind: 'HorizontalPodAutoscaler', metadata: { name: 'old' } };
      await judge({ ...head, spec: { scaleTargetRef, minReplicas: 2, maxReplicas: 3 } });
      const { object } = await editor({ ...head, spec: { scaleTargetRef, maxReplicas: 4 } }, {});
      expect(object).toMatchObject({ spec: { minReplicas: 1, maxReplicas: 4 } });
    });

    it('follows the file after a fix has changed only the live object', async () => {
      const withPort = (containerPort: number) => deployment('fixed', { ports: [{ containerPort }] });
      await judge(withPort(81));
      const path = ['spec', 'template', 'spec', 'containers', 0, 'ports', 0, 'containerPort'];
      await changeLive(session, { apiVersion: 'apps/v1', kind: 'Deployment', name: 'fixed' }, [{ path, value: 80 }]);
      await judge(withPort(8080));
      expect(containersOf(await read(withPort(0)))[0].ports).toEqual([{ containerPort: 8080, protocol: 'TCP' }]);
    });
  });
}
