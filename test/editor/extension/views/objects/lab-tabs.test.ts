// @module-tag mocks-vscode
import * as vscode from 'vscode';
import { expect, it, vi } from 'vitest';
import { Emitter } from '../../../../../src/base/index.ts';
import { createTexts } from '../../../../../src/editor/extension/ui/read-only-texts.ts';
import { closeTabsOfLeftLabs } from '../../../../../src/editor/extension/views/objects/lab-tabs.ts';

vi.mock('vscode', async () => ({
  ...(await import('../../../../support/fake-vscode.ts')),
  Uri: { from: (parts: object) => parts },
  TabInputText: class {},
  TabInputTextDiff: class {},
  window: { terminals: [], tabGroups: { all: [], close: vi.fn(async () => true) } },
}));

const text = (uri: object): object => Object.assign(Object.create(vscode.TabInputText.prototype), { uri });
const diff = (modified: object): object =>
  Object.assign(Object.create(vscode.TabInputTextDiff.prototype), { modified });

it('closes the saved tabs of a lab’s objects, only when the window goes to another lab', () => {
  const texts = createTexts({ fire() {} } as never);
  const live = { scheme: 'drydock', path: '/namespaces/default/pods/web.yaml' };
  const left = [
    { input: text(live) },
    { input: text(texts.showLive('Pod web.txt', async () => '', {})) },
    { input: diff(texts.show('web (after apply).yaml', '', {})) },
  ];
  const kept = [
    { input: text(live), isDirty: true },
    { input: text({ ...live, path: `/contexts/prod${live.path}` }) },
    { input: text(texts.show('Pod web (prod).txt', '', { other: { name: 'prod' } })) },
    { input: text(texts.show('drydock-report.md', '')) },
    { input: text({ scheme: 'file', path: '/web.yaml' }) },
  ];
  Object.assign(vscode.window.tabGroups, { all: [{ tabs: left }, { tabs: kept }] });
  const changes = new Emitter<never>();
  const labs = { exerciseId: 'first', onDidChange: changes.event };
  closeTabsOfLeftLabs(labs);

  changes.fire({ state: 'stopped' } as never);
  expect(vscode.window.tabGroups.close).not.toHaveBeenCalled();
  labs.exerciseId = 'second';
  changes.fire({ state: 'starting' } as never);
  expect(vscode.window.tabGroups.close).toHaveBeenCalledExactlyOnceWith(left, true);
});
