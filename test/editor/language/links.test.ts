import { describe, expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import {
  applyEdits,
  createLanguageWorkspace,
  createNeighbourhood,
  type LiveObject,
  parseManifestFile,
} from '../../../src/editor/language/index.ts';

const schema = loadApiSchema();

interface Around {
  readonly neighbours?: Readonly<Record<string, string>>;
  readonly live?: Readonly<Record<string, readonly LiveObject[]>>;
}

function open(text: string, { neighbours = {}, live = {} }: Around = {}) {
  const workspace = createLanguageWorkspace(schema, inEnglish);
  workspace.setText('k8s/a.yaml', text);
  workspace.setNeighbours(new Map(Object.entries(neighbours)));
  workspace.setLiveObjects(new Map(Object.entries(live)));
  return workspace;
}

/** Expects these problems, each as `<marked text>: message`. If there is one with a fix, its result must have none. */
function check(text: string, expected: readonly string[], around?: Around): void {
  const found = open(text, around).problems('k8s/a.yaml');
  expect(found.map(({ range, message }) => `<${text.slice(range.start, range.end)}> ${message}`)).toEqual(expected);
  if (found.length !== 1 || found[0]?.fix === undefined) return;
  expect(found[0].fix.edits.every(({ file }) => file === undefined || file === 'k8s/a.yaml')).toBe(true);
  expect(open(applyEdits(text, found[0].fix.edits), around).problems('k8s/a.yaml')).toEqual([]);
}

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: nginx
          ports:
            - containerPort: 80
              name: http
`;
const service = (selector: string, targetPort = 'http') => `apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    ${selector}
  ports:
    - port: 80
      targetPort: ${targetPort}
`;
const podWith = (spec: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n    - name: a\n      image: nginx\n${spec}`;
const settings = podWith('      envFrom:\n        - configMapRef: {name: settings}\n');
const allKindsWithPods = (podLabels?: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'ReplicationController', 'ReplicaSet'].map((kind) => [
      kind,
      podLabels === undefined ? [] : [{ name: 'web', namespace: 'default', podLabels }],
    ]),
  );

it('finds the same manifests before and after it builds its index', () => {
  const around = createNeighbourhood(
    [['a.yaml', parseManifestFile(`${deployment}---\n${service('app: web')}`)]],
    schema,
  );
  for (let lookup = 0; lookup < 10; lookup++) {
    const found = [
      ...around.named('Service', 'web', undefined),
      ...around.workloadsWith([{ key: 'app', text: 'web' }], undefined),
    ];
    expect(found.map(({ facts }) => facts.kind)).toEqual(['Service', 'Deployment']);
  }
});

describe('a StatefulSet whose Service is nowhere', () => {
  const set = deployment
    .replace('Deployment', 'StatefulSet')
    .replace('\nspec:\n', '\n  namespace: shop\nspec:\n  serviceName: peers\n')
    .replace('      labels:\n', '      labels:\n        version: one\n');
  const headless = `---
apiVersion: v1
kind: Service
metadata:
  name: peers
  namespace: shop
spec:
  clusterIP: None
  selector:
    app: web
`;
  const around = { live: { Service: [] } };
  const fixed = (text: string) => applyEdits(text, open(text, around).problems('k8s/a.yaml')[0]?.fix?.edits ?? []);

  it('has a warning', () => check(set, ['<peers> There is no Service "peers"'], around));
  it('has none if it is one controller', () =>
    check(set.replace('      containers:', '      serviceAccountName: operator\n$&'), [], around));
  it('gets a headless Service with its selector', () => {
    expect(fixed(set)).toBe(set + headless);
    expect(fixed(set.trimEnd())).toBe(set + headless);
    expect(fixed(`${podWith('')}---\n${set}---\n`)).toBe(`${podWith('')}---\n${set}${headless}---\n`);
  });
  it('gets the name of a Service that is almost the same instead', () =>
    expect(fixed(set + headless.replace('peers', 'peer'))).toBe((set + headless).replaceAll('peers', 'peer')));
});

