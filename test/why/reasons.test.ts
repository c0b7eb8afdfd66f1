// @module-tag cpu-bound
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { faults } from '../../src/kubernetes/api/index.ts';
import { viewedResources } from '../../src/why/index.ts';
import { type Clinic, openClinic, tell } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic();
});
afterEach(() => clinic.close());

/** Lines below a key of a manifest. */
const indent = (text: string, columns: number) => text.trim().replaceAll('\n', `\n${' '.repeat(columns)}`);

const deployment = (name: string, container: string, { replicas = 1, more = '' } = {}) => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  ${indent(more, 2)}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: main
        ${indent(container, 8)}
`;
const pod = (name: string, spec: string) => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec:
  ${indent(spec, 2)}
`;
const service = (name: string, spec: string) => `
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: ${spec}
`;
const shell = (script: string) => `image: busybox\ncommand: [sh, -c, ${JSON.stringify(script)}]`;
/** Creates the objects, and returns what the user then reads. */
const told = async (id: string, yaml: string, limitMs?: number) => {
  await clinic.apply(yaml);
  return tell(await clinic.reason(id, limitMs));
};

describe('an image', () => {
  it('with a misspelt name', async () => {
    await clinic.apply(deployment('typo', 'image: ngnix', { replicas: 2 }));
    await awaitCause(clinic, {
      id: 'image-name',
      health: 'error',
      object: 'Pod typo-…',
      field: 'Deployment typo: spec.template.spec.containers.0.image',
      fixes: [{ change: 'Deployment typo', set: { 'spec.template.spec.containers.0.image': 'nginx' } }],
    });
  });
  it('with a misspelt name, which is explained from the first error on', async () => {
    const seen: string[] = [];
    clinic.keeper.onDidChange(() => seen.push(...clinic.keeper.current.map(({ id }) => id)));
    await clinic.apply(deployment('typo', 'image: ngnix'));
    const { lab, client } = clinic;
    const waits = async () => {
      const { items } = await client.resource(viewedResources.Pod).list({ namespace: 'default' });
      return items[0]?.status?.containerStatuses?.[0]?.state?.waiting?.reason === 'ErrImagePull';
    };
    await lab.eventually(waits, 10_000, 10);
    await lab.advance(100); // the views wait so long with their own news
    expect(seen).toEqual(['image-name']);
  });
  it('with a version that does not exist', async () => {
    await clinic.apply(pod('typo', 'containers: [{name: main, image: "nginx:1.99"}]'));
    await awaitCause(clinic, {
      id: 'image-tag',
      health: 'error',
      object: 'Pod typo',
      field: 'spec.containers.0.image',
      fixes: [{ change: 'Pod typo', set: { 'spec.containers.0.image': 'nginx:1.31' } }],
    });
  });
  it('that nothing is similar to', async () => {
    await clinic.apply(pod('own', 'containers: [{name: main, image: "example.com/team/shop-backend:2"}]'));
    await awaitCause(clinic, {
      id: 'image-not-here',
      health: 'error',
      object: 'Pod own',
      field: 'spec.containers.0.image',
      fixes: [
        {
          change: 'Pod own',
          set: { 'spec.containers.0.image': 'lab.drydock.dev/placeholder/example.com/team/shop-backend:2' },
        },
        { kind: 'realCluster', object: 'Pod own', image: 'example.com/team/shop-backend:2' },
      ],
    });
  });
  it('that is a learner’s own, and has no owner in its name', async () => {
    await clinic.apply(deployment('own', 'image: "shopfront:2"'));
    await awaitCause(clinic, {
      id: 'image-not-here',
      health: 'error',
      object: 'Pod own-…',
      field: 'Deployment own: spec.template.spec.containers.0.image',
      fixes: [
        {
          change: 'Deployment own',
          set: { 'spec.template.spec.containers.0.image': 'lab.drydock.dev/placeholder/shopfront:2' },
        },
        { kind: 'realCluster', object: 'Deployment own', image: 'shopfront:2' },
      ],
    });
  });
  it('that has no tag either, so that loading it is not enough', async () => {
    expect(await told('image-not-here', deployment('own', 'image: shopfront'))).toContain(
      '“minikube image load shopfront”. The pod also needs imagePullPolicy: IfNotPresent.',
    );
  });
  it('of a language that this lab cannot run', async () => {
    await clinic.apply(deployment('own', 'image: "tomcat:10"'));
    await awaitCause(clinic, {
      id: 'image-language',
      health: 'error',
      object: 'Pod own-…',
      field: 'Deployment own: spec.template.spec.containers.0.image',
      fixes: [
        { kind: 'realCluster', object: 'Deployment own', image: 'tomcat:10' },
        {
          change: 'Deployment own',
          set: { 'spec.template.spec.containers.0.image': 'lab.drydock.dev/placeholder/tomcat:10' },
        },
      ],
    });
  });
  it.each([
    ['image-name', 'someone/redis', true],
    ['image-name', 'luksa/kubai', false],
    ['image-not-here', 'nginx:sometag', false],
  ])('that leads to a real cluster unless it is a mistake: %s %s', async (id, image, isOffered) => {
    expect((await told(id, deployment('own', `image: "${image}"`))).includes('real cluster')).toBe(isOffered);
  });
  it('that this lab lacks, but has a similar one', async () => {
    await clinic.apply(pod('own', 'containers: [{name: main, image: "caddy:2.10"}]'));
    await awaitCause(clinic, {
      id: 'image-not-here',
      health: 'error',
      object: 'Pod own',
      field: 'spec.containers.0.image',
      fixes: [
        { change: 'Pod own', set: { 'spec.containers.0.image': 'lab.drydock.dev/placeholder/caddy:2.10' } },
        { kind: 'realCluster', object: 'Pod own', image: 'caddy:2.10' },
      ],
    });
  });
  it('of an add-on that this lab cannot run', async () => {
    const containers = 'containers: [{name: main, image: "kubernetesui/metrics-scraper:v1.0.8"}]';
    await clinic.apply(pod('own', containers));
    await awaitCause(clinic, {
      id: 'image-built-in',
      health: 'error',
      object: 'Pod own',
      field: 'spec.containers.0.image',
    });
  });
  it('with an impossible name', async () => {
    await clinic.apply(pod('own', 'containers: [{name: main, image: "My App"}]'));
    await awaitCause(clinic, {
      id: 'image-invalid',
      health: 'error',
      object: 'Pod own',
      field: 'spec.containers.0.image',
    });
  });
  it('that may not be fetched', async () => {
    await clinic.apply(pod('own', 'containers: [{name: main, image: "redis:7", imagePullPolicy: Never}]'));
    await awaitCause(clinic, {
      id: 'image-never-pulled',
      health: 'error',
      object: 'Pod own',
      field: 'spec.containers.0.imagePullPolicy',
      fixes: [{ change: 'Pod own', set: { 'spec.containers.0.imagePullPolicy': 'IfNotPresent' } }],
    });
  });
});

