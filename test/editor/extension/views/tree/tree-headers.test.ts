// @module-tag mocks-vscode
import { expect, it, onTestFinished, vi } from 'vitest';
import * as vscode from 'vscode';
import { root } from '../../../../../scripts/root.ts';
import { Emitter } from '../../../../../src/base/index.ts';
import { initialiseLanguage, t } from '../../../../../src/editor/extension/ui/l10n.ts';
import { showTreeHeaders } from '../../../../../src/editor/extension/views/tree/tree-headers.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

it('all texts above the trees follow a change of language', () => {
  const settings = new Emitter<vscode.ConfigurationChangeEvent>();
  const changes = new Emitter<never>();
  Object.assign(vscode.workspace, { onDidChangeConfiguration: settings.event });
  onTestFinished(() => initialiseLanguage(root, 'en'));
  const registered = { clusterView: {}, lessonView: {} };
  showTreeHeaders({
    registered,
    chosen: { other: undefined, labId: undefined, onDidChange: changes.event },
    reasons: { problems: [{} as never], onDidChange: changes.event },
    trust: {
      get notice() {
        return {
          text: t('This lab has objects from an untrusted folder. Programs wait until you trust them.'),
          button: '',
        };
      },
      onDidChange: changes.event,
    },
  });
  changes.fire(undefined as never);
  expect(registered.clusterView).toMatchObject({ title: 'Cluster', description: 'My lab' });

  initialiseLanguage(root, 'ko');
  settings.fire({ affectsConfiguration: (name) => name === 'drydock.language' });
  expect(registered).toMatchInlineSnapshot(`
    {
      "clusterView": {
        "badge": {
          "tooltip": "문제 1개",
          "value": 1,
        },
        "description": "내 실습 환경",
        "message": "실습 환경에 신뢰하지 않는 폴더에서 만든 오브젝트가 있습니다. 신뢰해야 프로그램이 실행됩니다.",
        "title": "클러스터",
      },
      "lessonView": {
        "title": "레슨",
      },
    }
  `);
});
