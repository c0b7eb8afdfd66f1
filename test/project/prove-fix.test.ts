import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { changeFields } from '../../src/editor/language/fixes/change-fields.ts';
import type { ProjectSource } from '../../src/formats/messages/index.ts';
import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import { packChart } from '../../src/tools/helm/commands/chart-files.ts';
import { type ChangedObject, listProjectFiles, renderSource, sourcesOfFile } from '../../src/project/index.ts';
import { proveFix } from '../../src/project/origins/prove-fix.ts';
import { createNodeFiles } from '../../src/tools/shared/index.ts';
import { endOfList, type FieldChange, shortFieldName, withChanges } from '../../src/why/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { chartOf } from '../tools/helm/chart/small-chart.ts';

const head = 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n';
const pod = 'spec:\n  template:\n    spec:\n      containers:\n        - name: web\n';
const shop = {
  'base/kustomization.yaml': `resources: [web.yaml]
configMapGenerator:
  - name: settings
    literals: [HOST=dbb, PORT=80]
`,
  'base/web.yaml': `${head}${pod}          image: redis:7 # the cache
          envFrom:
            - configMapRef: { name: settings }
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: { app: wbe }
`,
  'dev/kustomization.yaml': `resources: [../base]
images:
  - name: redis
    newTag: 7-alpien
patches:
  - path: small.yaml
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        paused: true
        minReadySeconds: 3
`,
  'dev/small.yaml': `${head}${pod}          resources:\n            requests:\n              memory: 64Ti\n`,
  'prod/kustomization.yaml': 'resources: [../base]\nnamespace: prod\n',
  'front/Chart.yaml': 'apiVersion: v2\nname: front\nversion: 1.0.0\n',
  'front/values.yaml':
    'image:\n  repository: ngnix\n  tag: old\nport: 8080\nresources:\n  requests:\n    memory: 32Ti\n',
  'front/values-prod.yaml': 'image:\n  tag: older\n',
  'front/templates/web.yaml': `${head}  annotations:
    token: {{ randAlphaNum 8 }}
    coin: {{ randInt 0 2 | quote }}
    time: {{ now | date "15:04:05.000000" | quote }}
    authority: {{ (genCA "a" 1).Cert | sha256sum }}
${pod}          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          imagePullPolicy: Never
          args:
            - --port={{ .Values.port }}
          ports:
            - containerPort: {{ .Values.port }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
`,
};

const container = ['spec', 'template', 'spec', 'containers', 0];
const at = (field: string, value: unknown): FieldChange => ({ path: [...container, ...field.split('.')], value });

interface Case {
  /** A folder, and for a chart its values files. */
  readonly source: string;
  readonly kind?: string;
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  /** What has happened to the live object since the apply. */
  readonly drift?: readonly FieldChange[];
  readonly values?: Readonly<Record<string, unknown>>;
  /** The folder in the lab's record of the source. */
  readonly recorded?: string;
}

/** The lines that a fix removes and adds, and what else it changes. */
async function fix({ source: names, kind = 'Deployment', drift = [], ...rest }: Case, ...changes: FieldChange[]) {
  const root = temporaryFolder();
  for (const [name, text] of Object.entries({ ...shop, ...rest.files })) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  const files = createNodeFiles(root);
  const short = (file: string): string => path.relative(root, file).replaceAll('\\', '/');
  const [folder = '', ...valuesFiles] = names.split(' ').map((name) => files.resolve(name));
  const source: ProjectSource = names.startsWith('front')
    ? { type: 'chart', folder, release: 'front', valuesFiles, values: rest.values }
    : { type: 'kustomization', folder };
  const rendering = await renderSource({ files }, source);
  if ('failure' in rendering) throw new Error(rendering.failure.message);
  const live = withChanges(
    rendering.objects.find((each) => each['kind'] === kind) as unknown as KubernetesObject,
    drift,
  );
  const listed = await listProjectFiles(files, root);
  const usersOf = async (file: string) => sourcesOfFile(listed, file);

  const applied = [{ ...source, folder: files.resolve(rest.recorded ?? folder) }];
  const proven = await proveFix({ files, changeFields, usersOf }, { source, live, changes, applied });
  const only = (text: string, other: string) => text.split('\n').filter((line) => !other.split('\n').includes(line));
  const fields = (objects: readonly ChangedObject[] = []) =>
    objects.flatMap((each) => each.changes.map((change) => shortFieldName(change.path)));
  return (
    proven && [
      ...proven.edits.flatMap(({ file, before, after }) => [
        ...only(before, after).map((line) => `${short(file)} - ${line.trim()}`),
        ...only(after, before).map((line) => `${short(file)} + ${line.trim()}`),
      ]),
      ...fields(proven.objects).map((field) => `also ${field}`),
      ...proven.otherSources.map(({ source: other, objects }) => {
        const name = other.type === 'chart' ? (other.valuesFiles[0] ?? other.folder) : other.folder;
        return `also in ${short(name)}: ${fields(objects)}`;
      }),
    ]
  );
}