describe('a program', () => {
  it('whose log is read before anything is told', async () => {
    const seen: string[] = [];
    clinic.keeper.onDidChange(() => seen.push(...clinic.keeper.current.map(tell)));
    const last = await told(
      'crash-done',
      pod('hello', 'containers:\n- name: main\n  image: busybox\n  command: [echo, hello]'),
    );
    expect(seen).toEqual([last]);
    expect(last).toContain('Last line of the log: hello');
  });
  it('that stops with an error', async () => {
    await clinic.apply(deployment('crasher', shell('echo cannot find config file /etc/app.conf; exit 1')));
    await awaitCause(clinic, {
      id: 'crash',
      health: 'error',
      object: 'Pod crasher-…',
      field: 'Deployment crasher: spec.template.spec.containers.0.command',
    });
  });
  it('that worked until one field changed', async () => {
    await clinic.apply(deployment('web', 'image: nginx'));
    await clinic.lab.advance(5_000);
    const container = { name: 'main', image: 'nginx', command: ['sh', '-c', 'exit 2'] };
    await clinic.patch('Deployment', 'web', { spec: { template: { spec: { containers: [container] } } } });
    await awaitCause(clinic, {
      id: 'crash',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.command',
      fixes: [{ change: 'Deployment web', set: { 'spec.template.spec.containers.0.command': undefined } }],
    });
  });
  it('that ends without an error', async () => {
    await clinic.apply(pod('hello', `containers:\n- name: main\n  ${indent(shell('echo hello'), 2)}`));
    await awaitCause(clinic, {
      id: 'crash-done',
      health: 'error',
      object: 'Pod hello',
      field: 'spec.containers.0.command',
    });
  });
  it('that is ended because its postStart hook fails', async () => {
    const hook = 'lifecycle: {postStart: {exec: {command: [sh, -c, "exit 3"]}}}';
    await clinic.apply(deployment('web', `image: nginx\n${hook}`));
    await awaitCause(clinic, {
      id: 'crash-post-start',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.lifecycle.postStart',
    });
    await clinic.lab.advance(240_000); // the kubelet's events are throttled by now
    expect(clinic.keeper.current.filter(({ object }) => object.kind === 'Pod').map(({ id }) => id)).toEqual([
      'crash-post-start',
    ]);
  });
  it('whose postStart hook does not end', async () => {
    await clinic.apply(deployment('web', 'image: nginx\nlifecycle: {postStart: {exec: {command: [sleep, "999"]}}}'));
    await awaitCause(
      clinic,
      {
        id: 'hook-waits',
        health: 'warning',
        object: 'Pod web-…',
        field: 'Deployment web: spec.template.spec.containers.0.lifecycle',
      },
      90_000,
    );
  });
  it('that has run until its deadline', async () => {
    const spec = 'activeDeadlineSeconds: 5\ncontainers: [{name: main, image: nginx}]';
    await clinic.apply(pod('web', spec));
    await awaitCause(clinic, {
      id: 'pod-deadline',
      health: 'error',
      object: 'Pod web',
      field: 'spec.activeDeadlineSeconds',
    });
  });
  it('whose shell does not find a command', async () => {
    await clinic.apply(deployment('web', shell('npn start')));
    await awaitCause(clinic, {
      id: 'crash-no-command',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.command',
    });
  });
  it('that is no program', async () => {
    await clinic.apply(deployment('web', shell('/etc')));
    await awaitCause(clinic, {
      id: 'crash-not-executable',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.command',
    });
  });
  it('that the image does not have', async () => {
    await clinic.apply(deployment('web', 'image: nginx\ncommand: [ngnix]'));
    await awaitCause(clinic, {
      id: 'crash-no-start',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.command.0',
    });
  });
  it('that is killed', async () => {
    await clinic.apply(deployment('web', shell('kill -9 $$$$')));
    await awaitCause(clinic, {
      id: 'crash-killed',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.command',
    });
  });
  it('that is asked to stop', async () => {
    await clinic.apply(deployment('web', shell('kill $$$$; sleep 1')));
    await awaitCause(clinic, {
      id: 'crash-stopped',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.command',
    });
  });
  it('that crashes inside', async () => {
    await clinic.apply(deployment('web', shell('kill -11 $$$$')));
    await awaitCause(clinic, {
      id: 'crash-segfault',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.command',
    });
  });
  it('whose memory limit has the wrong unit', async () => {
    await clinic.apply(deployment('tiny', 'image: nginx\nresources: {limits: {memory: 128m}}'));
    await awaitCause(clinic, {
      id: 'crash-memory',
      health: 'error',
      object: 'Pod tiny-…',
      field: 'Deployment tiny: spec.template.spec.containers.0.resources.limits.memory',
      fixes: [
        { change: 'Deployment tiny', set: { 'spec.template.spec.containers.0.resources.limits.memory': '128Mi' } },
      ],
    });
  });
  it('that needs too much memory', async () => {
    await clinic.apply(
      deployment(
        'greedy',
        'image: polinux/stress\ncommand: [stress, --vm, "1", --vm-bytes, 250M, --vm-hang, "1"]\nresources: {limits: {memory: 100Mi}}',
      ),
    );
    await awaitCause(clinic, {
      id: 'crash-memory',
      health: 'error',
      object: 'Pod greedy-…',
      field: 'Deployment greedy: spec.template.spec.containers.0.resources.limits.memory',
      fixes: [
        { change: 'Deployment greedy', set: { 'spec.template.spec.containers.0.resources.limits.memory': '200Mi' } },
      ],
    });
  });
});

