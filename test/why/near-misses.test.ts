import { beforeAll, expect, it } from 'vitest';
import { isPodReady, type KubernetesObject } from '../../src/kubernetes/api/index.ts';
import { createClient } from '../../src/kubernetes/client/index.ts';
import {
  asNew,
  type Fix,
  needsNewObject,
  type Reason,
  type ViewedKinds,
  viewedResources,
  withChanges,
} from '../../src/why/index.ts';
import { type Clinic, openClinic, say, tell } from './clinic.ts';
import { factsOf } from './expect-cause.ts';
import { nearMissApps } from './near-miss-apps.ts';

const apps = Object.entries(nearMissApps);
let told: readonly Reason[];
const fixed = new Set<string>();
let stillBroken: readonly string[];

async function press({ client, lab, apply }: Clinic, fix: Fix): Promise<void> {
  if (fix.kind === 'create') await apply(JSON.stringify(fix.manifest));
  if (fix.kind !== 'change') return;
  const objects = client.resource<KubernetesObject>(viewedResources[fix.object.kind as keyof ViewedKinds]);
  const changed = withChanges(await lab.passUntil(objects.get(fix.object)), fix.changes);
  if (!needsNewObject(fix.object, fix.changes)) return void (await lab.passUntil(objects.update(changed)));
  await lab.passUntil(objects.delete(fix.object, { gracePeriodSeconds: 0 }));
  await lab.passUntil(objects.create(asNew(changed)));
}

/** Sends each app's request with the identity of its pod. */
async function sendRequests({ client, lab }: Clinic): Promise<void> {
  for (const [namespace, { lists }] of apps) {
    if (lists === undefined) continue;
    const { metadata, spec } = await lab.passUntil(
      client.resource(viewedResources.Pod).get({ namespace, name: 'client' }),
    );
    const transport = lab.cluster.apiServer.transportFor({
      name: `system:serviceaccount:${namespace}:${spec.serviceAccountName}`,
      groups: ['system:authenticated'],
      extra: {
        'authentication.kubernetes.io/pod-name': ['client'],
        'authentication.kubernetes.io/pod-uid': [metadata.uid ?? ''],
      },
    });
    const objects = createClient(transport).resource<KubernetesObject>(viewedResources[lists]);
    await lab.passUntil(objects.list(lists === 'Node' ? {} : { namespace }).catch(String));
  }
  await lab.advance(3_000);
}

beforeAll(async () => {
  const clinic = await openClinic();
  const { lab, keeper, client } = clinic;
  for (const [name] of apps) await clinic.apply(`{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}`);
  await lab.advance(2_000);
  for (const [namespace, { objects }] of apps)
    for (const object of objects)
      await clinic.apply(JSON.stringify({ ...object, metadata: { namespace, ...(object['metadata'] as object) } }));
  await lab.advance(22_000);
  await sendRequests(clinic);
  told = keeper.current.filter(({ id }) => id !== 'not-ready');
  for (const {
    object: { namespace = '' },
    fixes: [fix],
  } of told) {
    if (fix === undefined || fix.kind === 'open' || fixed.has(namespace)) continue;
    fixed.add(namespace);
    await press(clinic, fix);
  }
  await lab.advance(40_000);
  await sendRequests(clinic);
  const { items } = await lab.passUntil(client.resource(viewedResources.Pod).list());
  stillBroken = [
    ...keeper.current
      .filter(({ object, id }) => id !== 'volume-unmounted' && fixed.has(object.namespace ?? ''))
      .map(tell),
    ...items
      .flatMap((pod) => (isPodReady(pod) ? [] : (pod.metadata.namespace ?? '')))
      .filter((name) => fixed.has(name)),
  ];
  await clinic.close();
}, 240_000);

