import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, openFile } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { startVsCode } from '../support/window/walk.ts';

const patch = 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 2\n';

/** A lesson's files are outside the workspace too. */
it('the editor follows the files beside one that is outside the workspace', async ({ walk }) => {
  const folder = path.join(walk.scratch, 'outside');
  const write = (name: string, text: string) => writeFileSync(path.join(folder, name), text);
  mkdirSync(folder);
  write('more.yaml', patch);
  write('kustomization.yaml', 'resources: [../base]\n');
  const code = await startVsCode(walk, 'outside-files');
  const page = await code.open(path.join(walk.scratch, 'work'));
  await closeWelcome(page);

  await walk.step('a patch has an error only while no kustomization lists it', async () => {
    await openFile(page, 'more.yaml', path.join(folder, 'more.yaml'));
    const error = page.locator('.squiggly-error').first();
    await error.waitFor({ state: 'attached' });
    write('kustomization.yaml', 'resources: [../base]\npatches: [{ path: more.yaml }]\n');
    await error.waitFor({ state: 'detached' });
    // The first reading of the folder may have come after that write, but not after this one.
    write('kustomization.yaml', 'resources: [../base]\n');
    await error.waitFor({ state: 'attached' });
  });
});
