import path from 'node:path';
import { expect, it } from 'vitest';
import { filesNamedBy } from '../../../../../src/editor/extension/views/terminal/named-files.ts';

const folder = path.resolve('project');
const inFolder = (names: readonly string[]) => names.map((name) => path.join(folder, name));
const unsaved = ['app/app.js', 'k8s/my web.yaml'];

it.each([
  ['docker build -t web app', ['app/app.js']],
  ['docker compose up', unsaved],
  ['kubectl apply --filename=k8s/', ['k8s/my web.yaml']],
  ['cat "k8s/my web.yaml"|wc', ['k8s/my web.yaml']],
  ['curl -d @app/app.js localhost', ['app/app.js']],
  ['wc <app/app.js # k8s', ['app/app.js']],
  ['docker build ap', []],
  ['docker compose ps', []],
  ['kubectl get pods -l app=k8s', []],
  ['ls .', []],
])('finds the unsaved files that %s reads', (line, read) => {
  expect(filesNamedBy(line, folder, inFolder(unsaved))).toEqual(inFolder(read));
});
