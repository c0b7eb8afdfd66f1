// @module-tag core
import { expect, it } from 'vitest';
import { heldDownload } from '../../../src/add-ons/argo-cd/controller/held-download.ts';
import { type Application, refreshAnnotation } from '../../../src/kubernetes/api/index.ts';

const heldAfter = (message = '', annotations = {}): string | undefined =>
  heldDownload({
    metadata: { annotations },
    spec: {},
    status: { conditions: [{ message }] },
  } as unknown as Application);

it.each([
  'The chart lacks redis. Run helm dependency build, and commit the folder charts.',
  "must build at directory: not a valid directory: evalsymlink failure on '/k8s/https:/example.com/a/b' : lstat",
])('waits for a refresh where an older release said: %s', (message) => {
  expect(heldAfter(heldAfter(message))).toContain('refresh this Application');
  expect(heldAfter(heldAfter(message), { [refreshAnnotation]: 'normal' })).toBeUndefined();
});

it('does not wait after a missing local file', () => {
  expect(heldAfter("evalsymlink failure on '/k8s/web.yaml' : lstat")).toBeUndefined();
});