describe('a configuration', () => {
  it('that does not exist, but a similar one does', async () => {
    await clinic.apply(
      `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {colour: blue}\n---${deployment('web', 'image: nginx\nenvFrom: [{configMapRef: {name: setings}}]')}`,
    );
    await awaitCause(clinic, {
      id: 'config-missing',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.envFrom.0.configMapRef.name',
      fixes: [
        {
          change: 'Deployment web',
          set: { 'spec.template.spec.containers.0.envFrom.0.configMapRef.name': 'settings' },
        },
      ],
    });
  });
  it.each([
    ['config-missing', 'envFrom: [{secretRef: {name: db}}]'],
    ['config-key', 'env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: password}}}]'],
  ])('that has arrived since the node looked is no longer %s', async (id, variables) => {
    const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n';
    await told(id, `${id === 'config-key' ? `${secret}---` : ''}${deployment('web', `image: nginx\n${variables}`)}`);
    if (id === 'config-missing') await clinic.apply(secret);
    else await clinic.patch('Secret', 'db', { stringData: { password: 'a' } });
    expect((await clinic.reason('config-late')).sentence).toEqual({
      text: 'The {0} {1} now has what this pod needs. The node tries again soon.',
      values: ['Secret', 'db'],
    });
  });
  it('that does not exist', async () => {
    await clinic.apply(
      deployment('web', 'image: nginx\nenv: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: colour}}}]'),
    );
    await awaitCause(clinic, {
      id: 'config-missing',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.env.0.valueFrom.configMapKeyRef.name',
      fixes: [
        {
          create: {
            apiVersion: 'v1',
            kind: 'ConfigMap',
            metadata: { name: 'settings', namespace: 'default' },
            data: { colour: '' },
          },
        },
      ],
    });
  });
  it('without a key', async () => {
    await clinic.apply(
      `apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {password: x}\n---${deployment('web', 'image: nginx\nenv: [{name: A, valueFrom: {secretKeyRef: {name: login, key: pasword}}}]')}`,
    );
    await awaitCause(clinic, {
      id: 'config-key',
      health: 'error',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0.env.0.valueFrom.secretKeyRef.key',
      fixes: [
        {
          change: 'Deployment web',
          set: { 'spec.template.spec.containers.0.env.0.valueFrom.secretKeyRef.key': 'password' },
        },
      ],
    });
  });
  it('that is mounted, but does not exist', async () => {
    await clinic.apply(
      pod('web', 'containers: [{name: main, image: nginx}]\nvolumes: [{name: v, secret: {secretName: tls}}]'),
    );
    await awaitCause(clinic, {
      id: 'config-missing',
      health: 'error',
      object: 'Pod web',
      field: 'spec.volumes.0.secret.secretName',
    });
  });
  it('that the container cannot use', async () => {
    await clinic.apply(
      pod(
        'web',
        'containers: [{name: main, image: nginx, volumeMounts: [{name: v, mountPath: /a, subPathExpr: $(NAME)}]}]\nvolumes: [{name: v, emptyDir: {}}]',
      ),
    );
    await awaitCause(clinic, {
      id: 'config',
      health: 'error',
      object: 'Pod web',
      field: 'spec.containers.0',
    });
  });
});

