import assert from 'node:assert/strict';
import path from 'node:path';
import { runHere } from '../../support/run-here.ts';
import type { UserWindow } from '../../support/window/user-window.ts';

/** Runs kubectl or helm in the open folder, for the window's lab. Resolves with its output, and rejects if it fails. */
export async function runTool({ lab, workspace }: UserWindow, words: readonly string[]): Promise<string> {
  const env = { KUBECONFIG: path.join(lab, 'kubeconfig') };
  const { exitCode, output } = await runHere(words, { cwd: workspace, env });
  assert.equal(exitCode, 0, output);
  return output;
}
