import { describe, expect, it } from 'vitest';
import { indexLabels } from '../../../scripts/site/vscode-labels.ts';

describe('a Korean label of VS Code', () => {
  const keys = [
    ['dialog', ['ok', 'save']],
    ['panel', ['ok', 'ok']],
  ] as const;
  const messages = ['OK', 'Save {0}?', 'OK', 'OK'];

  it('replaces each message with its module and its key', () =>
    expect(indexLabels({ dialog: { save: '{0} 저장' }, panel: { ok: '확인' } }, keys, messages)).toEqual({
      1: '{0} 저장',
      2: '확인',
      3: '확인',
    }));

  it('fails the build if its key is gone', () =>
    expect(() => indexLabels({ panel: { save: '저장' } }, keys, messages)).toThrow('has no message panel save'));

  it('fails the build if the placeholders differ', () =>
    expect(() => indexLabels({ dialog: { save: '저장' } }, keys, messages)).toThrow('has other placeholders'));
});
