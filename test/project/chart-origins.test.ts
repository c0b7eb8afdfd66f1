import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { renderSource } from '../../src/project/index.ts';
import { createNodeFiles } from '../../src/tools/shared/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it("gives a chart's rendered objects their origins, with absolute paths", async () => {
  const root = temporaryFolder();
  const texts = {
    'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0\n',
    'app/values.yaml': 'a: 1\nb: 1\nc: 1\n',
    'app/templates/a.yaml': 'name: x{{ randAlpha 9 }}\n{{ toYaml (pick .Values "a" "b" "c") }}\n',
    'mine.yaml': 'b: 2\n',
  };
  mkdirSync(path.join(root, 'app/templates'), { recursive: true });
  for (const [name, text] of Object.entries(texts)) writeFileSync(path.join(root, name), text);
  const files = createNodeFiles(root);
  const [folder, defaults, mine] = [files.resolve('app'), files.resolve('app/values.yaml'), files.resolve('mine.yaml')];

  const source = { type: 'chart', folder, release: 'web', valuesFiles: [defaults, mine], values: { c: 3 } } as const;
  const rendering = await renderSource({ files }, source);
  if ('failure' in rendering) throw new Error(rendering.failure.message);
  const [traced] = (await rendering.trace()).objects;

  const template = { file: files.resolve('app/templates/a.yaml'), line: 2, role: 'template' };
  expect(traced?.object).toBe(rendering.objects[0]);
  expect(['a', 'b', 'c'].map((key) => traced?.originOf([key]))).toMatchObject([
    { file: defaults, line: 1, column: 4, role: 'values', steps: [template] },
    { file: mine, line: 1, column: 4, role: 'values', steps: [template, { file: defaults }] },
    undefined,
  ]);
});
