// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { trustQuestionNotice } from '../../../../../src/editor/extension/views/terminal/trust-question.ts';

const vscode = vi.hoisted(() => ({ env: {}, window: {}, workspace: {}, l10n: { t: (text: string) => text } }));
vi.mock('vscode', () => vscode);

function noticeIn(isTrusted: boolean, terminals: readonly object[], remoteName?: string): string | undefined {
  Object.assign(vscode.workspace, { isTrusted, getConfiguration: () => new Map() });
  Object.assign(vscode.window, { terminals });
  Object.assign(vscode.env, { remoteName });
  return trustQuestionNotice();
}

it('says which answer to the question about trust opens a terminal', () =>
  expect([noticeIn(false, []), noticeIn(false, [], 'wsl')]).toEqual([
    'VS Code will ask if you trust this folder. It opens a terminal only if you do.',
    'VS Code will ask if you trust this folder. The terminal also opens if you cancel.',
  ]));

it('says nothing in a trusted folder, or once a terminal is open', () =>
  expect([noticeIn(true, []), noticeIn(false, [{}])]).toEqual([undefined, undefined]));
