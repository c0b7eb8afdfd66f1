// @module-tag mocks-vscode
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { LogOutputChannel } from 'vscode';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { createDeferred, Emitter } from '../../../../../src/base/index.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import type { Cluster, ClusterChange } from '../../../../../src/editor/extension/cluster/lab/cluster-lifecycle.ts';
import { createLanguageAnswers } from '../../../../../src/editor/extension/editing/language/language-answers.ts';
import { createLessonReach } from '../../../../../src/editor/extension/course/scene/lesson-reach.ts';
import { createChosenCluster } from '../../../../../src/editor/extension/cluster/other-cluster/chosen-cluster.ts';
import { startPortForward } from '../../../../../src/editor/extension/views/objects/port-forward.ts';
import { createReasons } from '../../../../../src/editor/extension/views/why/reasons.ts';
import { apply, configMap, describeAnyServer, open } from './any-server.ts';
import { startLabServer } from './lab-server.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const server = await startLabServer();
const { home } = server;

describeAnyServer(server);

const pod = (name: string, image: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name, image }] },
});

it('runs a command after a question, forwards a port, and follows a log', async () => {
  const { session, asked } = await open(server, 'admin');
  await apply(session, pod('web', 'nginx'));
  const pods = session.objects.informer(resourceRefs.Pod).lister;
  await expect.poll(() => pods.get('default', 'web')?.status?.phase).toBe('Running');
  expect(await createLessonReach(session).runInPod('default', 'web', ['hostname'])).toBe('web\n');
  const { transport } = session;
  const podOf = () => ({ namespace: 'default', name: 'web' });
  const forward = await startPortForward({ transport, podOf, podPort: 80, localPort: 0, onError: () => undefined });
  onTestFinished(() => forward.dispose());
  let log = '';
  transport.stream('/api/v1/namespaces/default/pods/web/log?follow=true', {
    onText: (text) => (log += text),
    onClose: () => undefined,
  });
  await expect.poll(async () => (await fetch(`http://127.0.0.1:${forward.localPort}/?hello`)).status).toBe(200);
  await expect.poll(() => log).toContain('GET /?hello');
  expect(asked).toEqual(['create pods/web', 'connect pods/web']);
});

it('is not taken for the lab: it has no faults, and none can be made', async () => {
  const { session, asked } = await open(server, 'admin');
  expect(session.discovery.resources.filter(({ group }) => group === 'lab.drydock.dev')).toEqual([]);
  const fault = { metadata: { name: 'x' }, spec: {} } as never;
  await expect(session.client.resource(resourceRefs.Fault).create(fault)).rejects.toThrow('faults belong to the lab');
  expect(asked).toEqual([]);
});

describe('the choice', () => {
  function create() {
    vi.stubEnv('KUBECONFIG', path.join(home.folder, '.kube', 'config'));
    const lab = { state: 'stopped', onDidChange: new Emitter<ClusterChange>().event, start: vi.fn() };
    const chosen = createChosenCluster(
      lab as unknown as Cluster,
      { warn: () => undefined } as unknown as LogOutputChannel,
    );
    onTestFinished(() => {
      chosen.dispose();
      answerQuestionsWith(undefined);
      vi.unstubAllEnvs();
    });
    return { lab, chosen };
  }

  it('starts no lab, names the cluster in each question, and sends nothing after the choice has changed', async () => {
    const { lab, chosen } = create();
    const session = await chosen.choose({ context: 'admin' });
    const asked = createDeferred<string>();
    const answer = createDeferred<string>();
    answerQuestionsWith(({ message }) => {
      asked.resolve(message);
      return answer.promise as never;
    });
    const writing = apply(session, configMap('pending'));
    expect(await asked.promise).toBe('admin: Create configmaps/pending?');
    const next = await chosen.choose({ context: 'admin' });
    answer.resolve('Create');
    await expect(writing).rejects.toThrow('admin is no longer connected. Nothing was sent.');
    await expect(next.get({ apiVersion: 'v1', kind: 'ConfigMap', name: 'pending' })).rejects.toThrow('not found');
    chosen.chooseLab();
    expect([chosen.state, chosen.session, lab.start.mock.calls]).toEqual(['stopped', undefined, []]);
  });

  it('sends nothing while the user types', async () => {
    const { chosen } = create();
    const { transport } = await chosen.choose({ context: 'admin' });
    const sent = [vi.spyOn(transport, 'request'), vi.spyOn(transport, 'get')];
    const answers = createLanguageAnswers(chosen);
    expect(await answers.dryRun({ manifest: configMap('draft'), uri: 'file:///a.yaml' })).toEqual({});
    expect(await answers.liveObjects({ kind: 'Secret' })).toEqual({});
    expect(sent.flatMap(({ mock }) => mock.calls as unknown[])).toEqual([]);
  });

  it('says why a pod does not run, and does not speak of the lab', async () => {
    await apply((await open(server, 'admin')).session, pod('typo', 'no-such-image'));
    const { chosen } = create();
    await chosen.choose({ context: 'admin' });
    const nothing = { reasons: [], clear: () => undefined, onDidChange: new Emitter<void>().event } as never;
    const reasons = createReasons(chosen, nothing, nothing, nothing, async () => undefined);
    onTestFinished(() => reasons.dispose());
    const typo = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'typo' };
    await expect.poll(() => reasons.of(typo)?.id).toBe('image-name');
  });

  it('stays with a cluster that cannot be used, and says what to do', async () => {
    const { lab, chosen } = create();
    const { cluster, user } = server.admin;
    home.setContexts({
      admin: server.admin,
      gone: { cluster: { ...cluster, server: 'https://127.0.0.1:1' }, user },
      expired: { cluster, user: { token: 'expired' } },
    });
    await expect(chosen.choose({ context: 'gone' })).rejects.toThrow(
      'gone does not answer. Check your network, and that the cluster runs. (dial tcp 127.0.0.1:1: connect: connection refused)',
    );
    await expect(chosen.choose({ context: 'expired' })).rejects.toThrow(
      'The login to expired has failed or expired. Log in as you do for kubectl, then try again. (Unauthorized)',
    );
    expect([chosen.state, chosen.other?.choice.context]).toEqual(['stopped', 'expired']);
    home.setContexts({ admin: server.admin, expired: server.admin });
    expect([(await chosen.start()).other?.name, chosen.state, lab.start.mock.calls]).toEqual([
      'expired',
      'running',
      [],
    ]);
  });
});
