import { expect, it } from 'vitest';
import { desktopOnlyExitCode, desktopOnlyText } from '../../../src/base/index.ts';
import { explainSymptom } from '../../../src/kubernetes/health/mistakes/find-mistakes.ts';
import type { Setup, Symptom } from '../../../src/kubernetes/health/mistakes/mistake.ts';

const container = { name: 'main', image: 'node' };
const setup: Setup = {
  pod: { containers: [container] },
  labels: {},
  container,
  path: ['containers', 0],
  dataOf: () => undefined,
  services: () => [],
};
const refusal = desktopOnlyText('node:fs');
const notYours = 'This program needs something that a browser tab does not have.';

it.each<[string, Symptom, string | undefined]>([
  ['the program', { error: 'starting', log: `starting\n${refusal}`, exitCode: desktopOnlyExitCode }, notYours],
  ['a script with its own exit code', { error: '', log: refusal, exitCode: 1 }, notYours],
  ['a probe', { error: refusal, log: '', probe: 'readinessProbe' }, notYours],
  ['a script that went on', { error: 'bad luck', log: `${refusal}\nbad luck`, exitCode: 1 }, undefined],
])('blames the browser only for its own limit: %s', (_name, symptom, sentence) => {
  expect(explainSymptom(setup, symptom)?.sentence.text).toBe(sentence);
});
