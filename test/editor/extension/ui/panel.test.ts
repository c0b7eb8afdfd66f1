// @module-tag mocks-vscode
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { connectPage } from '../../../../src/editor/extension/ui/panel.ts';

vi.mock('vscode', () => ({ Uri: { joinPath: () => 'script.js' } }));
vi.mock('../../../../src/editor/extension/ui/l10n.ts', () => ({ currentLanguage: () => ({ language: 'en' }) }));
beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

function openPage() {
  const listeners = {} as Record<'receive' | 'close' | 'change', (message?: object) => void>;
  const on = (name: keyof typeof listeners) => (listener: () => void) => {
    listeners[name] = listener;
    return { dispose() {} };
  };
  const start = Date.now();
  const loadSeconds: number[] = [];
  const webview = {
    set html(_html: string) {
      loadSeconds.push((Date.now() - start) / 1000);
    },
    asWebviewUri: String,
    onDidReceiveMessage: on('receive'),
  };
  const panel = { title: '', visible: true, webview, onDidDispose: on('close'), onDidChangeViewState: on('change') };
  connectPage(
    { context: {}, log: { warn() {} } } as never,
    'lesson',
    panel as never,
    (raw) => raw as never,
    vi.fn(),
  ).load();
  return { panel, loadSeconds, ...listeners };
}

it('loads a blank page again, less and less often, until it is ready', () => {
  const { loadSeconds, receive } = openPage();
  vi.advanceTimersByTime(100_000);
  receive({ type: 'ready' });
  vi.runAllTimers();
  expect(loadSeconds).toEqual([0, 30, 90]);
});

it('gives up on a page that never starts', () => {
  const { loadSeconds } = openPage();
  vi.runAllTimers();
  expect(loadSeconds).toEqual([0, 30, 90, 210]);
});

it('waits until a hidden page is shown', () => {
  const { loadSeconds, panel, change } = openPage();
  panel.visible = false;
  change();
  vi.advanceTimersByTime(100_000);
  panel.visible = true;
  change();
  vi.advanceTimersByTime(40_000);
  expect(loadSeconds).toEqual([0, 130]);
});

it('leaves a closed page alone', () => {
  const { loadSeconds, close } = openPage();
  close();
  vi.runAllTimers();
  expect(loadSeconds).toEqual([0]);
});
