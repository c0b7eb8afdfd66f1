// @module-tag cpu-bound
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyEdits } from '../../../src/editor/language/index.ts';
import { inEditor } from './editor.ts';
import { deployment, paste, pastes } from './pasted-blocks.ts';

const resources = 'resources:\n  limits:\n    cpu: 1';
const afterOneFix = (text: string): string => applyEdits(text, inEditor(text).problems()[0]?.fix?.edits ?? []);
const withCrlf = (text: string): string => text.replaceAll('\n', '\r\n');

describe('a pasted block', () => {
  it('comes to its place with one fix, from any place and depth', async () => {
    for (const { name, text, meant } of await fc.sample(fc.noBias(fc.constantFrom(...pastes)), {
      seed: 54,
      numRuns: 30,
    })) {
      if (/^resources after (containerPort|emptyDir): at 6, the rest at 6/.test(name)) continue; // valid for a pod
      expect(inEditor(afterOneFix(text)).bodies(), name).toEqual(inEditor(meant).bodies());
    }
  });

  it('is told once, and moves with its comment and line breaks', () => {
    const block = `# 자원\n${resources}`;
    const text = withCrlf(deployment + block);
    expect(inEditor(text).said()).toEqual([
      'error <resources> resources is in the wrong place or at the wrong depth. It belongs to containers › web. [Move resources to containers › web]',
    ]);
    expect(inEditor(text).fixAll()).toBe(withCrlf(paste(deployment, block, 'containerPort', 8).trimEnd()));
  });

  it('takes the place of the empty field that kubectl create writes', () =>
    expect(afterOneFix(`${paste(deployment, 'resources: {}', 'image', 8)}${resources}\n`)).toBe(
      paste(deployment, resources, 'image', 8),
    ));

  it.each(['ports:\n  - containerPort: 81', '- containerPort: 81'])('joins a list that is there: %j', (block) =>
    expect(afterOneFix(`${deployment}${block}\n`)).toBe(paste(deployment, '- containerPort: 81', 'containerPort', 8)),
  );

  it('goes below a key that has nothing yet', () => {
    const waiting = paste(deployment, 'livenessProbe:', 'image', 8);
    const block = 'httpGet:\n  path: /\n  port: 80';
    for (const text of [`${waiting}${block}\n`, paste(waiting, block, 'liveness', 10, 0)])
      expect(afterOneFix(text)).toBe(paste(waiting, block, 'liveness', 10));
  });

  it('is not taken away by Fix all from a key whose next line is lost', () => {
    const text = deployment.replace('    metadata:\n      labels:\n  ', '    labels:\n');
    expect(inEditor(text).fixAll()).toBe(text);
  });

  it('moves while the manifest has another mistake', () => {
    const mistyped = deployment.replace('emptyDir', 'emtyDir');
    expect(afterOneFix(paste(mistyped, resources, 'image', 8, 0))).toBe(paste(mistyped, resources, 'image', 8));
  });

  describe('with two containers', () => {
    const two = paste(deployment, '- name: log\n  image: redis', 'containerPort', 6);

    it('stays in the one that it follows', () => {
      const env = 'env:\n- name: A\n  value: a';
      expect(inEditor(paste(two, env, 'containerPort', 6)).fixAll()).toBe(paste(two, env, 'containerPort', 8));
    });

    it('is offered to both if it follows neither, and Fix all does not guess', () => {
      const text = withCrlf(`${two}${resources}\n`);
      const fix = inEditor(text).problems()[0]?.fix;
      expect([fix, fix?.alternative].map((one) => [one?.title, applyEdits(text, one?.edits ?? [])])).toEqual([
        ['Move resources to containers › log', withCrlf(paste(two, resources, 'redis', 8))],
        ['Move resources to containers › web', withCrlf(paste(two, resources, 'containerPort', 8))],
      ]);
      expect(inEditor(text).fixAll()).toBe(text);
    });
  });
});

it('an empty field in the wrong place is named, and not the block above it', () =>
  expect(
    inEditor(
      'apiVersion: v1\nkind: Service\nmetadata:\n  name: a\nspec:\n  ports:\n    - port: 80\n  annotations:\n',
    ).said(),
  ).toEqual([
    'error <annotations> annotations is in the wrong place or at the wrong depth. It belongs to metadata. [Move annotations to metadata]',
  ]));