describe('a fix in a kustomization', () => {
  it('does not take another spelling of its own folder for another source', async () => {
    const [source, recorded] = ['개발'.normalize('NFC'), '개발'.normalize('NFD')];
    const files = Object.fromEntries(
      [source, recorded].map((name) => [`${name}/kustomization.yaml`, 'resources: [../base]\n']),
    );
    const change = { path: ['spec', 'selector', 'app'], value: 'web' };
    const lines = await fix({ source, recorded, files, kind: 'Service' }, change);
    expect(lines?.filter((line) => line.startsWith('also in'))).toEqual([
      'also in dev: selector.app',
      'also in prod: selector.app',
    ]);
  });

  const dev = { source: 'dev' };

  it('edits the tag of the overlay, and quotes one that looks like a number', async () => {
    const old = 'dev/kustomization.yaml - newTag: 7-alpien';
    expect(await fix(dev, at('image', 'redis:7-alpine'))).toEqual([old, 'dev/kustomization.yaml + newTag: 7-alpine']);
    expect(await fix(dev, at('image', 'redis:7.20'))).toEqual([old, 'dev/kustomization.yaml + newTag: "7.20"']);
  });

  it('changes, adds and removes fields in the patch that has their neighbours', async () => {
    expect(await fix(dev, at('resources.requests.memory', '64Mi'), at('resources.requests.cpu', '10m'))).toEqual([
      'dev/small.yaml - memory: 64Ti',
      'dev/small.yaml + memory: 64Mi',
      'dev/small.yaml + cpu: 10m',
    ]);
    expect(await fix(dev, at('imagePullPolicy', 'Never'))).toEqual(['dev/small.yaml + imagePullPolicy: Never']);
    expect(
      await fix(dev, { path: ['spec', 'paused'], value: undefined }, { path: ['spec', 'replicas'], value: 1 }),
    ).toEqual(['dev/kustomization.yaml - paused: true', 'dev/kustomization.yaml + replicas: 1']);
  });

  it('edits the base only for its own mistake, and names the other overlays', async () => {
    expect(await fix({ ...dev, kind: 'Service' }, { path: ['spec', 'selector', 'app'], value: 'web' })).toEqual([
      'base/web.yaml - selector: { app: wbe }',
      'base/web.yaml + selector: { app: web }',
      'also in prod: selector.app',
    ]);
  });

  it('names the fields that a new hash changes', async () => {
    const user = 'containers[0].envFrom[0].configMapRef.name';
    expect(await fix({ ...dev, kind: 'ConfigMap' }, { path: ['data', 'HOST'], value: 'db' })).toEqual([
      'base/kustomization.yaml - literals: [HOST=dbb, PORT=80]',
      'base/kustomization.yaml + literals: [HOST=db, PORT=80]',
      'also metadata.name',
      `also ${user}`,
      `also in prod: data.HOST,metadata.name,${user}`,
    ]);
  });

  it('keeps the line ends of a file', async () => {
    const files = { 'dev/kustomization.yaml': shop['dev/kustomization.yaml'].replaceAll('\n', '\r\n') };
    expect(
      await fix({ ...dev, files }, { path: ['spec', 'replicas'], value: 1 }, at('image', 'redis:7-alpine')),
    ).toHaveLength(3);
  });

  it('offers no edit for a value that the source does not have, or that no edit can give', async () => {
    expect(
      await fix({ ...dev, drift: [at('image', 'redis:8-alpien')] }, at('image', 'redis:8-alpine')),
    ).toBeUndefined();
    const files = { 'prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: prod-\n' };
    expect(await fix({ source: 'prod', files }, { path: ['metadata', 'name'], value: 'other' })).toBeUndefined();
  });
});