describe('a pod without a node', () => {
  it('that asks for too many CPUs', async () => {
    await clinic.apply(deployment('greedy', 'image: nginx\nresources: {requests: {cpu: "8"}}'));
    await awaitCause(clinic, {
      id: 'pending-cpu',
      health: 'warning',
      object: 'Pod greedy-…',
      field: 'Deployment greedy: spec.template.spec.containers.0.resources.requests.cpu',
      fixes: [{ change: 'Deployment greedy', set: { 'spec.template.spec.containers.0.resources.requests.cpu': '2' } }],
    });
    // Values are not translated, so they hold no words.
    expect((await clinic.reason('pending-cpu')).fixes[0]?.title.values).toEqual(['2']);
  });
  it('is not told of the free CPUs of a stopped node', async () => {
    await clinic.close();
    clinic = await openClinic(3);
    await clinic.lab.cluster.stopNode('node-2');
    await clinic.reason('node-silent', 90_000);
    const greedy = deployment('greedy', 'image: nginx\nresources: {requests: {cpu: "8"}}');
    expect(await told('pending-cpu', greedy)).toContain('Free CPUs: node-1: 4, node-3: 4\n');
  });
  it('that asks for too much memory', async () => {
    await clinic.apply(deployment('greedy', 'image: nginx\nresources: {limits: {memory: 64Gi}}'));
    await awaitCause(clinic, {
      id: 'pending-memory',
      health: 'warning',
      object: 'Pod greedy-…',
      field: 'Deployment greedy: spec.template.spec.containers.0.resources.requests.memory',
      fixes: [
        {
          change: 'Deployment greedy',
          set: {
            'spec.template.spec.containers.0.resources.requests.memory': '2Gi',
            'spec.template.spec.containers.0.resources.limits.memory': '2Gi',
          },
        },
      ],
    });
  });
  it('that no node lets in', async () => {
    await clinic.patch('Node', 'node-1', { spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } });
    await clinic.apply(deployment('web', 'image: nginx'));
    await awaitCause(clinic, {
      id: 'pending-taint',
      health: 'warning',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.tolerations',
      fixes: [
        {
          change: 'Deployment web',
          set: { 'spec.template.spec.tolerations': [{ key: 'gpu', operator: 'Exists', effect: 'NoSchedule' }] },
        },
      ],
    });
  });
  it.each([{ taints: [{ key: 'gpu', effect: 'NoSchedule' }] }, { unschedulable: true }])(
    'blames %j only if that node has room',
    async (spec) => {
      await clinic.close();
      clinic = await openClinic(2);
      await clinic.patch('Node', 'node-2', { spec });
      await clinic.apply(deployment('big', 'image: nginx\nresources: {requests: {cpu: 64}}'));
      await clinic.lab.advance(15_000);
      expect(clinic.keeper.current.filter(({ object }) => object.kind === 'Pod').map(({ id }) => id)).toEqual([
        'pending-cpu',
      ]);
    },
  );
  it('because the node is cordoned', async () => {
    await clinic.patch('Node', 'node-1', { spec: { unschedulable: true } });
    await clinic.apply(deployment('web', 'image: nginx'));
    await awaitCause(clinic, {
      id: 'pending-cordon',
      health: 'warning',
      object: 'Pod web-…',
      field: 'Node node-1: spec.unschedulable',
      fixes: [{ change: 'Node node-1', set: { 'spec.unschedulable': undefined } }],
    });
  });
  const nginx = 'containers: [{name: main, image: nginx}]';
  const term = (side: string, app: string) =>
    `affinity: {${side}: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: ${app}}}}]}}\n${nginx}`;
  const beside = (first: string, second: string) =>
    `${pod('db', `nodeName: node-1\n${first}`)}---${pod('web', second)}`;
  it('whose host port is taken', async () => {
    const spec = 'containers: [{name: main, image: nginx, ports: [{containerPort: 80, hostPort: 8080}]}]';
    await clinic.apply(beside(spec, spec));
    await awaitCause(clinic, {
      id: 'pending-port',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.containers.0.ports.0.hostPort',
      fixes: [{ change: 'Pod web', set: { 'spec.containers.0.ports.0.hostPort': undefined } }],
    });
  });
  it('that must run beside a pod that is not there', async () => {
    await clinic.apply(pod('web', term('podAffinity', 'db')));
    await awaitCause(clinic, {
      id: 'pending-affinity',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.affinity.podAffinity',
      fixes: [
        {
          change: 'Pod web',
          set: {
            'spec.affinity.podAffinity': {
              preferredDuringSchedulingIgnoredDuringExecution: [
                {
                  weight: 100,
                  podAffinityTerm: {
                    topologyKey: 'kubernetes.io/hostname',
                    labelSelector: { matchLabels: { app: 'db' } },
                  },
                },
              ],
            },
          },
        },
      ],
    });
  });
  it('that must run apart from another', async () => {
    await clinic.apply(beside(nginx, term('podAntiAffinity', 'db')));
    await awaitCause(clinic, {
      id: 'pending-anti-affinity',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.affinity.podAntiAffinity',
      fixes: [
        {
          change: 'Pod web',
          set: {
            'spec.affinity.podAntiAffinity': {
              preferredDuringSchedulingIgnoredDuringExecution: [
                {
                  weight: 100,
                  podAffinityTerm: {
                    topologyKey: 'kubernetes.io/hostname',
                    labelSelector: { matchLabels: { app: 'db' } },
                  },
                },
              ],
            },
          },
        },
      ],
    });
  });
  it('that another keeps away', async () => {
    await clinic.apply(beside(term('podAntiAffinity', 'web'), nginx));
    await awaitCause(clinic, {
      id: 'pending-repelled',
      health: 'warning',
      object: 'Pod web',
      field: 'metadata.labels',
    });
  });
  it('that is spread by a label that no node has', async () => {
    const spec = `topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]\n${nginx}`;
    await clinic.apply(pod('web', spec));
    await awaitCause(clinic, {
      id: 'pending-spread',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.topologySpreadConstraints',
      fixes: [
        {
          change: 'Pod web',
          set: {
            'spec.topologySpreadConstraints': [
              { maxSkew: 1, topologyKey: 'rack', whenUnsatisfiable: 'ScheduleAnyway' },
            ],
          },
        },
      ],
    });
  });
  it('that has a gate', async () => {
    const spec = `schedulingGates: [{name: example.com/approval}]\n${nginx}`;
    await clinic.apply(pod('web', spec));
    await awaitCause(clinic, {
      id: 'pending-gate',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.schedulingGates',
      fixes: [{ change: 'Pod web', set: { 'spec.schedulingGates': undefined } }],
    });
  });
  it('that asks for a label with a wrong letter', async () => {
    await clinic.patch('Node', 'node-1', { metadata: { labels: { disk: 'ssd' } } });
    await clinic.apply(pod('web', 'nodeSelector: {disk: sdd}\ncontainers: [{name: main, image: nginx}]'));
    await awaitCause(clinic, {
      id: 'pending-selector',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.nodeSelector.disk',
      fixes: [{ change: 'Pod web', set: { 'spec.nodeSelector.disk': 'ssd' } }],
    });
  });
  it('that asks for a label with an old name', async () => {
    const spec = 'nodeSelector: {node-role.kubernetes.io/master: ""}\ncontainers: [{name: main, image: nginx}]';
    await clinic.apply(pod('web', spec));
    await awaitCause(clinic, {
      id: 'pending-selector',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.nodeSelector.node-role.kubernetes.io/master',
      fixes: [
        {
          change: 'Pod web',
          set: {
            'spec.nodeSelector.node-role.kubernetes.io/master': undefined,
            'spec.nodeSelector.node-role.kubernetes.io/control-plane': '',
          },
        },
      ],
    });
  });
  it('that asks for a scheduler which does not exist', async () => {
    const spec = 'schedulerName: mine\ncontainers: [{name: main, image: nginx}]';
    await clinic.apply(pod('web', spec));
    await awaitCause(clinic, {
      id: 'pending-scheduler',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.schedulerName',
      fixes: [{ change: 'Pod web', set: { 'spec.schedulerName': 'default-scheduler' } }],
    });
  });
  it('that has another rule which no node fits', async () => {
    const container = 'image: nginx\nresources: {limits: {example.com/gpu: 1}}';
    await clinic.apply(deployment('web', container));
    await awaitCause(clinic, {
      id: 'pending',
      health: 'warning',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers',
    });
  });
});

