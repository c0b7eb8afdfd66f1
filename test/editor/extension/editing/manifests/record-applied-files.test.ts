// @module-tag mocks-vscode
import * as vscode from 'vscode';
import { expect, it, vi } from 'vitest';
import type { ClusterSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import type { ApplyOutcome } from '../../../../../src/editor/extension/editing/manifests/apply-outcomes.ts';
import type { ManifestInFile } from '../../../../../src/editor/extension/editing/manifests/manifest-in-file.ts';
import { recordAppliedFiles } from '../../../../../src/editor/extension/editing/manifests/record-applied-files.ts';
import { AppliedFiles } from '../../../../../src/lab/cluster/applied-files.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const uri = vscode.Uri.file('/project/app.yaml');
const outcomes: readonly ApplyOutcome[] = [
  { name: 'service/a', result: 'created', serverWarnings: [] },
  { name: 'Service/b', result: 'failed', uri, message: 'no ports' },
];

/** What a lab has after a window has applied two of three objects. */
async function record(text: string, other?: object): Promise<AppliedFiles> {
  const lab = new AppliedFiles();
  const session = {
    other,
    credentials: { namespace: 'shop' },
    discovery: { ofKind: () => undefined },
    clock: { nowMs: () => 1.5 },
    transport: { post: async (_: string, body: unknown) => lab.receive(JSON.parse(JSON.stringify(body))) },
  } as unknown as ClusterSession;
  const manifests = ['a', 'b', 'c'].map((name) => ({ uri, text, manifest: { header: { kind: 'Service', name } } }));
  await recordAppliedFiles(session, manifests as unknown as ManifestInFile[], outcomes);
  return lab;
}

it('gives the lab the text, the objects that were tried and the error', async () => {
  const lab = await record('the text');
  const objects = ['a', 'b'].map((name) => ({ kind: 'Service', name, namespace: 'shop' }));
  expect(lab.list()).toMatchObject([{ name: 'app.yaml', text: 'the text', objects, error: 'Service/b: no ports' }]);
});

it('leaves out a text that is too long or has NULs, and sends nothing to another cluster', async () => {
  for (const text of ['a'.repeat(70_000), 'k\0i\0n\0d\0'])
    expect((await record(text)).list()).toMatchObject([{ name: 'app.yaml', text: undefined }]);
  expect((await record('the text', { name: 'work' })).list()).toEqual([]);
});