describe('a fix in a chart', () => {
  const front = { source: 'front' };
  const prod = { source: 'front front/values-prod.yaml' };

  it('edits the values file that has won, and does not count random fields', async () => {
    expect(await fix(prod, at('image', 'ngnix:1.30'))).toEqual([
      'front/values-prod.yaml - tag: older',
      'front/values-prod.yaml + tag: "1.30"',
    ]);
  });

  it('gives each part of a string its own edit', async () => {
    expect(await fix(prod, at('image', 'nginx:stable'))).toEqual([
      'front/values.yaml - repository: ngnix',
      'front/values.yaml + repository: nginx',
      'front/values-prod.yaml - tag: older',
      'front/values-prod.yaml + tag: stable',
    ]);
  });

  it('names the other fields and values files that use a value', async () => {
    expect(await fix(front, { path: [...container, 'ports', 0, 'containerPort'], value: 80 })).toEqual([
      'front/values.yaml - port: 8080',
      'front/values.yaml + port: 80',
      'also containers[0].args[0]',
      'also in front/values-prod.yaml: containers[0].args[0],containers[0].ports[0].containerPort',
    ]);
  });

  it.each([
    [at('resources.limits.memory', '1Gi'), ['front/values.yaml + limits:', 'front/values.yaml + memory: 1Gi']],
    [at('imagePullPolicy', undefined), ['front/templates/web.yaml - imagePullPolicy: Never']],
    [at('workingDir', '/app'), ['front/templates/web.yaml + workingDir: /app']],
    [at(`args.${endOfList}`, '--all'), ['front/templates/web.yaml + - --all']],
    [
      at('imagePullPolicy', 'Always'),
      ['front/templates/web.yaml - imagePullPolicy: Never', 'front/templates/web.yaml + imagePullPolicy: Always'],
    ],
  ])('edits through toYaml, or the text of the template: %j', async (change, lines) => {
    expect(await fix(prod, change)).toEqual(lines);
  });

  it('edits what stands around the call of a packed template, and never the call', async () => {
    const library = chartOf({
      'Chart.yaml': 'apiVersion: v2\nname: common\nversion: 1.0.0\ntype: library\n',
      'templates/_a.tpl': `{{ define "Never" }}Never{{ end }}{{ define "Always" }}Always{{ end }}
{{ define "limits" }}limits: {cpu: 1}{{ end }}{{ define "nothing" }}{{ end }}
{{ define "image" }}{{ .repository }}:{{ .tag }}{{ end }}`,
    });
    const files = {
      'front/charts/common-1.0.0.tgz': packChart(library, 0),
      'front/values-prod.yaml': `message: '{{ include "Never" . }}'\n`,
      'front/templates/web.yaml': `${head}${pod}          image: {{ include "image" .Values.image }}
          imagePullPolicy: {{ include "Never" . }}
          workingDir: /srv/{{ template "Never" }}
          terminationMessagePath: {{ tpl .Values.message . }}
          securityContext: {{- include "nothing" . | nindent 12 }}
          resources: {{ include "limits" . | nindent 12 }}
`,
    };
    const packed = { source: 'front front/values-prod.yaml', files };
    for (const change of [
      at('imagePullPolicy', 'Always'),
      at('imagePullPolicy', undefined),
      at('workingDir', '/srv/Always'),
      at('terminationMessagePath', 'Always'),
      at('securityContext.runAsUser', 1),
      at('resources', { limits: { cpu: 2 } }),
    ])
      expect.soft(await fix(packed, change), shortFieldName(change.path)).toBeUndefined();

    expect(await fix(packed, at('image', 'nginx:old'))).toContain('front/values.yaml + repository: nginx');
    expect(await fix(packed, at('workingDir', '/opt/Never'))).toContain(
      'front/templates/web.yaml + workingDir: /opt/{{ template "Never" }}',
    );
    expect(await fix(packed, at('tty', true))).toEqual(['front/templates/web.yaml + tty: true']);
  });

  const image = (text: string, values: string) => ({
    'front/templates/web.yaml': `${head}${pod}          image: ${text}\n`,
    'front/values.yaml': values,
  });
  const images = ['"{{ .Values.name }}:{{ .Values.tag }}"', '{{ printf "%s:%s" .Values.name .Values.tag | quote }}'];

  it.each(images)('writes nothing into a template that belongs to a value beside it: %s', async (text) => {
    const files = image(text, 'name: nginx\ntag: a\n');
    for (const [values, wanted] of [
      [{ name: 'ngin' }, 'nginx:a'],
      [{ name: 'ngin', tag: '' }, 'nginx:1.27'],
      [{ tag: '27' }, 'nginx:1.27'],
      [{ tag: '' }, 'nginx:1.27'],
    ] as const)
      expect.soft(await fix({ ...front, files, values }, at('image', wanted)), wanted).toBeUndefined();
  });

  it.each([...images, '"nginx:{{ .Values.tag }}"'])('fills an empty value in its file: %s', async (text) => {
    const files = { ...image(text, 'name: nginx\ntag: "" # the version\n'), 'front/values-prod.yaml': 'tag: a' };
    expect(await fix({ ...front, files }, at('image', 'nginx:1.27'))).toEqual([
      'front/values.yaml - tag: "" # the version',
      'front/values.yaml + tag: "1.27" # the version',
    ]);
  });

  it('does not write in place of a missing value, and still mends the text beside a value', async () => {
    const files = image('"ngin:{{ .Values.tga }}"', 'tag: a\n');
    expect(await fix({ ...front, files }, at('image', 'ngin:a'))).toBeUndefined();
    expect(await fix({ ...front, files, values: { tga: 'a' } }, at('image', 'ngin:b'))).toBeUndefined();
    expect(await fix({ ...front, files }, at('image', 'nginx:'))).toContain(
      'front/templates/web.yaml + image: "nginx:{{ .Values.tga }}"',
    );
  });

  it('leaves the chart alone if --set has given the value', async () => {
    expect(await fix({ ...front, values: { image: { tag: 'set' } } }, at('image', 'ngnix:1'))).toBeUndefined();
  });
});