describe('a Service', () => {
  it('that finds its pods is right', () => check(`${deployment}---\n${service('app: web')}`, []));
  it('whose label is off by a letter', () =>
    check(`${deployment}---\n${service('app: wbe')}`, [
      '<app: wbe> This Service has no endpoints: no pod has the label app: wbe. Did you mean app: web?',
    ]));
  it('that names another app on purpose gets no guess', () => {
    const text = deployment.replaceAll('web', 'numbers-web');
    check(`${text}---\n${service('app: numbers-api', '80')}`, []);
    check(`${text}---\n${service('app: numbers', '80')}`, []);
    check(`${text}---\n${service('app: numbres-web', '80')}`, [
      '<app: numbres-web> This Service has no endpoints: no pod has the label app: numbres-web. Did you mean app: numbers-web?',
    ]);
  });
  it('whose key is off by a letter', () =>
    check(`${deployment}---\n${service('ap: web')}`, [
      '<ap: web> This Service has no endpoints: no pod has the label ap: web. Did you mean app: web?',
    ]));
  it('whose label is off by a letter from a pod of the cluster', () =>
    check(
      service('app: wbe', '80'),
      ['<app: wbe> This Service has no endpoints: no pod has the label app: wbe. Did you mean app: web?'],
      { live: allKindsWithPods({ app: 'web' }) },
    ));
  it('that finds nothing at all, once the cluster is known', () => {
    check(service('app: other', '80'), []);
    check(
      service('app: other', '80'),
      ['<app: other> This Service has no endpoints yet: no pod has the label app: other.'],
      {
        live: allKindsWithPods(),
      },
    );
  });
  it('beside the only pods of its file, but not while their manifest is broken', () => {
    const problems = (text: string) => open(text, { live: allKindsWithPods() }).problems('k8s/a.yaml');
    expect(problems(`${deployment}---\n${service('app: other')}`)[0]?.fix?.edits[0]?.newText).toBe('web');
    expect(problems(`${deployment}spec: {}\n---\n${service('app: web')}`).map(({ code }) => code)).not.toContain(
      'selects-nothing',
    );
  });
  it.each([
    ['apps/v1', 'v1'],
    ['Deployment', 'Deploymnet'],
  ])('is not blamed when its Deployment has %s written as %s', (right, wrong) => {
    const text = `${deployment.replace(right, wrong)}---\n${service('app: web')}`;
    const problems = open(text, { live: allKindsWithPods() }).problems('k8s/a.yaml');
    expect(problems.map(({ range }) => text.slice(range.start, range.end))).toEqual([wrong]);
  });
  it('is still checked beside an unknown kind that has no pods', () => {
    const text = `apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}\n---\n${service('app: web')}`;
    const problems = open(text, { live: allKindsWithPods() }).problems('k8s/a.yaml');
    expect(problems.map(({ code }) => code)).toContain('selects-nothing');
  });
  it('whose pods are in another file of the folder, or in the cluster', () => {
    check(service('app: web'), [], { neighbours: { 'k8s/b.yaml': deployment }, live: allKindsWithPods() });
    check(service('app: web'), [], { live: allKindsWithPods({ app: 'web' }) });
  });
  it('that sends requests to a port name which the pods lack', () =>
    check(`${deployment}---\n${service('app: web', 'htp')}`, [
      '<htp> The pods of this Service have no port called "htp". Did you mean "http"?',
    ]));
});

