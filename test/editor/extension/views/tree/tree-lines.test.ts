import { describe, expect, it } from 'vitest';
import { inEnglish, message } from '../../../../../src/base/index.ts';
import type { KubernetesObject, NodeConfig, ObjectRef } from '../../../../../src/kubernetes/api/index.ts';
import type { ServedResource } from '../../../../../src/editor/extension/cluster/connection/discovery.ts';
import { pluralOf } from '../../../../../src/editor/extension/views/tree/kind-folders.ts';
import type { TreeEntry, TreeSource, TreeTarget } from '../../../../../src/editor/extension/views/tree/tree-entry.ts';
import { treeChildren } from '../../../../../src/editor/extension/views/tree/tree-lines.ts';
import { nodeConfigReason, type Reason } from '../../../../../src/why/index.ts';

const resource = (group: string, name: string, kind: string, namespaced = true): ServedResource => ({
  group,
  version: 'v1',
  resource: name,
  kind,
  namespaced,
  verbs: new Set(['list', 'watch']),
});
const resources = [
  resource('', 'nodes', 'Node', false),
  resource('', 'namespaces', 'Namespace', false),
  resource('', 'pods', 'Pod'),
  resource('', 'configmaps', 'ConfigMap'),
  resource('', 'events', 'Event'),
  resource('apps', 'deployments', 'Deployment'),
  resource('coordination.k8s.io', 'leases', 'Lease'),
  resource('example.com', 'widgets', 'Widget'),
  resource('', 'persistentvolumes', 'PersistentVolume', false),
];
const ready = { conditions: [{ type: 'Ready', status: 'True' }] };

function source(objects: Readonly<Record<string, readonly object[]>>, limit = 100): TreeSource {
  return {
    server: 'https://127.0.0.1:6443',
    version: 'v1.36.0',
    resources,
    reasons: [],
    reasonOf: () => undefined,
    text: inEnglish,
    nowMs: () => Date.parse('2026-01-01T00:00:10Z'),
    summaryOf: () => undefined,
    limitOf: () => limit,
    objects: (asked) => objects[asked.kind] as readonly KubernetesObject[] | undefined,
  };
}
const pod = (name: string, nodeName: string | undefined, namespace = 'default') => ({
  kind: 'Pod',
  apiVersion: 'v1',
  metadata: { name, namespace, uid: name },
  spec: { containers: [{ name: 'a' }], ...(nodeName === undefined ? {} : { nodeName }) },
  status: {
    phase: nodeName === undefined ? 'Pending' : 'Running',
    ...(nodeName === undefined ? {} : ready),
    containerStatuses: nodeName === undefined ? [] : [{ name: 'a', ready: true, state: { running: {} } }],
  },
});
const say = (entry: TreeEntry) =>
  `${entry.icon} ${entry.label}${entry.description === '' ? '' : ` (${entry.description})`}${entry.expandable === 'no' ? '' : ' ▸'}`;
const check = (target: TreeTarget | undefined, from: TreeSource, expected: readonly string[]) =>
  expect(treeChildren(target, 'id', from).map(say)).toEqual(expected);

it('the tree says that the API server is down, and names the component unless a puzzle hides it', () => {
  const staticPods = [{ component: 'etcd', state: 'Missing', file: 'etcd.yaml' }];
  const config = {
    metadata: { name: 'node-1' },
    status: { kubelet: { state: 'Running' }, staticPods, changedFiles: [] },
  };
  const quiet = {
    ...source({ NodeConfig: [config] }),
    resources: [resource('lab.drydock.dev', 'nodeconfigs', 'NodeConfig', false)],
  };
  expect(treeChildren(undefined, '', quiet)[0]?.description).toBe('API server down');
  check({ kind: 'controlPlane' }, quiet, [
    'none kube-apiserver',
    'none etcd',
    'none kube-scheduler',
    'none kube-controller-manager',
  ]);
  check(
    { kind: 'controlPlane' },
    { ...quiet, reasons: [nodeConfigReason(config as unknown as NodeConfig) as Reason] },
    [
      'error kube-apiserver (stopped)',
      'error etcd (stopped)',
      'warning kube-scheduler (waits for the API server)',
      'warning kube-controller-manager (waits for the API server)',
    ],
  );
});

