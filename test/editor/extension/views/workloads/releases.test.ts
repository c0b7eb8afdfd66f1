// @module-tag mocks-vscode
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { inEnglish } from '../../../../../src/base/index.ts';
import type { ClusterSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { readAppliedSources } from '../../../../../src/editor/extension/editing/manifests/record-applied-files.ts';
import { createReleaseSummaries } from '../../../../../src/editor/extension/views/tree/release-summaries.ts';
import type { TreeSource, TreeTarget } from '../../../../../src/editor/extension/views/tree/tree-entry.ts';
import { treeChildren } from '../../../../../src/editor/extension/views/tree/tree-lines.ts';
import { readReleaseHistory } from '../../../../../src/editor/extension/views/workloads/release-history.ts';
import { showValues } from '../../../../../src/editor/extension/views/workloads/release-values.ts';
import { runAgain } from '../../../../../src/editor/extension/views/workloads/run-again.ts';
import { showHistory } from '../../../../../src/editor/extension/views/workloads/show-history.ts';
import { recreate } from '../../../../../src/project/apply/send/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import { open } from '../../cluster/other-cluster/any-server.ts';
import { runJob } from '../../editing/releases/run-job.ts';
import { asUser, changedLines, startLab, tools } from './window.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const { server, lab, openNamespace } = await startLab();
const patience = { timeout: 30_000 };
let count = 0;

const chart = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'values.yaml': 'color: red\nhosts: [a, b]\nenv: [{name: DB_PASSWORD, value: tr0ub4dor}]\n',
  'templates/all.yaml': `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  color: {{ .Values.color }}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
data:
  a: {{ .Values.password | b64enc }}
  b: {{ .Values.phrase | b64enc }}
{{- if .Values.job }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once, labels: {color: "{{ .Values.color }}"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}
{{- end }}
{{- if .Values.extra }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: extra}
{{- end }}
`,
};

/** The release `web` with two revisions, in a namespace of its own. */
async function install() {
  const namespace = `release-${++count}`;
  const run = await openNamespace(namespace);
  const folder = temporaryFolder();
  mkdirSync(path.join(folder, 'templates'));
  for (const [name, text] of Object.entries(chart)) writeFileSync(path.join(folder, name), text);
  const upgrade = (values: string) => run(`helm upgrade --install web ${folder} --set phrase=open-sesame,${values}`);
  await upgrade('password=first-pw1');
  await upgrade('password=second-pw2,color=blue,extra=true');
  const release = { name: 'web', namespace };
  const history =
    (session: ClusterSession = lab) =>
    () =>
      showHistory(tools, session, { release });
  return {
    namespace,
    release,
    run,
    upgrade,
    history,
    color: () => run('kubectl get cm/settings -o jsonpath={.data.color}'),
  };
}

/** Returns a function that gives the lines below a target, and the jobs that they have cost. */
function treeOf(session: ClusterSession) {
  const jobs: string[] = [];
  const counted: typeof runJob = (place, name, ...args) => {
    jobs.push(name);
    return runJob(place, name, ...args);
  };
  const summaryOf = createReleaseSummaries(counted, () => undefined);
  const source: TreeSource = {
    server: '',
    version: '',
    ...(session.other && { other: session.other }),
    resources: session.discovery.resources,
    reasons: [],
    reasonOf: () => undefined,
    text: inEnglish,
    nowMs: () => 0,
    limitOf: () => 100,
    summaryOf: (secret) => summaryOf(session, secret),
    objects(resource) {
      const informer = session.objects.informer(resource);
      return informer.hasSynced ? informer.lister.list() : undefined;
    },
  };
  const lines = (target: TreeTarget) => () =>
    treeChildren(target, 'id', source).map(({ label, description }) => `${label} ${description}`.trim());
  return { lines, jobs };
}

describe('the tree', () => {
  it.each(['the lab', 'another cluster'])('of %s shows a release in place of its Secrets', async (where) => {
    const { namespace, release, run } = await install();
    const { lines, jobs } = treeOf(where === 'the lab' ? lab : (await open(server, 'admin')).session);
    await expect
      .poll(lines({ kind: 'namespace', name: namespace }), patience)
      .toEqual(expect.arrayContaining(['Helm releases 1', 'Secrets 1']));
    await expect
      .poll(lines({ kind: 'releaseSecrets', release }), patience)
      .toEqual([
        expect.stringMatching(/^sh.helm.release.v1.web.v2/),
        expect.stringMatching(/^sh.helm.release.v1.web.v1/),
      ]);
    expect(jobs).toEqual([]);

    await expect
      .poll(lines({ kind: 'releases', namespace }), patience)
      .toEqual(['web deployed · revision 2 · shop-1.0.0']);
    await run('kubectl delete configmap settings');
    await expect
      .poll(lines({ kind: 'release', release }), patience)
      .toEqual([
        'Values',
        'extra ServiceAccount',
        expect.stringMatching(/^login Secret/),
        'settings ConfigMap · not in the cluster',
        'Stored revisions 2',
      ]);
    expect(jobs).toEqual(['summarizeRevision']);
  });

  it('says that a Secret with the labels of Helm holds no release', async () => {
    const run = await openNamespace('damaged');
    await run('kubectl create secret generic sh.helm.release.v1.web.v1 --from-literal=release=x');
    await run('kubectl label secret sh.helm.release.v1.web.v1 owner=helm name=web version=1 status=deployed');
    await expect
      .poll(treeOf(lab).lines({ kind: 'release', release: { name: 'web', namespace: 'damaged' } }), patience)
      .toEqual(['Values', 'release: not found', 'Stored revisions 1']);
  });
});

