import { expect, it, vi } from 'vitest';
import { plain } from '../../../../src/editor/extension/lessons/course-view.ts';

vi.mock('vscode', () => import('../real-cluster/fake-vscode.ts'));

it('drops the signs of Markdown, but not the stars in code', () => {
  expect(plain('**Run** [`a`](files/a) at `*/5 * * * *`')).toBe('Run a at */5 * * * *');
});
