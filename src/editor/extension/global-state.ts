import type * as vscode from 'vscode';
import { createMutex, jsonEqual } from '../../base/index.ts';

/** Another window may write the same key. After so many attempts, its value stays. */
const attemptsMax = 5;

const states = new WeakMap<vscode.Memento, vscode.Memento>();

/**
 * The extension's global state, with verified writes. VS Code sends each stored state back to the extension host, where
 * it replaces the values that were written in the meantime. Two windows that write at once can still lose a value.
 */
export function globalStateOf({ globalState }: { readonly globalState: vscode.Memento }): vscode.Memento {
  const state = states.get(globalState) ?? withVerifiedWrites(globalState);
  states.set(globalState, state);
  return state;
}

/** Sends one batch of writes at a time, because a batch comes back before its reply does. */
function withVerifiedWrites(memento: vscode.Memento): vscode.Memento {
  const unsaved = new Map<string, unknown>();
  const mutex = createMutex();
  const read = (key: string): unknown => (unsaved.has(key) ? unsaved.get(key) : memento.get(key));
  const flush = async (): Promise<void> => {
    const batch = [...unsaved];
    try {
      let missing = batch;
      for (let attempt = 0; attempt < attemptsMax && missing.length > 0; attempt++) {
        await Promise.all(batch.map(([key, value]) => memento.update(key, value)));
        missing = batch.filter(([key, value]) => !jsonEqual(memento.get(key), value));
      }
    } finally {
      for (const [key, value] of batch) if (unsaved.get(key) === value) unsaved.delete(key);
    }
  };
  return {
    keys: () => [...new Set([...memento.keys(), ...unsaved.keys()])].filter((key) => read(key) !== undefined),
    get<T>(key: string, fallback?: T): T | undefined {
      const value = read(key);
      return value === undefined ? fallback : (value as T);
    },
    update(key, value: unknown) {
      unsaved.set(key, value);
      return mutex(flush);
    },
  };
}
