// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import { rowPixels } from '../../../../../src/editor/extension/views/lenses/fit-links.ts';
import { wholeTargetLinks } from '../../../../../src/editor/extension/views/lenses/project-links.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

/** From the first column to the minimap, beside the Explorer and the graph in a window of 1366 pixels. */
const visiblePixels = 337;

const rowOf = (target: string, status: string, canRun = false) =>
  wholeTargetLinks(
    {
      uri: vscode.Uri.file('/dev/kustomization.yaml'),
      target: { type: 'open', choices: [] },
      context: undefined,
      first: { title: `$(target) ${target}`, command: '' },
      isAboveManifest: false,
      canRun,
      status: { title: status, command: '', canBeCut: true },
      fixAll: undefined,
    },
    false,
  );

it('keeps the menu of a target’s row left of the minimap, whatever its state says', () => {
  for (let length = 1; length < 30; length++) {
    const links = rowOf('dev', '가'.repeat(length), true);
    expect(links[1]?.command).toBe('drydock.run');
    expect(links.at(-1)?.command).toBe('drydock.manifestMenu');
    expect(rowPixels(links)).toBeLessThanOrEqual(visiblePixels);
  }
});

it('gives Run a word before it gives the state less room', () => {
  const status = '$(pass) 4 of 4 live';
  expect(rowOf('dev', status, true).map(({ title }) => title)).toEqual([
    '$(target) dev',
    '$(play)\u00a0Run',
    'Apply',
    status,
    '$(open-preview)',
    '$(ellipsis)',
  ]);
});

it('shortens a long target before the state', () => {
  const status = '$(edit) 변경 사항 적용 안 됨';
  expect(rowOf('front + values-prod.yaml', status).map(({ title }) => title)).toEqual([
    expect.stringContaining('front + values'),
    'Apply',
    status,
    '$(ellipsis)',
  ]);
});
