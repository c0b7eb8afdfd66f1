// @module-tag cpu-bound
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { inEnglish } from '../../../src/base/index.ts';
import { root } from '../../../scripts/root.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { createLanguageWorkspace, stringifyObject } from '../../../src/editor/language/index.ts';
import { readGolden } from '../../kubernetes/api/kinds/golden.ts';

const schema = loadApiSchema();

/** The problems of each file of a folder, when all of them are known. Those that the folder has on purpose are left out. */
function problemsIn(texts: ReadonlyMap<string, string>): readonly string[] {
  const workspace = createLanguageWorkspace(schema, inEnglish);
  workspace.setNeighbours(texts);
  return [...texts].flatMap(([file, text]) => {
    workspace.setText(file, text);
    const found = workspace.problems(file).map(({ message }) => `${file}: ${message}`);
    workspace.close(file);
    return found;
  });
}

function manifestsBelow(folder: string): ReadonlyMap<string, string> {
  const files = readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' });
  return new Map(
    files
      .filter((file) => /\.ya?ml$/.test(file) && !file.includes('templates')) // charts have their own checks
      .map((file) => [file.replaceAll('\\', '/'), readFileSync(path.join(root, folder, file), 'utf8')]),
  );
}

describe('a manifest without mistakes', () => {
  const folder = path.join(root, 'test', 'kubernetes', 'api', 'kinds', 'testdata');
  const valid = readdirSync(folder)
    .flatMap((file) => readGolden(path.join(folder, file)))
    .filter(({ command, output }) => command === 'create' && output === '')
    .map(({ title, input }) => ({ title, object: parse(input) as { readonly kind: string } }));

  it('has no problems, whatever its kind', () => {
    expect(valid.length).toBeGreaterThan(90);
    expect(new Set(valid.map(({ object }) => object.kind)).size).toBeGreaterThan(40);
    expect(valid.flatMap(({ title, object }) => problemsIn(new Map([[title, stringifyObject(object)]])))).toEqual([
      expect.stringContaining('the schedule , * * * *: This schedule matches no date.'),
    ]);
  });
  it('has no problems in the sample workspace', () =>
    expect(problemsIn(manifestsBelow('media/sample-workspace'))).toEqual([]));
  const lessonFiles = [...manifestsBelow('lessons')];
  it('has no problems in the project’s folder after each milestone', () => {
    const own = new Map<string, string>();
    for (let milestone = 1; milestone <= 8; milestone++) {
      for (const [file, text] of manifestsBelow(`lessons/project-${milestone}/solutions`)) own.set(file, text);
      expect(problemsIn(own)).toEqual([]);
    }
  });
  it('has no problems in the lessons, except where the learner has to find one or fill a gap', () =>
    expect(
      problemsIn(new Map(lessonFiles.filter(([file]) => !file.startsWith('project-')))).filter(
        (problem) => !problem.includes('"___"'),
      ),
    ).toEqual([
      'ingress/files/api.yaml: The Service "api" has no port "5678". Did you mean "80"?',
      'manifest/files/hello.yaml: ports must be an object (ContainerPort), not the string "con"',
      'manifest/files/notes.yaml: YAML does not allow tabs at the start of a line. Use spaces.',
      'manifest/files/typo.yaml: DeploymentSpec has no field "replica". Did you mean "replicas"?',
      'manifest/files/web.yaml: apiVersion needs a value',
      'manifest/files/web.yaml: kind needs a value',
      'operators/files/old.yaml: Kubernetes no longer has policy/v1beta1. PodDisruptionBudget is now in policy/v1.',
      'quiet-shop/start/shop.yaml: This Service has no endpoints: no pod has the label app: shopp. Did you mean app: shop?',
      'security-context/files/web.yaml: The program needs capabilities that its container drops: CHOWN. Even root may do only what its capabilities allow.',
      'security-context/files/worker.yaml: runAsNonRoot keeps this container from starting. The image runs as root unless runAsUser names another user.',
      'kustomize/files/dev/debug.yaml: DeploymentSpec.selector is missing', // until the learner lists it as a patch
    ]));
});
