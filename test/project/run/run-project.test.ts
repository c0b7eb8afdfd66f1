import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { releaseJobs } from '../../../src/project/release/index.ts';
import { openSession } from '../../../src/project/clusters/session.ts';
import { runWhy } from '../../../src/tools/why/index.ts';
import { chart, configMap, deployment, documents, image, job, service, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

const autoscaler = `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: api }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }
  maxReplicas: 5
`;
const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: boats.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Boat, plural: boats }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
`;
const namespace = (name: string): string => `apiVersion: v1\nkind: Namespace\nmetadata: { name: ${name} }\n`;
const generator = (resources: string, value: string): string =>
  `resources: [${resources}]\nconfigMapGenerator: [{ name: settings, literals: [WORD=${value}] }]\n`;
const usesSettings = 'envFrom: [{ configMapRef: { name: settings } }]';
const uidOf = (object: string): string => `kubectl get ${object} -o jsonpath={.metadata.uid}`;

describe.concurrent('a warm host', () => {
  it('renders nothing again, and sends only the objects that a save has changed', async () => {
    const { run, write, host } = createProject('warm', {
      ...image,
      'api/page': 'cold',
      'k8s/all.yaml': documents(deployment('api', 'shop-api'), service('api'), configMap('words')),
      ...chart('front', configMap('front')),
    });
    const first = await run(['k8s', 'front']);
    expect(first.end).toBe('ready');
    expect(first.workloads).toEqual([{ kind: 'Deployment', name: 'api', namespace: 'warm' }]);
    const renderings = [...host.renderings.values()];

    expect(await run(['k8s', 'front'])).toMatchObject({ end: 'unchanged', writes: [], steps: [] });
    write('api/page', 'warm');
    const saved = await run(['k8s', 'front']);
    expect(saved.writes).toEqual(['PATCH deployments/api (dry)', 'PATCH deployments/api']);
    expect(saved.steps.slice(2)).toEqual([
      'kubectl set image deployment/api main=shop-api:latest-ID -n warm',
      'kubectl rollout status deployment/api -n warm',
    ]);
    expect(renderings).toHaveLength(2);
    for (const [at, each] of [...host.renderings.values()].entries()) expect(each).toBe(renderings[at]);
  });

  it('upgrades a release with only the objects of a new build', async () => {
    const template = documents(deployment('api', 'shop-api'), service('api'), configMap('words'));
    const { run, write, command } = createProject('upgrade', { ...image, ...chart('shop', template) });
    await run(['shop']);
    write('api/page', 'upgraded');
    const { writes } = await run(['shop']);
    expect(writes.filter((each) => !each.includes('secrets'))).toEqual([
      'PATCH deployments/api (dry)',
      'PATCH deployments/api',
    ]);
    expect(await command('shop -n upgrade')).toMatch(/^Nothing has changed.\n.*The app is ready./s);
  });

  it.for(['k8s', 'shop'])('takes %s back from a rollback and from set image with a note', async (source) => {
    const text = deployment('api', 'shop-api', 'env: [{ name: WORD, value: first }]').replace(
      '{ name: api }',
      '{ name: api, annotations: { word: first } }',
    );
    const files = source === 'k8s' ? { 'k8s/all.yaml': text } : chart('shop', text);
    const { run, write, tool } = createProject(`undo-${source}`, { ...image, ...files });
    const read = () => tool('kubectl get deployment api -o jsonpath={..word},{..value},{..image}');
    await run([source]);
    write('api/page', source);
    write(source === 'k8s' ? 'k8s/all.yaml' : 'shop/templates/all.yaml', text.replaceAll('first', 'second'));
    await run([source]);
    const wanted = await read();

    for (const change of ['rollout undo deployment/api', 'set image deployment/api main=nginx']) {
      await tool(`kubectl ${change}`);
      const { end, questions, notes } = await run([source]);
      expect([end, questions, await read()]).toEqual(['ready', [], wanted]);
      expect(notes).toContain(
        'Deployment api was rolled back or given another image. It now follows the project again.',
      );
    }
    await tool('kubectl set env deployment/api WORD=mine');
    expect((await run([source])).questions.join()).toContain('last set by kubectl-set');
  });

  it('repairs what somebody has deleted or changed meanwhile', async () => {
    const { run, tool } = createProject('drift', {
      'k8s/all.yaml': documents(configMap('gone'), configMap('edited')),
      ...chart('front', configMap('front')),
    });
    await run(['k8s', 'front']);
    await tool('kubectl delete configmap gone front');
    await tool('kubectl patch configmap edited -p {"data":{"value":"two"}}');

    const asked = await run(['k8s', 'front']);
    expect(asked.end).toBe('cancelled');
    expect(asked.questions).toEqual([
      'Other managers own fields that ConfigMap edited sets.\nConfigMap edited · data.value: last set by kubectl-patch\nThese fields will get the values of the manifest.',
    ]);
    expect((await run(['k8s', 'front'], ['--force-conflicts'])).end).toBe('ready');
    expect(await tool('kubectl get configmap gone edited front -o jsonpath={..value}')).toBe('one one one');

    await tool('helm uninstall front');
    expect((await run(['k8s', 'front'])).notes).toEqual(['Release front installed']);
  });
});

describe.concurrent('a failure before the writes', () => {
  const cases = [
    [
      'build',
      'api/Dockerfile',
      'FROM nginx\nCOPY missing /\n',
      /^failed at api\/Dockerfile:2: The image shop-api cannot be built/,
    ],
    [
      'rendering',
      'last/templates/all.yaml',
      `${configMap('last')}{{ nope }}`,
      /^failed at last\/templates\/all.yaml:5: .*"nope" not defined/,
    ],
    [
      'plan',
      'last/values.yaml',
      'other: 1\npolicy: Alwys\n',
      /^failed at last\/values.yaml:2: Deployment last can’t be applied.\n.*"Alwys"/,
    ],
  ] as const;
  it.each(cases)('of a %s changes nothing, and leads to its line', async (name, file, text, end) => {
    const { run, shell } = createProject(name, {
      ...image,
      'k8s/all.yaml': deployment('api', 'shop-api'),
      ...chart('last', deployment('last', 'nginx', 'imagePullPolicy: {{ .Values.policy }}'), 'policy: Always'),
      [file]: text,
    });
    const result = await run(['k8s', 'last']);
    expect(result.end).toMatch(end);
    expect(result.inputs.some((input) => input.replaceAll('\\', '/').endsWith(file))).toBe(true);
    expect(result.writes.filter((write) => !write.endsWith('(dry)'))).toEqual([]);
    expect((await shell(['kubectl', 'get', 'namespace', name])).exitCode).toBe(1);
  });

  it('names an object that a chart shares, and a chart that comes too late', async () => {
    const { run, write } = createProject('shared', {
      'k8s/all.yaml': configMap('both'),
      ...chart('late', configMap('both')),
    });
    expect((await run(['k8s', 'late'])).end).toMatch(
      /^failed at late\/templates\/all.yaml:1: ConfigMap both is in a chart and in another source/,
    );
    write('k8s/all.yaml', configMap('early, namespace: later'));
    write('late/templates/all.yaml', namespace('later'));
    expect((await run(['k8s', 'late'])).end).toMatch(
      /ConfigMap early needs Namespace later, which a later chart brings/,
    );
  });
});

describe.concurrent('a chart', () => {
  it('gives builds to objects and hooks, and keeps its password, its values and a way back', async () => {
    const hook = job('hook', 'cat /usr/share/nginx/html/index.html', {
      image: 'shop-api',
      metadata: ', annotations: { helm.sh/hook: "pre-install,pre-upgrade" }',
    });
    const template = documents(
      deployment('api', '{{ .Values.image }}'),
      hook,
      configMap('password', '{{ randAlpha 12 }}'),
    );
    const { run, write, tool, command, host, root } = createProject('release', {
      ...image,
      ...chart('shop', template, 'image: shop-api'),
    });
    const password = () => tool('kubectl get configmap password -o jsonpath={.data.value}');
    const running = () => tool('kubectl get deployment api -o jsonpath={..image}');
    expect((await run(['shop'])).end).toBe('ready');
    const [firstPassword, firstImage] = [await password(), await running()];
    expect(await command('shop -n release')).toContain('Nothing has changed.');

    write('api/page', 'two');
    expect((await run(['shop'])).notes).toContain('Release shop upgraded to revision 2');
    expect(await tool('kubectl logs job/hook')).toBe('two');
    write('api/page', 'three');
    expect(await command('shop -n release')).toContain('Release shop upgraded to revision 3');
    expect(await password()).toBe(firstPassword);
    expect(await tool('helm get values shop -o json')).toBe('null');
    expect(await tool('helm status shop -o json')).not.toContain('as_rendered');

    // Apply would keep the builds, and make no revision.
    const lab = openSession(await host.cluster.connect(), () => undefined);
    const source = { type: 'chart', folder: path.join(root, 'shop'), release: 'shop', valuesFiles: [] } as const;
    expect(await releaseJobs.prepareRelease(lab.helm('release'), source, [])).toMatchObject({ isSame: true });

    await tool('helm rollback shop 1 --wait');
    expect(await running()).toBe(firstImage);
    expect((await run(['shop'])).notes).toContain('Release shop upgraded to revision 5');
  });

  it('finds the namespace, the Secret and the kind of an earlier source', async () => {
    const secret = 'apiVersion: v1\nkind: Secret\nmetadata: { name: db }\nstringData: { word: hello }\n';
    const looked = configMap('looked', `{{ (lookup "v1" "Secret" .Release.Namespace "db").data.word | b64dec }}`);
    const { run, tool } = createProject('earlier', {
      'k8s/all.yaml': documents(namespace('earlier'), secret, definition),
      ...chart('boat', documents(looked, 'apiVersion: example.com/v1\nkind: Boat\nmetadata: { name: own }\n')),
    });
    expect((await run(['k8s', 'boat'])).end).toBe('ready');
    expect(await tool('kubectl get boat/own configmap/looked -o jsonpath={..value}')).toBe('hello');
    expect((await run(['k8s', 'boat'])).end).toBe('unchanged');
  });

  it('gets its namespace from a later source', async () => {
    const { run } = createProject('reverse', {
      'k8s/all.yaml': namespace('reverse'),
      ...chart('front', configMap('front')),
    });
    expect((await run(['front', 'k8s'])).steps).toEqual([
      'kubectl create namespace reverse',
      'helm upgrade --install front front -n reverse',
    ]);
  });

  it('asks before it deletes an object, and about an edit that a supplied value hides', async () => {
    const { run, write, tool } = createProject(
      'concerns',
      chart('shop', documents(configMap('a', '{{ .Values.word }}'), configMap('b')), 'word: one'),
    );
    await tool('helm install shop shop --create-namespace --set word=set');
    write('shop/values.yaml', 'word: two');
    write('shop/templates/all.yaml', configMap('a', '{{ .Values.word }}'));
    const { end, questions } = await run(['shop'], ['--reset-values', '--prune']);
    expect(questions.map((text) => text.split('\n')[0])).toEqual([
      'An edit of values.yaml has no effect on shop.',
      'The upgrade of shop deletes objects.',
    ]);
    expect(end).toBe('ready');
    expect(await tool('kubectl get configmap -l app.kubernetes.io/managed-by=Helm -o jsonpath={..value}')).toBe('two');
  });
});

describe.concurrent('a Job', () => {
  it('runs again after a new build or a changed generator, and not otherwise', async () => {
    const { run, write, tool, command } = createProject('jobs', {
      ...image,
      'k8s/kustomization.yaml': generator('job.yaml', 'hello'),
      'k8s/job.yaml': job('seed', 'echo $WORD $(cat /usr/share/nginx/html/index.html)', {
        image: 'shop-api',
        more: usesSettings,
      }),
    });
    await run(['k8s']);
    const uid = await tool(uidOf('job/seed'));
    await command('k8s -n jobs');
    expect(await tool(uidOf('job/seed'))).toBe(uid);

    write('api/page', 'two');
    expect((await run(['k8s'])).questions).toEqual([]);
    expect(await tool('kubectl logs job/seed')).toBe('hello two');
    write('k8s/kustomization.yaml', generator('job.yaml', 'ahoy'));
    expect(await command('k8s -n jobs')).toContain('[exit 0]');
    expect(await tool('kubectl logs job/seed')).toBe('ahoy two');
  });

  it('of a chart runs again when it has changed', async () => {
    const { run, write, tool } = createProject(
      'chart-job',
      chart('shop', job('seed', 'echo {{ .Values.word }}'), 'word: one'),
    );
    await run(['shop']);
    write('shop/values.yaml', 'word: two');
    expect((await run(['shop'])).end).toBe('ready');
    expect(await tool('kubectl logs job/seed')).toBe('two');
  });

  it('stays done after its TTL, and with a generated name', async () => {
    const generated = job('x', 'true').replace('name: x', 'generateName: x-');
    const { run, edit, tool, command } = createProject('ttl', {
      'k8s/all.yaml': documents(job('seed', 'sleep 1', { spec: 'ttlSecondsAfterFinished: 0' }), generated),
    });
    expect((await run(['k8s'])).end).toBe('ready');
    await tool('kubectl wait --for=delete job/seed');
    expect(await command('k8s -n ttl')).toContain('Nothing has changed.');
    edit('k8s/all.yaml', 'sleep 1', 'sleep 2');
    expect((await run(['k8s'])).writes.at(-1)).toBe('POST ttl/jobs');
  });

  const fleeting = (script: string, seconds = 0): string =>
    job('seed', script, { spec: `ttlSecondsAfterFinished: ${seconds}` });
  const interrupted = { outdated: AbortSignal.abort() };
  const gone = 'kubectl wait --for=delete job/seed';

  it('stays done although the rest of the app has not become ready', async () => {
    const { run, edit, tool } = createProject('ttlbroken', {
      'k8s/all.yaml': documents(fleeting('true'), deployment('api', 'nginx:nope')),
    });
    expect((await run(['k8s'])).end).toMatch(/^not-ready/);
    await tool(gone);
    edit('k8s/all.yaml', ':nope', '');
    const { end, writes } = await run(['k8s']);
    expect([end, writes]).toEqual(['ready', expect.not.arrayContaining(['POST ttlbroken/jobs'])]);
  });

  it.each([
    ['done', 'sleep 1', false],
    ['failed', 'sleep 1; exit 1', true],
  ])('that is %s after an interrupted run', async (name, script, runsAgain) => {
    const { run, tool } = createProject(`ttl${name}`, { 'k8s/all.yaml': fleeting(script) });
    await run(['k8s'], [], interrupted);
    await tool(gone);
    expect((await run(['k8s'], [], interrupted)).writes.includes(`POST ttl${name}/jobs`)).toBe(runsAgain);
  });

  it('is not repeated if nothing tells how it has ended', async ({ expect }) => {
    const { run, tool } = createProject('ttlunknown', { 'k8s/all.yaml': fleeting('sleep 1') });
    await run(['k8s'], [], interrupted);
    await tool(gone);
    await expect.poll(() => tool('kubectl get events'), { timeout: 50_000 }).toContain('Job completed');
    await tool('kubectl delete events --all');
    expect(await run(['k8s'])).toMatchObject({
      end: 'unchanged',
      outcome: {
        type: 'applied',
        warnings: [expect.objectContaining({ text: expect.stringContaining('its result is unknown') })],
      },
    });
  });

  it('that has failed runs again after its TTL, and always ends with a cause', async () => {
    const { run, tool } = createProject('ttlcause', { 'k8s/all.yaml': fleeting('exit 1') });
    for (let count = 0; count < 3; count++) {
      const { end, writes } = await run(['k8s']);
      expect([end, writes.at(-1)]).toEqual([expect.stringMatching(/^not-ready(?!.*No cause)/), 'POST ttlcause/jobs']);
      await tool(gone);
    }
  });

  it('or a pod with a generated name is created once, and the next run waits for it', async () => {
    const pod =
      'apiVersion: v1\nkind: Pod\nmetadata: { generateName: p- }\nspec: { containers: [{ name: main, image: nginx }] }\n';
    const generated = job('x', 'sleep 3').replace('name: x', 'generateName: x-');
    const { run, tool } = createProject('unnamed', {
      'k8s/all.yaml': documents(pod, generated, generated.replace('sleep 3', 'true')),
    });
    await run(['k8s'], [], interrupted);
    expect((await run(['k8s'])).end).toBe('unchanged');
    expect(await tool('kubectl get jobs -o jsonpath={..succeeded}')).toBe('1 1');
    await tool('kubectl delete pods --all --now');
    expect((await run(['k8s'])).writes.at(-1)).toBe('POST unnamed/pods');
  });
});

describe.concurrent('replicas', () => {
  const scaled = documents(deployment('api', 'nginx', 'env: [{ name: A, value: one }]', 'replicas: 2'), autoscaler);
  it.each([
    ['k8s', 'k8s/all.yaml', { 'k8s/all.yaml': scaled }],
    ['shop', 'shop/templates/all.yaml', chart('shop', scaled)],
  ])('of %s are left to an autoscaler', async (folder, file, texts) => {
    const { run, edit, tool } = createProject(`scaled-${folder}`, texts);
    await run([folder]);
    await tool('kubectl scale deployment api --replicas=3');
    expect(await run([folder])).toMatchObject({ end: 'unchanged', questions: [] });
    edit(file, 'value: one', 'value: two');
    expect(await run([folder])).toMatchObject({ end: 'ready', questions: [] });
    expect(await tool('kubectl get deployment api -o jsonpath={.spec.replicas}')).toBe('3');
  });
});

describe.concurrent('objects that have left the sources', () => {
  const claim =
    'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: data }\nspec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }\n';

  it('are offered with their losses, but never those of the user or of another source', async () => {
    const { run, remove, tool, command } = createProject('left', {
      'k8s/a.yaml': configMap('stays'),
      'k8s/b.yaml': documents(configMap('goes'), configMap('taken'), configMap('remade'), claim),
      'other/all.yaml': configMap('taken'),
    });
    await run(['k8s']);
    expect((await run(['other'])).questions).toEqual([]);
    await tool('kubectl delete configmap remade');
    await tool('kubectl create configmap remade');
    remove('k8s/b.yaml');

    expect((await run(['k8s'], ['--prune=false'])).questions).toEqual([
      'Delete the objects that are no longer in the sources?\nConfigMap left/goes\nPersistentVolumeClaim left/data\nClaims that are deleted, and whose data may be lost: left/data',
    ]);
    expect(await run(['k8s'])).toMatchObject({ end: 'unchanged', questions: [] });
    expect(await command('k8s -n left --prune')).toContain('$ kubectl delete configmap/goes -n left');
    expect(await tool('kubectl get configmap -o jsonpath={.items[*].metadata.name}')).toBe(
      'kube-root-ca.crt remade stays taken',
    );
  });

  it('are not those of another overlay, file or namespace', async () => {
    const { run, command } = createProject('overlays', {
      'base/kustomization.yaml': 'resources: [all.yaml]',
      'base/all.yaml': configMap('words'),
      'dev/kustomization.yaml': 'resources: [../base]\nnamePrefix: dev-',
      'prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: prod-',
      'files/a.yaml': configMap('a'),
      'files/b.yaml': configMap('b'),
    });
    for (const path of ['dev', 'prod', 'files/a.yaml', 'files/b.yaml', 'dev'])
      expect((await run([path])).questions).toEqual([]);
    expect(await command('dev -n overlays-too')).toContain('[exit 0]');
  });

  it('spare a Namespace that has other objects', async () => {
    const { run, write, shell } = createProject('rooms', {
      'k8s/all.yaml': documents(configMap('stays'), namespace('room-a'), namespace('room-b')),
    });
    await run(['k8s']);
    await shell(['kubectl', 'create', 'configmap', 'mine', '-n', 'room-a']);
    write('k8s/all.yaml', configMap('stays'));
    const { notes, questions } = await run(['k8s'], ['--prune']);
    expect(notes).toEqual(['No longer in the sources, and kept because other objects would go too: Namespace room-a']);
    expect(questions.join()).toMatch(
      /\nNamespace room-b\nNamespaces that are deleted, with all that is in them: room-b$/,
    );
  });

  it('include no generated ConfigMap, which stays as long as a rollback needs it', async () => {
    const { run, write, tool } = createProject('generated', {
      'k8s/api.yaml': deployment('api', 'nginx', usesSettings),
    });
    const words = async () => (await tool('kubectl get configmap -o jsonpath={..WORD}')).split(' ').sort();
    for (const word of ['a', 'b']) {
      write('k8s/kustomization.yaml', generator('api.yaml', word));
      expect(await run(['k8s'])).toMatchObject({ end: 'ready', questions: [] });
    }
    expect(await words()).toEqual(['a', 'b']);
    await tool('kubectl delete replicaset --field-selector status.replicas=0');
    write('k8s/kustomization.yaml', generator('api.yaml', 'c'));
    await run(['k8s']);
    expect(await words()).toEqual(['b', 'c']);
  });
});

describe.concurrent('a question of Apply', () => {
  it('comes for an outage, a duplicate and a selector', async () => {
    const texts = { 'k8s/a.yaml': deployment('api'), 'k8s/b.yaml': service('api') };
    const { run, edit, write } = createProject('asks', texts);
    const headlines = async (...flags: readonly string[]) =>
      (await run(['k8s'], flags)).questions.map((text) => text.split('\n').slice(0, 2).join(' '));
    await run(['k8s']);
    edit('k8s/b.yaml', 'app: api', 'app: apo');
    expect(await headlines()).toEqual([
      'The Service api will stop serving. The Service api has ready pods now, and will select none.',
    ]);

    write('k8s/b.yaml', documents(service('api'), configMap('twice'), configMap('twice', 'two')));
    expect(await headlines('--yes')).toEqual([
      'ConfigMap twice is defined more than once. ConfigMap twice is defined again in b.yaml, line 14. Only the last definition stays.',
    ]);
    write('k8s/a.yaml', deployment('api').replaceAll('app: api', 'app: api, tier: back'));
    expect(await headlines('--force')).toEqual([
      'Deployment api can’t be applied. Deployment api: the selector of an existing object can’t be changed.',
    ]);
    expect((await run(['k8s'])).end).toBe('unchanged');
  });
});

describe.concurrent('the address', () => {
  const urlsOf = ({ outcome }: { outcome: { type: string; addresses?: readonly { url?: string | undefined }[] } }) =>
    outcome.addresses?.map(({ url }) => url);

  it('is that of a node port, and answers', async () => {
    const { run } = createProject('node-port', {
      ...image,
      'k8s/all.yaml': documents(deployment('api', 'shop-api'), service('api', 'NodePort')),
    });
    const [url = ''] = urlsOf(await run(['k8s'])) ?? [];
    expect(url).toMatch(/^http:\/\/localhost:3\d{4}\/$/);
    await expect
      .poll(async () => (await fetch(url.replace('localhost', '127.0.0.1'))).text(), { timeout: 20_000 })
      .toBe('one');
  });

  it('is that of a route, whose add-on a chart may need', async () => {
    const gateway = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: door }
spec: { gatewayClassName: nginx, listeners: [{ name: web, port: 18467, protocol: HTTP }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: api }
spec:
  parentRefs: [{ name: door }]
  hostnames: [shop.localhost]
  rules: [{ matches: [{ path: { value: /api } }], backendRefs: [{ name: api, port: 80 }] }]
`;
    const { run } = createProject('route', chart('shop', documents(deployment('api'), service('api'), gateway)));
    const result = await run(['shop'], ['--yes']);
    expect(result.questions.join()).toMatch(/comes with Gateway API/);
    expect(urlsOf(result)).toEqual([expect.stringMatching(/^http:\/\/shop\.localhost:\d+\/api$/)]);
  });
});

