import { onTestFinished } from 'vitest';
import { runtime, setRuntime } from '../../../src/editor/extension/runtime/runtime.ts';
import { availableInTab } from '../../../src/editor/web/available.ts';

/** Gives the extension only what a browser tab has, until the test ends or `leave` is called. */
export function enterTab(): { readonly downloads: Map<string, string>; leave(): void } {
  const desktop = runtime();
  const downloads = new Map<string, string>();
  const download = async (name: string, content: Uint8Array) =>
    void downloads.set(name, Buffer.from(content).toString());
  const leave = () => setRuntime(desktop);
  setRuntime({ ...desktop, available: availableInTab, download });
  onTestFinished(leave);
  return { downloads, leave };
}
