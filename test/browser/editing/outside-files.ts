import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { openFile } from '../../../scripts/browser.ts';
import type { UserWindow } from '../../support/window/user-window.ts';

const patch = 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 2\n';

/** Edits a file outside the workspace, where a lesson's files are too. */
export async function editOutside({ page, step, scratch }: UserWindow): Promise<void> {
  const folder = path.join(scratch, 'outside');
  const write = (name: string, text: string) => writeFileSync(path.join(folder, name), text);
  mkdirSync(folder);
  write('more.yaml', patch);
  write('kustomization.yaml', 'resources: [../base]\n');

  await step('a patch has an error only while no kustomization lists it', async () => {
    await openFile(page, 'more.yaml', path.join(folder, 'more.yaml'));
    const error = page.locator('.squiggly-error').first();
    await error.waitFor({ state: 'attached' });
    write('kustomization.yaml', 'resources: [../base]\npatches: [{ path: more.yaml }]\n');
    await error.waitFor({ state: 'detached' });
    // The first reading of the folder may have come after that write, but not after this one.
    write('kustomization.yaml', 'resources: [../base]\n');
    await error.waitFor({ state: 'attached' });
  });
}