describe('a check', () => {
  it('of the wrong port', async () => {
    await clinic.apply(deployment('shop', 'image: nginx\nreadinessProbe: {httpGet: {path: /health, port: 8080}}'));
    await awaitCause(clinic, {
      id: 'probe-port',
      health: 'warning',
      object: 'Pod shop-…',
      field: 'Deployment shop: spec.template.spec.containers.0.readinessProbe.httpGet.port',
      fixes: [
        { change: 'Deployment shop', set: { 'spec.template.spec.containers.0.readinessProbe.httpGet.port': 80 } },
      ],
    });
  });
  it('that gets an error', async () => {
    await clinic.apply(deployment('shop', 'image: nginx\nreadinessProbe: {httpGet: {path: /health, port: 80}}'));
    await awaitCause(clinic, {
      id: 'not-ready',
      health: 'warning',
      object: 'Pod shop-…',
      field: 'Deployment shop: spec.template.spec.containers.0.readinessProbe.httpGet.path',
    });
  });
  it('that restarts the program', async () => {
    await clinic.apply(
      deployment('shop', 'image: nginx\nlivenessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 1}'),
    );
    await awaitCause(
      clinic,
      {
        id: 'probe-restart',
        health: 'error',
        object: 'Pod shop-…',
        field: 'Deployment shop: spec.template.spec.containers.0.livenessProbe.httpGet.path',
      },
      120_000,
    );
  });
});

