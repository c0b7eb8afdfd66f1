// @module-tag mocks-vscode
import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { podToOpen } from '../../../../../src/editor/extension/views/objects/forward-to-browser.ts';
import type { Pod } from '../../../../../src/kubernetes/api/index.ts';
import { recordingFile } from '../../../../long/real-node/check-app.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const recordedPod = (app: string): Pod =>
  JSON.parse(readFileSync(recordingFile(app), 'utf8')).objects.find(({ kind }: Pod) => kind === 'Pod');
const ready = recordedPod('good');
const starting = recordedPod('long-pull');

it('Open in Browser waits while a new revision starts', () => expect(podToOpen([starting, ready])).toBeUndefined());

it.each<[string, Pod]>([
  ['is another replica', { ...starting, metadata: ready.metadata }],
  ['has crashed', recordedPod('crash')],
  ['has no node', { ...starting, spec: { containers: starting.spec.containers } }],
  ['is being deleted', { ...starting, metadata: { ...starting.metadata, deletionTimestamp: '2020-01-01T00:00:00Z' } }],
])('Open in Browser takes the ready pod if the newer one %s', (_, newer) =>
  expect(podToOpen([newer, ready])).toBe(ready),
);