it.concurrent('prints commands that bring the same app up when they are typed', async () => {
  const { run, shell, tool } = createProject('typed', {
    ...image,
    'api/page': 'typed',
    'k8s/all.yaml': deployment('api', 'shop-api'),
    ...chart('front', deployment('front', 'shop-api', 'imagePullPolicy: IfNotPresent')),
  });
  const { commands, steps } = await run(['k8s', 'front']);
  expect(steps.map((step) => step.split(' ', 2).join(' '))).toEqual([
    'docker build',
    'minikube image',
    'kubectl create',
    'kubectl apply',
    'kubectl patch',
    'helm upgrade',
    'kubectl set',
    'kubectl rollout',
    'kubectl rollout',
  ]);
  await tool('kubectl delete namespace typed');
  for (const words of commands.filter(([name]) => name !== 'minikube')) {
    const { exitCode, output } = await shell(words);
    expect(exitCode, output).toBe(0);
  }
});

it.concurrent('lets drydock why name the line of a built image’s container', async () => {
  const { run, tool, machine } = createProject('origins', {
    ...image,
    'k8s/all.yaml': deployment('api', 'shop-api', 'imagePullPolicy: Always\n          command: [nope]'),
  });
  expect((await run(['k8s'])).end).toMatch(/^not-ready at k8s\/all.yaml:16: /);
  expect(await tool('kubectl get deployment api -o jsonpath={..image}')).toContain('-drydock-');
  const why = async (): Promise<string> => {
    let text = '';
    const output = { ...machine.output, write: async (data: string | Uint8Array) => void (text += data) };
    await runWhy({ ...machine, output, errors: output }, ['-n', 'origins']);
    return text;
  };
  expect(await why()).toContain('comes from k8s/all.yaml:16');
});