describe('the Cluster tree', () => {
  const cluster = source({
    Node: [
      { kind: 'Node', metadata: { name: 'node-2' }, spec: {}, status: {} },
      { kind: 'Node', metadata: { name: 'node-1' }, spec: {}, status: ready },
    ],
    Namespace: [
      { kind: 'Namespace', metadata: { name: 'kube-system' }, status: { phase: 'Active' } },
      { kind: 'Namespace', metadata: { name: 'team-a' }, status: { phase: 'Terminating' } },
      { kind: 'Namespace', metadata: { name: 'default' }, status: { phase: 'Active' } },
    ],
    Pod: [pod('web-2', 'node-1'), pod('web-1', 'node-1', 'team-a'), pod('wait', undefined)],
    Deployment: [
      {
        kind: 'Deployment',
        metadata: { name: 'web', namespace: 'default' },
        spec: { replicas: 2 },
        status: { readyReplicas: 2 },
      },
    ],
    ConfigMap: [],
    Event: [{ kind: 'Event', metadata: { name: 'e', namespace: 'default' } }],
    Widget: [{ metadata: { name: 'w', namespace: 'default' } }],
    Lease: [
      {
        metadata: { name: 'kube-scheduler', namespace: 'kube-system' },
        spec: { holderIdentity: 'node-1', renewTime: '2026-01-01T00:00:08Z', leaseDurationSeconds: 15 },
      },
      {
        metadata: { name: 'kube-controller-manager', namespace: 'kube-system' },
        spec: { holderIdentity: 'node-1', renewTime: '2025-12-31T23:59:00Z', leaseDurationSeconds: 15 },
      },
    ],
  });

  it('has four sections', () =>
    check(undefined, cluster, [
      'section Control plane (v1.36.0) ▸',
      'section Nodes (1/2 ready) ▸',
      'section Namespaces ▸',
      'section Cluster-wide ▸',
    ]));
  it('counts the pods of Kubernetes apart, as the graph does', () => {
    const Node = [{ kind: 'Node', metadata: { name: 'n' }, spec: {}, status: ready }];
    check({ kind: 'nodes' }, source({ Node, Pod: [pod('web', 'n'), pod('dns', 'n', 'kube-system')] }), [
      'node n (Ready · 1 pod +1 for Kubernetes) ▸',
    ]);
  });
  it('marks a namespace with a problem', () => {
    const reason = { health: 'error', object: { namespace: 'kube-system' }, short: message('crashed') } as Reason;
    expect(treeChildren({ kind: 'namespaces' }, '', { ...cluster, reasons: [reason] }).map(say)).toContain(
      'error kube-system (crashed) ▸',
    );
  });
  it('expands a lesson’s namespace, with a new id so that VS Code forgets that it was collapsed', () => {
    const [before, after] = [[], ['team-a']].map(
      (lessonNamespaces) => treeChildren({ kind: 'namespaces' }, '', { ...cluster, lessonNamespaces })[1],
    );
    expect([before?.expandable, after?.expandable]).toEqual(['collapsed', 'expanded']);
    expect(after?.id).not.toBe(before?.id);
  });
  it('translates how many replicas are ready', () => {
    const text: TreeSource['text'] = (english, ...values) => inEnglish(english.replace('ready', '준비됨'), ...values);
    const target = { kind: 'objects', resource: resource('apps', 'deployments', 'Deployment') } as const;
    expect(treeChildren(target, '', { ...cluster, text })[0]?.description).toBe('2/2 준비됨');
  });
  it('says whose lease has expired', () =>
    check({ kind: 'controlPlane' }, cluster, [
      'ok kube-apiserver (127.0.0.1:6443)',
      'ok etcd (behind the API server)',
      'ok kube-scheduler (Running)',
      'error kube-controller-manager (lease expired)',
    ]));
  it('says at once which part the user has stopped', () => {
    const fault = (component: string, phase: string) => ({
      spec: { type: 'ComponentStopped', component },
      status: { phase },
    });
    const broken = source({
      Fault: [fault('kube-scheduler', 'Active'), fault('kube-controller-manager', 'Ended'), fault('coredns', 'Active')],
    });
    check({ kind: 'controlPlane' }, { ...broken, resources: [resource('lab.drydock.dev', 'faults', 'Fault', false)] }, [
      'ok kube-apiserver (127.0.0.1:6443)',
      'ok etcd (behind the API server)',
      'error kube-scheduler (stopped)',
      'ok kube-controller-manager (Running)',
      'error coredns (stopped)',
    ]);
  });
  it('gives no component a state while faults are hidden', () => {
    const Fault = ['kube-scheduler', 'coredns'].map((component) => ({
      spec: { component },
      status: { phase: 'Active' },
    }));
    const stopped = { ...source({ Fault }), resources: [resource('lab.drydock.dev', 'faults', 'Fault', false)] };
    for (const broken of [stopped, cluster])
      check(
        { kind: 'controlPlane' },
        { ...broken, mayBeComponent: true },
        ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'].map((name) => `none ${name}`),
      );
  });
  it('lists nodes with their pods, and pods that wait for one', () =>
    check({ kind: 'nodes' }, cluster, [
      'node node-1 (Ready · 2 pods) ▸',
      'busy node-2 (NotReady · 0 pods)',
      'busy wait (Pending)',
    ]));
  it('does not count finished pods, but lets the user open their node', () =>
    check(
      { kind: 'nodes' },
      source({
        Node: [{ kind: 'Node', metadata: { name: 'node-1' }, spec: {}, status: ready }],
        Pod: ['Succeeded', 'Failed'].map((phase) => ({ ...pod(phase, 'node-1'), status: { phase } })),
      }),
      ['node node-1 (Ready · 0 pods) ▸'],
    ));
  it('lists the pods of a node', () =>
    check({ kind: 'node', name: 'node-1' }, cluster, ['ok web-1 (Running · team-a)', 'ok web-2 (Running)']));
  it('lists namespaces, the system\u2019s last', () =>
    check({ kind: 'namespaces' }, cluster, [
      'namespace default ▸',
      'namespace team-a (Terminating) ▸',
      'namespace kube-system ▸',
    ]));
  it('lists the kinds that a namespace has objects of', () =>
    check({ kind: 'namespace', name: 'default' }, cluster, [
      'folder Pods (2) ▸',
      'folder Deployments (1) ▸',
      'folder Widgets (1) ▸',
    ]));
  it('lists objects with the kind of what is custom', () => {
    expect(
      treeChildren(
        { kind: 'objects', resource: resource('example.com', 'widgets', 'Widget'), namespace: 'default' },
        'id',
        cluster,
      ).map((entry) => entry.ref),
    ).toEqual([{ apiVersion: 'example.com/v1', kind: 'Widget', namespace: 'default', name: 'w' }]);
  });
  it('shows a bounded number of lines', () =>
    check(
      { kind: 'objects', resource: resource('', 'pods', 'Pod') },
      source({ Pod: [pod('a', 'n'), pod('b', 'n'), pod('c', 'n')] }, 2),
      ['ok a (Running)', 'ok b (Running)', 'more Show more (1)'],
    ));
  it('says first in plain words what is wrong, also on the folder', () => {
    const object = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'wait' };
    const reason: Reason = {
      id: 'pending',
      health: 'warning',
      object,
      sentence: message('No node can take this pod.'),
      short: message('no node'),
      fixes: [],
    };
    const troubled = {
      ...cluster,
      reasons: [reason],
      reasonOf: (ref: ObjectRef) => (ref.name === 'wait' ? reason : undefined),
    };
    check({ kind: 'namespace', name: 'default' }, troubled, [
      'warning Pods (2) ▸',
      'folder Deployments (1) ▸',
      'folder Widgets (1) ▸',
    ]);
    const pods = treeChildren({ kind: 'nodes' }, 'id', troubled);
    expect(pods.map(say).at(-1)).toBe('warning wait (no node · Pending)');
    expect(pods.at(-1)?.tooltip).toBe('Pod default/wait\nNo node can take this pod.\nPending');
  });
  it('says to a screen reader what it is', () => {
    expect(treeChildren({ kind: 'node', name: 'node-1' }, 'id', cluster).map((entry) => entry.accessibleLabel)).toEqual(
      ['Pod web-1 Running team-a', 'Pod web-2 Running'],
    );
  });
  it('gives each line an id of its own', () => {
    const all = (target: TreeTarget | undefined, id: string): readonly string[] =>
      treeChildren(target, id, cluster).flatMap((entry) => [
        entry.id,
        ...(entry.target === undefined ? [] : all(entry.target, entry.id)),
      ]);
    const ids = all(undefined, '');
    expect(new Set(ids).size).toBe(ids.length);
  });
});

describe('the plural of a kind', () => {
  it('is the English one', () =>
    expect(['Pod', 'Ingress', 'NetworkPolicy', 'Endpoints', 'Gateway'].map(pluralOf)).toEqual([
      'Pods',
      'Ingresses',
      'NetworkPolicies',
      'Endpoints',
      'Gateways',
    ]));
});