describe('the name of another object', () => {
  const configMap = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
  it('that a manifest of the file or folder has', () => {
    check(`${settings}---\n${configMap('settings')}`, []);
    check(settings, [], { neighbours: { 'k8s/b.yaml': configMap('settings') }, live: { ConfigMap: [] } });
  });
  it('that the cluster has', () =>
    check(settings, [], { live: { ConfigMap: [{ name: 'settings', namespace: 'default' }] } }));
  it('that is nearly one of the folder', () =>
    check(settings, ['<settings> There is no ConfigMap "settings". Did you mean "setting"?'], {
      neighbours: { 'k8s/b.yaml': configMap('setting') },
    }));
  it('that differs from another only in its number is no typo', () =>
    check(
      podWith('      envFrom:\n        - configMapRef: {name: settings-2}\n'),
      ['<settings-2> There is no ConfigMap "settings-2"'],
      {
        live: { ConfigMap: [{ name: 'settings-1', namespace: 'default' }] },
      },
    ));
  it('that nobody has, once the cluster is known', () => {
    check(settings, []);
    check(settings, ['<settings> There is no ConfigMap "settings"'], { live: { ConfigMap: [] } });
  });
  it('that may be missing', () =>
    check(podWith('      envFrom:\n        - configMapRef: {name: settings, optional: true}\n'), [], {
      live: { ConfigMap: [] },
    }));
  it('of a Secret, a claim or a service account', () =>
    check(
      podWith(
        '      env:\n        - {name: A, valueFrom: {secretKeyRef: {name: keys, key: a}}}\n      volumeMounts: [{name: v, mountPath: /v}]\n  serviceAccountName: robot\n  volumes:\n    - {name: v, persistentVolumeClaim: {claimName: data}}\n',
      ),
      [
        '<keys> There is no Secret "keys"',
        '<robot> There is no ServiceAccount "robot"',
        '<data> There is no PersistentVolumeClaim "data"',
      ],
      { live: { Secret: [], ServiceAccount: [], PersistentVolumeClaim: [] } },
    ));
  const ingress = (name: string, port: string) =>
    `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  name: web\nspec:\n  defaultBackend:\n    service:\n      name: ${name}\n      port: {${port}}\n`;
  const all = `${deployment}---\n${service('app: web')}---\n`;
  it('of the Service behind an Ingress', () =>
    check(`${all}${ingress('wep', 'number: 80')}`, ['<wep> There is no Service "wep". Did you mean "web"?']));
  it('of a port that the Service behind an Ingress lacks', () =>
    check(`${all}${ingress('web', 'number: 8080')}`, [
      '<8080> The Service "web" has no port "8080". Did you mean "80"?',
    ]));
});

describe('beside a kustomization', () => {
  const kustomization = 'configMapGenerator:\n  - name: settings\npatches:\n  - path: a.yaml\n';
  it('an object may be generated', () =>
    check(settings, [], {
      neighbours: { 'k8s/kustomization.yaml': kustomization.replace('a.yaml', 'b.yaml') },
      live: { ConfigMap: [] },
    }));
  it('a patch has only some fields, but these must be right', () =>
    check(
      'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replica: 3\n',
      ['<replica> DeploymentSpec has no field "replica". Did you mean "replicas"?'],
      { neighbours: { 'k8s/kustomization.yaml': kustomization } },
    ));
});

describe('two manifests', () => {
  it('with the same name', () =>
    check(`${deployment}---\n${deployment}`, [
      '<web> There is another Deployment "web" above. Only the one that is applied last stays.',
    ]));
  it('with the same name in two namespaces are right', () =>
    check(`${deployment}---\n${deployment.replace('name: web', 'name: web\n  namespace: team')}`, []));
  it('with the same name in two files of a folder are right: each may be a step of a course', () =>
    check(deployment, [], { neighbours: { 'k8s/0.yaml': deployment } }));
  const autoscaler =
    'apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata:\n  name: web\nspec:\n  maxReplicas: 3\n  scaleTargetRef:\n    apiVersion: apps/v1\n    kind: Deployment\n    name: web\n';
  it('of which one scales the other by CPU, but it requests none', () =>
    check(`${deployment}---\n${autoscaler}`, [
      '<web> Deployment "web" does not request CPU, so it cannot be scaled by its CPU use.',
    ]));
});

describe('a word that several manifests share', () => {
  const text = `${deployment}---\n${service('app: web')}`;
  const places = (marked: string) => {
    const offset = marked.indexOf('|');
    const workspace = open(marked.replace('|', ''));
    const word = workspace.wordAt('k8s/a.yaml', offset);
    const lines = (list: readonly { readonly range: { readonly start: number } }[] = []) =>
      list.map(({ range }) => text.slice(0, range.start).split('\n').length);
    return { definitions: lines(word?.definitions), places: lines(word?.places) };
  };
  it('leads from a selector to the pods, and to every place of the label', () =>
    expect(places(text.replace('    app: web\n  ports', '    app: w|eb\n  ports'))).toEqual({
      definitions: [12],
      places: [8, 12, 27],
    }));
  it('leads from a name to the object', () => {
    const both = `${settings}---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n`;
    const word = open(both).wordAt('k8s/a.yaml', both.indexOf('settings'));
    expect(word?.definitions.map(({ range }) => range.start)).toEqual([both.lastIndexOf('settings')]);
    expect(word?.places).toHaveLength(2);
  });
});