it('a pod that waits for its init container', async () => {
  const wait = `initContainers:\n- name: wait\n  ${indent(shell('echo waiting for the database; sleep 3600'), 2)}`;
  const spec = `${wait}\ncontainers: [{name: main, image: nginx}]`;
  await clinic.apply(pod('web', spec));
  await clinic.reason('init-waits', 120_000);
  await clinic.lab.advance(2_000); // its log is read meanwhile
  await awaitCause(clinic, {
    id: 'init-waits',
    health: 'warning',
    object: 'Pod web',
    field: 'spec.initContainers.0.command',
  });
});

describe('a Service', () => {
  it('that looks for a label with a wrong letter', async () => {
    await clinic.apply(
      `${deployment('kubia', 'image: nginx', { replicas: 3 })}${service('lonely', '{selector: {app: kudia}, ports: [{port: 80}]}')}`,
    );
    await awaitCause(clinic, {
      id: 'service-label',
      health: 'warning',
      object: 'Service lonely',
      field: 'spec.selector',
      fixes: [{ change: 'Service lonely', set: { 'spec.selector.app': 'kubia' } }],
    });
  });
  it('that looks for pods that nobody has made', async () => {
    await clinic.apply(service('lonely', '{selector: {app: shop, tier: web}, ports: [{port: 80}]}'));
    await awaitCause(clinic, {
      id: 'service-no-pods',
      health: 'warning',
      object: 'Service lonely',
      field: 'spec.selector',
    });
  });
  it('whose pods are not ready', async () => {
    await clinic.apply(
      `${deployment('web', 'image: ngnix')}${service('web', '{selector: {app: web}, ports: [{port: 80}]}')}`,
    );
    await awaitCause(clinic, {
      id: 'service-not-ready',
      health: 'warning',
      object: 'Service web',
      field: 'Deployment web: spec.template.spec.containers.0.image',
      fixes: [{ change: 'Deployment web', set: { 'spec.template.spec.containers.0.image': 'nginx' } }],
    });
  });
  it('that sends to a port name that the pods lack', async () => {
    await clinic.apply(
      `${deployment('web', 'image: nginx\nports: [{name: http, containerPort: 80}]')}${service('web', '{selector: {app: web}, ports: [{port: 80, targetPort: htpp}]}')}`,
    );
    await awaitCause(clinic, {
      id: 'service-port-name',
      health: 'warning',
      object: 'Service web',
      field: 'spec.ports.0.targetPort',
      fixes: [{ change: 'Service web', set: { 'spec.ports.0.targetPort': 'http' } }],
    });
  });
  it('that sends to a port on which nothing listens', async () => {
    await clinic.apply(
      `${deployment('web', 'image: nginx\nports: [{containerPort: 80}]')}${service('web', '{selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}')}`,
    );
    await awaitCause(clinic, {
      id: 'service-port',
      health: 'warning',
      object: 'Service web',
      field: 'spec.ports.0.targetPort',
      fixes: [{ change: 'Service web', set: { 'spec.ports.0.targetPort': 80 } }],
    });
  });
});