it('says what was wanted, and who has nearly that', async () => {
  const reasonsOf = (name: string) => told.filter(({ object }) => object.namespace === name);
  expect(Object.fromEntries(apps.map(([name]) => [name, reasonsOf(name).map(factsOf)]))).toStrictEqual({
    'label-value': [
      {
        id: 'service-no-pods',
        health: 'warning',
        object: 'Service front',
        field: 'spec.selector',
        fixes: [{ change: 'Service front', set: { 'spec.selector.part': 'web' } }],
      },
    ],
    'label-key': [
      {
        id: 'service-no-pods',
        health: 'warning',
        object: 'Service front',
        field: 'spec.selector',
        fixes: [{ change: 'Service front', set: { 'spec.selector.app': 'shop', 'spec.selector.name': undefined } }],
      },
    ],
    'label-extra': [
      {
        id: 'service-no-pods',
        health: 'warning',
        object: 'Service front',
        field: 'spec.selector',
        fixes: [{ change: 'Service front', set: { 'spec.selector.track': undefined } }],
      },
    ],
    'label-namespace': [{ id: 'service-no-pods', health: 'warning', object: 'Service front', field: 'spec.selector' }],
    'label-of-absent-app': [
      { id: 'service-no-pods', health: 'warning', object: 'Service api', field: 'spec.selector' },
    ],
    'selects-redis': [
      {
        id: 'service-other-pods',
        health: 'warning',
        object: 'Service front',
        field: 'spec.selector.part',
        fixes: [{ change: 'Service front', set: { 'spec.selector.part': 'web' } }],
      },
    ],
    'selects-worker': [
      {
        id: 'service-other-pods',
        health: 'none',
        object: 'Service front',
        field: 'spec.selector.part',
        fixes: [{ change: 'Service front', set: { 'spec.selector.part': 'web' } }],
      },
    ],
    'selects-on-purpose': [],
    'backend-namespace': [
      { id: 'ingress-service', health: 'warning', object: 'Ingress site', field: 'spec.defaultBackend.service.name' },
    ],
    'backend-namespaces': [
      { id: 'ingress-service', health: 'warning', object: 'Ingress site', field: 'spec.defaultBackend.service.name' },
    ],
    'backend-workload': [
      {
        id: 'ingress-service',
        health: 'warning',
        object: 'Ingress site',
        field: 'spec.defaultBackend.service.name',
        fixes: [{ change: 'Ingress site', set: { 'spec.defaultBackend.service.name': 'front' } }],
      },
    ],
    'backend-suffix': [
      {
        id: 'ingress-service',
        health: 'warning',
        object: 'Ingress site',
        field: 'spec.defaultBackend.service.name',
        fixes: [{ change: 'Ingress site', set: { 'spec.defaultBackend.service.name': 'wiki-service' } }],
      },
    ],
    'backend-ambiguous': [
      { id: 'ingress-service', health: 'warning', object: 'Ingress site', field: 'spec.defaultBackend.service.name' },
    ],
    'tls-namespace': [
      { id: 'ingress-secret', health: 'warning', object: 'Ingress site', field: 'spec.tls.0.secretName' },
    ],
    'map-hash': [
      {
        id: 'config-missing',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.env.0.valueFrom.configMapKeyRef.name',
      },
    ],
    'map-kind': [
      {
        id: 'config-missing',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.env.0.valueFrom.configMapKeyRef.name',
      },
    ],
    'map-namespace': [
      {
        id: 'config-missing',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.env.0.valueFrom.configMapKeyRef.name',
      },
    ],
    'map-key': [
      {
        id: 'config-key',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.env.0.valueFrom.configMapKeyRef.key',
      },
    ],
    'map-without-key': [
      {
        id: 'config-missing',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.env.0.valueFrom.configMapKeyRef.name',
        fixes: [
          {
            create: {
              apiVersion: 'v1',
              kind: 'ConfigMap',
              metadata: { name: 'theme', namespace: 'map-without-key' },
              data: { 'app.conf': '' },
            },
          },
        ],
      },
    ],
    'volume-namespace': [
      {
        id: 'claim-missing',
        health: 'warning',
        object: 'Pod web',
        field: 'spec.volumes.0.persistentVolumeClaim.claimName',
        fixes: [
          {
            create: {
              apiVersion: 'v1',
              kind: 'PersistentVolumeClaim',
              metadata: { name: 'disk', namespace: 'volume-namespace' },
              spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
            },
          },
        ],
      },
    ],
    'account-typo': [
      {
        id: 'refused',
        health: 'warning',
        object: 'Deployment web',
        field: 'spec.template.spec.serviceAccountName',
        fixes: [{ change: 'Deployment web', set: { 'spec.template.spec.serviceAccountName': 'robot' } }],
      },
    ],
    'scale-kind': [
      {
        id: 'autoscaler-target',
        health: 'warning',
        object: 'HorizontalPodAutoscaler queue',
        field: 'spec.scaleTargetRef.kind',
        fixes: [{ change: 'HorizontalPodAutoscaler queue', set: { 'spec.scaleTargetRef.kind': 'StatefulSet' } }],
      },
    ],
    'set-service-name': [
      {
        id: 'set-no-service',
        health: 'warning',
        object: 'StatefulSet store',
        field: 'spec.serviceName',
        fixes: [{ change: 'StatefulSet store', set: { 'spec.serviceName': 'peers' } }],
      },
      {
        id: 'name-unknown',
        health: 'none',
        object: 'Pod client',
        field: 'StatefulSet store: spec.serviceName',
        fixes: [{ change: 'StatefulSet store', set: { 'spec.serviceName': 'peers' } }],
      },
    ],
    'set-service-renamed': [
      {
        id: 'set-no-service',
        health: 'warning',
        object: 'StatefulSet store',
        field: 'spec.serviceName',
        fixes: [
          {
            create: {
              apiVersion: 'v1',
              kind: 'Service',
              metadata: { name: 'store', namespace: 'set-service-renamed' },
              spec: { clusterIP: 'None', selector: { app: 'store' } },
            },
          },
        ],
      },
      { id: 'name-unknown', health: 'none', object: 'Pod client', field: 'spec.containers.0.env.0.value' },
    ],
    'set-owns-claims': [
      { id: 'set-no-service', health: 'warning', object: 'StatefulSet store', field: 'spec.serviceName' },
    ],
    'set-has-empty-dir': [
      { id: 'set-no-service', health: 'warning', object: 'StatefulSet store', field: 'spec.serviceName' },
    ],
    'set-without-name': [
      {
        id: 'name-unknown',
        health: 'none',
        object: 'Pod client',
        field: 'StatefulSet store: spec.serviceName',
        fixes: [{ change: 'StatefulSet store', set: { 'spec.serviceName': 'peers' } }],
      },
    ],
    'host-container': [
      {
        id: 'name-unknown',
        health: 'warning',
        object: 'Pod client',
        field: 'spec.containers.0.env.1.value',
        fixes: [{ change: 'Pod client', set: { 'spec.containers.0.env.1.value': 'http://localhost' } }],
      },
    ],
    'host-pod': [
      {
        id: 'name-unknown',
        health: 'warning',
        object: 'Pod client',
        field: 'spec.containers.0.env.1.value',
        fixes: [{ change: 'Pod client', set: { 'spec.containers.0.env.1.value': 'http://front' } }],
      },
    ],
    'host-no-service': [
      { id: 'name-unknown', health: 'warning', object: 'Pod client', field: 'spec.containers.0.env.0.value' },
    ],
    'host-namespace': [
      {
        id: 'name-elsewhere',
        health: 'warning',
        object: 'Pod client',
        field: 'spec.containers.0.env.1.value',
        fixes: [{ change: 'Pod client', set: { 'spec.containers.0.env.1.value': 'http://mall' } }],
      },
    ],
    'file-folder': [
      {
        id: 'mount-elsewhere',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.volumeMounts.0.mountPath',
        fixes: [{ change: 'Pod web', set: { 'spec.containers.0.volumeMounts.0.mountPath': '/etc/config' } }],
      },
    ],
    'file-elsewhere': [
      {
        id: 'mount-elsewhere',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.volumeMounts.[]',
        fixes: [
          {
            change: 'Pod web',
            set: {
              'spec.containers.0.volumeMounts.[]': { name: 'v', mountPath: '/etc/app.conf', subPath: 'app.conf' },
            },
          },
        ],
      },
    ],
    'file-name': [
      {
        id: 'mount-elsewhere',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.volumeMounts.0.mountPath',
        fixes: [{ change: 'Pod web', set: { 'spec.containers.0.volumeMounts.0.mountPath': '/etc/app.conf' } }],
      },
    ],
    'file-unmounted': [
      {
        id: 'mount-elsewhere',
        health: 'error',
        object: 'Pod web',
        field: 'spec.containers.0.volumeMounts.[]',
        fixes: [
          {
            change: 'Pod web',
            set: {
              'spec.containers.0.volumeMounts.[]': { name: 'v', mountPath: '/etc/app.conf', subPath: 'app.conf' },
            },
          },
        ],
      },
    ],
    'file-unrelated': [
      { id: 'crash', health: 'error', object: 'Pod web', field: 'spec.containers.0.command' },
      { id: 'mount-elsewhere', health: 'none', object: 'Pod web', field: 'spec.containers.0.volumeMounts.0.mountPath' },
    ],
    'rule-singular': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'Role looker: rules.0.resources.1',
        fixes: [{ change: 'Role looker', set: { 'rules.0.resources.1': 'services' } }],
      },
    ],
    'rule-version': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'Role looker: rules.0.apiGroups.0',
        fixes: [{ change: 'Role looker', set: { 'rules.0.apiGroups.0': '' } }],
      },
      {
        id: 'role-group',
        health: 'none',
        object: 'Role looker',
        field: 'rules.0.resources.0',
        fixes: [{ change: 'Role looker', set: { 'rules.0.apiGroups.0': '' } }],
      },
    ],
    'rule-group': [
      {
        id: 'request-forbidden',
        health: 'none',
        object: 'Pod client',
        field: 'Role looker: rules.[]',
        fixes: [
          {
            change: 'Role looker',
            set: { 'rules.[]': { apiGroups: ['apps'], resources: ['deployments'], verbs: ['list'] } },
          },
        ],
      },
      {
        id: 'role-group',
        health: 'none',
        object: 'Role looker',
        field: 'rules.0.resources.1',
        fixes: [{ change: 'Role looker', set: { 'rules.0.apiGroups.[]': 'apps' } }],
      },
    ],
    'rule-verb': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'Role looker: rules.[]',
        fixes: [
          { change: 'Role looker', set: { 'rules.[]': { apiGroups: [''], resources: ['services'], verbs: ['list'] } } },
        ],
      },
    ],
    'rule-resource': [
      {
        id: 'request-forbidden',
        health: 'none',
        object: 'Pod client',
        field: 'Role looker: rules.[]',
        fixes: [
          { change: 'Role looker', set: { 'rules.[]': { apiGroups: [''], resources: ['services'], verbs: ['list'] } } },
        ],
      },
    ],
    'rule-names': [{ id: 'request-forbidden', health: 'none', object: 'Pod client', field: 'Role looker: rules' }],
    'rule-unrelated': [
      { id: 'request-forbidden', health: 'none', object: 'Pod client', field: 'Role looker: rules.0' },
    ],
    'role-name': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'RoleBinding looking: roleRef.name',
        fixes: [{ change: 'RoleBinding looking', set: { 'roleRef.name': 'looker' } }],
      },
    ],
    'role-kind': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'RoleBinding looking: roleRef.kind',
        fixes: [{ change: 'RoleBinding looking', set: { 'roleRef.kind': 'Role' } }],
      },
    ],
    'role-unbound': [{ id: 'request-forbidden', health: 'none', object: 'Pod client', field: 'Role looker: rules' }],
    'role-scope': [
      { id: 'request-forbidden', health: 'none', object: 'Pod client', field: 'RoleBinding looking: roleRef.name' },
    ],
    'subject-name': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'RoleBinding looking: subjects.0.name',
        fixes: [{ change: 'RoleBinding looking', set: { 'subjects.0.name': 'robot' } }],
      },
    ],
    'subject-namespace': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'RoleBinding looking: subjects.0.namespace',
        fixes: [{ change: 'RoleBinding looking', set: { 'subjects.0.namespace': 'subject-namespace' } }],
      },
    ],
    'subject-of-admin': [
      { id: 'request-forbidden', health: 'warning', object: 'Pod client', field: 'RoleBinding looking: roleRef.name' },
    ],
    'role-of-admin': [
      { id: 'request-forbidden', health: 'warning', object: 'Pod client', field: 'RoleBinding looking: roleRef.name' },
    ],
    'subject-kind': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'RoleBinding looking: subjects.[]',
        fixes: [
          {
            change: 'RoleBinding looking',
            set: { 'subjects.[]': { kind: 'ServiceAccount', name: 'robot', namespace: 'subject-kind' } },
          },
        ],
      },
    ],
    'subject-unused': [
      {
        id: 'request-forbidden',
        health: 'warning',
        object: 'Pod client',
        field: 'RoleBinding looking: roleRef.name',
        fixes: [{ change: 'Pod client', set: { 'spec.serviceAccountName': 'robot' } }],
      },
    ],
  });
  const about = (name: string): string[] => reasonsOf(name).map((reason) => `${reason.id}: ${tell(reason)}\n`);
  await expect(apps.map(([name]) => `# ${name}\n${about(name).join('')}`).join('\n')).toMatchFileSnapshot(
    '../kubernetes/testdata/near-misses.txt',
  );
});

it('each offered fix makes its app work', () => {
  expect(stillBroken).toEqual([]);
  expect(fixed.size).toBeGreaterThan(30);
});

it.each([
  ['service-other-pods', 'This Service also selects the Pod cache.'],
  ['mount-elsewhere', 'The program finds no file /etc/app.conf.'],
])('%s has its sentence', (id, sentence) => {
  expect(told.filter((reason) => reason.id === id).map((reason) => say(reason.sentence))).toContain(sentence);
});