it('values hide what looks like a secret, and what a Secret has', async () => {
  const { release, namespace } = await install();
  const { opened } = await asUser(() => showValues(tools, lab, release));
  expect(opened[0]?.[0]?.replaceAll(namespace, 'NS')).toMatchInlineSnapshot(`
    "# Supplied values. *** hides what looks like a secret.
    # helm get values web -n NS
    color: blue
    extra: true
    password: '***'
    phrase: '***'
    ---
    # With the chart's own values.
    # helm get values web --all -n NS
    color: blue
    env: '***'
    extra: true
    hosts:
    - a
    - b
    password: '***'
    phrase: '***'
    "
  `);
});

describe('the history of a release', () => {
  it('shows a diff without secrets, and rolls back as Helm does', async () => {
    const { namespace, history, run, color } = await install();
    const sources = async () => JSON.stringify(await readAppliedSources(lab));
    expect(await sources()).toContain(namespace);
    const seen = await asUser(history(), ['revision 1', 'Roll back']);
    expect(seen.lists[0]?.slice(1)).toEqual([
      'revision 2 current · deployed · shop-1.0.0',
      'revision 1 superseded · shop-1.0.0',
    ]);
    expect(changedLines(seen.opened[0])).toMatchInlineSnapshot(`
      [
        "- color: blue",
        "- extra: true",
        "- password: '***1'",
        "- kind: ServiceAccount",
        "- metadata: {name: extra}",
        "- a: '***4'",
        "- color: blue",
        "+ password: '***3'",
        "+ a: '***6'",
        "+ color: red",
      ]
    `);
    expect(seen.opened.join()).not.toMatch(new RegExp(`-pw|sesame|${btoa('open-sesame')}`));
    expect(seen.questions).toEqual([
      expect.stringContaining(`Deleted: ServiceAccount extra\n\nhelm rollback web 1 -n ${namespace}`),
    ]);
    expect(await color()).toBe('red');
    expect(await run('helm history web')).toMatch(/\n2 .*superseded.*\n3 .*deployed.*Rollback to 1$/);
    expect(await sources()).not.toContain(namespace);
  });

  it('names the changes of others that a rollback overwrites', async () => {
    const { history, run, color } = await install();
    await run('kubectl patch cm/settings -p {"data":{"color":"green"}}');
    const seen = await asUser(history(), ['revision 1', 'Roll back']);
    expect(seen.questions).toEqual([expect.stringMatching(/overwritten in: ConfigMap settings\n.*--force-conflicts/s)]);
    expect(await color()).toBe('red');
  });

  it('writes nothing if the release has changed since it was listed', async () => {
    const { release, upgrade, color } = await install();
    const { entries } = await readReleaseHistory(tools, lab, release);
    await upgrade('password=third,color=pink');
    await expect(asUser(async () => entries[1]?.rollback?.run())).rejects.toThrow('release web has changed');
    expect(await color()).toBe('pink');
  });

  it('brings back a release that was uninstalled with its history', async () => {
    const { history, run, color } = await install();
    await run('helm uninstall web --keep-history');
    await asUser(history(), ['revision 2', 'Roll back']);
    expect(await color()).toBe('blue');
  });

  it('is only read in another cluster, which gets the command', async () => {
    const { namespace, history, color } = await install();
    const { session, asked } = await open(server, 'admin');
    const seen = await asUser(history(session), ['revision 1', 'Roll back']);
    expect(seen.told).toEqual([expect.stringContaining(`helm rollback web 1 -n ${namespace} --kube-context admin`)]);
    expect([asked, seen.opened.length, await color()]).toEqual([[], 1, 'blue']);
  });
});

it('a Job that has run again still belongs to Helm, whose next upgrade has no conflict', async () => {
  const { namespace, run, upgrade } = await install();
  await upgrade('password=a,job=true');
  await asUser(() =>
    runAgain({ run: recreate }, lab, { apiVersion: 'batch/v1', kind: 'Job', name: 'once', namespace }),
  );
  await upgrade('password=a,job=true,color=pink');
  expect(await run('kubectl get job/once -o jsonpath={.metadata.labels.color}')).toBe('pink');
});

it('the palette offers the releases and workloads that exist, though Argo CD is not installed', async () => {
  const { namespace, run } = await install();
  await run('kubectl create deployment api --image=nginx --replicas=0');
  const { lists, told } = await asUser(() => showHistory(tools, lab), [`web Helm release · ${namespace}`]);
  expect(lists[0]?.filter((line) => line.endsWith(namespace))).toEqual([
    `api Deployment · ${namespace}`,
    `web Helm release · ${namespace}`,
  ]);
  expect([lists[1]?.length, told]).toEqual([3, []]);
});