describe('a workload', () => {
  it('whose third pod a quota refuses', async () => {
    await clinic.apply('apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: small}\nspec: {hard: {pods: "2"}}');
    await clinic.apply(deployment('batch', 'image: nginx', { replicas: 3 }));
    await awaitCause(clinic, {
      id: 'refused-quota',
      health: 'warning',
      object: 'Deployment batch',
      field: 'spec.replicas',
      fixes: [
        { change: 'Deployment batch', set: { 'spec.replicas': 2 } },
        { change: 'ResourceQuota small', set: { 'spec.hard.pods': '3' } },
      ],
    });
  });
  it('whose third pod a quota refuses again and again', async () => {
    await clinic.apply('apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: small}\nspec: {hard: {pods: "2"}}');
    const first = await told('refused-quota', deployment('batch', 'image: nginx', { replicas: 3 }));
    await clinic.lab.eventually(async () => {
      const events = await clinic.client.resource(viewedResources.Event).list({ namespace: 'default' });
      return events.items.some(({ message }) => message?.startsWith('(combined from similar events)'));
    }, 30 * 60_000);
    await clinic.lab.advance(11 * 60_000); // by now, the Deployment also says that its update is stuck
    expect(clinic.keeper.current.map(tell)).toEqual([first]);
    const quotas = clinic.client.resource(viewedResources.ResourceQuota);
    await quotas.update({
      ...(await quotas.get({ namespace: 'default', name: 'small' })),
      spec: { hard: { pods: '3' } },
    });
    await clinic.lab.advance(1000);
    await awaitCause(clinic, { id: 'quota-raised', health: 'warning', object: 'Deployment batch' });
    expect(clinic.keeper.current).toHaveLength(1);
  });
  it('whose pods a policy refuses', async () => {
    await clinic.apply(
      'apiVersion: v1\nkind: Namespace\nmetadata: {name: strict, labels: {pod-security.kubernetes.io/enforce: restricted}}',
    );
    await clinic.apply(deployment('web', 'image: nginx').replace('{name: web}', '{name: web, namespace: strict}'));
    await awaitCause(clinic, {
      id: 'refused',
      health: 'warning',
      object: 'Deployment web',
      field: 'spec.template.spec.containers',
    });
  });
  it('whose controller does not run', async () => {
    await clinic.apply(
      'apiVersion: batch/v1\nkind: Job\nmetadata: {name: backup}\nspec: {managedBy: example.com/queue, template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox}]}}}',
    );
    await awaitCause(clinic, { id: 'no-controller', health: 'warning', object: 'Job backup' });
  });
  it('whose update is stuck', async () => {
    await clinic.apply(deployment('web', 'image: ngnix', { more: 'progressDeadlineSeconds: 10' }));
    await awaitCause(clinic, {
      id: 'rollout-stuck',
      health: 'error',
      object: 'Deployment web',
      field: 'spec.template.spec.containers',
    });
  });
});

