import { existsSync, readFileSync } from 'node:fs';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { describe, expect, it } from 'vitest';
import { readPortHints } from '../../../src/project/find/exposed-ports.ts';
import { starterManifests, validNameOf } from '../../../src/project/find/starter-manifests.ts';
import { problems } from '../../editor/language/check.ts';
import { createWorkspace, deployment } from './choice-fixture.ts';

const dockerfile = 'FROM node:22\nEXPOSE 3000\n';
const wrote = (file: string) => `Wrote ${file} with a Deployment and a Service. It is yours to edit.`;

describe('a Dockerfile without manifests', () => {
  it('gets a Deployment and a Service after a question, and none is asked again', async () => {
    const { at, click, type, user } = await createWorkspace({ 'My App/Dockerfile': dockerfile });
    const question = 'No manifest runs My App/Dockerfile yet. (--write-manifests)';
    expect(await click('My App/Dockerfile')).toEqual([question, 'cancelled']);
    expect(existsSync(at('My App/k8s'))).toBe(false);

    user.replies.push(0);
    const result = '.: My App/k8s/my-app.yaml';
    expect(await click('My App/Dockerfile')).toEqual([question, wrote('My App/k8s/my-app.yaml'), result]);
    expect(readFileSync(at('My App/k8s/my-app.yaml'), 'utf8')).toMatchInlineSnapshot(`
      "apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: my-app
        labels:
          app: my-app
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: my-app
        template:
          metadata:
            labels:
              app: my-app
          spec:
            containers:
              - name: my-app
                image: my-app:dev
                ports:
                  - containerPort: 3000
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: my-app
      spec:
        selector:
          app: my-app
        ports:
          - port: 3000
            targetPort: 3000
        type: NodePort
      "
    `);
    expect(await click('My App/Dockerfile')).toEqual([result]);
    expect(await type('--write-manifests', 'My App')).toEqual(['My App: My App/k8s/my-app.yaml']);
  });

  it('asks for a port that is unclear, unless a flag gives it', async () => {
    const { at, type } = await createWorkspace({ 'nginx/Dockerfile': 'FROM nginx\n' });
    expect(await type('--write-manifests')).toEqual([
      'nginx/Dockerfile has no EXPOSE for a TCP port. On which port does the app listen? (--write-manifests --port 80)',
      'cancelled',
    ]);
    await expect(type('--port 80')).rejects.toThrow('--port needs --write-manifests');
    await expect(type('--write-manifests --port 70000')).rejects.toThrow('A port is a number');
    await type('--write-manifests --port 81');
    expect(readFileSync(at('nginx/k8s/nginx.yaml'), 'utf8')).toMatch(/image: my-nginx:dev\n.*targetPort: 81\n/s);
  });

  it('overwrites nothing, and is not taken for a part of unrelated manifests', async () => {
    const { at, click, user } = await createWorkspace({
      'shop/Dockerfile': dockerfile,
      'shop/k8s/shop.yaml': '# my notes\n',
      'exercise.yaml': deployment('web', 'nginx'),
    });
    await click('exercise.yaml');
    user.replies.push(0);
    expect((await click('shop/Dockerfile')).slice(1)).toEqual([
      wrote('shop/k8s/shop-2.yaml'),
      '.: shop/k8s/shop-2.yaml',
    ]);
    expect(readFileSync(at('shop/k8s/shop.yaml'), 'utf8')).toBe('# my notes\n');
  });

  it('gets none while it has a mistake, such as a pasted no-break space', async () => {
    const { at, type } = await createWorkspace({ Dockerfile: 'FROM node\nEXPOSE\u00a03000\n' });
    await expect(type('--write-manifests')).rejects.toThrow(
      'Dockerfile has a mistake: dockerfile parse error on line 2',
    );
    expect(existsSync(at('k8s'))).toBe(false);
  });

  it('gets manifests in which the editor finds nothing', () => {
    expect(problems(starterManifests('my-app', 'my-app:dev', 3000), loadApiSchema())).toEqual([]);
  });

  it('is one of several', async () => {
    const { type } = await createWorkspace({ 'api/Dockerfile': dockerfile, 'web/Dockerfile': dockerfile });
    expect((await type('--write-manifests'))[0]).toMatch(
      '(--write-manifests api/Dockerfile | --write-manifests web/Dockerfile)',
    );
    expect((await type('--write-manifests web/Dockerfile')).at(-1)).toBe('.: web/k8s/web.yaml');
  });
});

it('points to Docker for a folder with only a Compose file, and says what it lacks otherwise', async () => {
  const { click } = await createWorkspace({
    'db/compose.yaml': 'services:\n  db: {image: redis}\n',
    'empty/a.txt': '',
  });
  await expect(click('db')).rejects.toThrow('Start it with “docker compose -f db/compose.yaml up”');
  await expect(click('empty')).rejects.toThrow('Found no manifests, kustomization, chart or Dockerfile for empty.');
});

it.each([
  ['My App', 'my-app'],
  ['Café_Shop.v2', 'cafe-shop-v2'],
  ['2048', 'app-2048'],
  ['no', 'app-no'],
  ['kubernetes', 'app-kubernetes'],
  ['---', 'app'],
  [`${'a'.repeat(39)} b`, 'a'.repeat(39)],
])('names the app of the folder %s', (folder, name) => expect(validNameOf(folder)).toBe(name));

it('gives Korean folders different names, which are the same on macOS', () => {
  expect(validNameOf('내 앱')).toMatch(/^app-[0-9a-f]{4}$/);
  expect(validNameOf('내 앱')).not.toBe(validNameOf('네 앱'));
  expect(validNameOf('내 앱'.normalize('NFD'))).toBe(validNameOf('내 앱'));
});

it.each([
  ['from node\r\nexpose \\\r\n 80/TCP 53/udp\r\n', [80], 80],
  ['ARG P=81\nFROM node\nARG P\nENV PORT ${P}\nEXPOSE $PORT', [81], 81],
  ['FROM node AS dev\nEXPOSE 9229\nFROM node AS base\nEXPOSE 80\nFROM base\nEXPOSE 443', [80, 443], 80],
  ['FROM node\n# EXPOSE 1\nRUN cat <<END\nEXPOSE 2\nEND\nENV PORT=82', [], 82],
])('reads the ports of %j', (text, exposed, suggested) => expect(readPortHints(text)).toEqual({ exposed, suggested }));