describe('a node', () => {
  it('without contact', async () => {
    await clinic.apply(deployment('web', 'image: nginx'));
    await clinic.lab.advance(5_000);
    await clinic.lab.cluster.stopNode('node-1');
    await awaitCause(clinic, { id: 'pod-lost', health: 'warning', object: 'Pod web-…' }, 90_000);
    await awaitCause(clinic, { id: 'node-silent', health: 'error', object: 'Node node-1' });
  });
  it('whose pods were evicted no longer promises that', async () => {
    await clinic.close();
    clinic = await openClinic(2); // if all nodes are lost, nothing is evicted
    const soon = '{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 1}';
    await clinic.apply(
      pod('web', `nodeName: node-2\ntolerations: [${soon}]\ncontainers: [{name: main, image: nginx}]`),
    );
    await clinic.lab.cluster.stopNode('node-2');
    await clinic.lab.advance(80_000);
    await awaitCause(clinic, { id: 'node-silent', health: 'error', object: 'Node node-2' });
  });
  it('that the user has broken offers to end the faults that silence it, and no others', async () => {
    const specs = {
      plug: { type: 'NodeStopped', node: 'node-1' },
      cut: { type: 'NetworkCut', node: 'node-1' },
      proxy: { type: 'ComponentStopped', component: 'kube-proxy', node: 'node-1' },
      over: { type: 'NodeStopped', node: 'node-1', duration: '1s' },
    } as const;
    for (const [name, spec] of Object.entries(specs))
      await clinic.client.resource(faults).create({ metadata: { name }, spec });
    await clinic.reason('node-silent', 90_000);
    await clinic.lab.advance(500); // the watch of Faults starts only now
    await awaitCause(clinic, {
      id: 'node-silent',
      health: 'error',
      object: 'Node node-1',
      fixes: [
        { kind: 'endFaults', names: ['plug'] },
        { kind: 'endFaults', names: ['cut'] },
      ],
    });
  });
});

describe('a deletion', () => {
  const remove = async (script: string): Promise<void> => {
    await clinic.apply(`
apiVersion: v1
kind: Pod
metadata: {name: app, annotations: {lab.drydock.dev/strict-init: "true"}}
spec: {containers: [{name: main, image: busybox, command: [sh, -c, '${script}']}]}`);
    await clinic.lab.advance(5000);
    await clinic.remove('Pod', 'default', 'app');
  };
  it('of a pod whose PID 1 has no handler', async () => {
    await remove('sleep 1d');
    await awaitCause(clinic, {
      id: 'stop-ignored',
      health: 'warning',
      object: 'Pod app',
      field: 'spec.containers.0.command',
    });
  });
  it('of a pod whose handler takes its time', async () => {
    await remove('trap "sleep 25; exit" TERM; sleep 1d & wait');
    await awaitCause(clinic, {
      id: 'stop-slow',
      health: 'none',
      object: 'Pod app',
      field: 'spec.terminationGracePeriodSeconds',
    });
  });
  it('that a finalizer holds', async () => {
    await clinic.apply('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kept, finalizers: [example.com/backup]}');
    await clinic.remove('ConfigMap', 'default', 'kept');
    await awaitCause(clinic, {
      id: 'deletion-finalizer',
      health: 'warning',
      object: 'ConfigMap kept',
      field: 'metadata.finalizers',
      fixes: [{ change: 'ConfigMap kept', set: { 'metadata.finalizers': undefined } }],
    });
  });
  it('of a namespace that something in it holds', async () => {
    await clinic.apply(
      'apiVersion: v1\nkind: Namespace\nmetadata: {name: old}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: kept, namespace: old, finalizers: [example.com/backup]}',
    );
    await clinic.remove('Namespace', undefined, 'old');
    await awaitCause(clinic, { id: 'deletion-namespace', health: 'warning', object: 'Namespace old' });
  });
});
