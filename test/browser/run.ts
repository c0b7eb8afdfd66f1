import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { launchChromium } from '../../scripts/browser.ts';
import { namedDesktopCode } from '../../scripts/desktop-code.ts';
import { countSteps, type Walk } from '../support/window/walk.ts';
import { root } from '../../scripts/root.ts';
import { chooseWalks } from '../../scripts/test-walks.ts';

/*
 * The whole flow as a person walks it, in a real VS Code, from the packaged VSIX: start, apply, look, learn.
 * With names of walks as its arguments, it takes only these walks. VS Code is code-server in a browser, or the
 * desktop one that DESKTOP_CODE names.
 */
const chosen = chooseWalks(process.argv.slice(2));
const vsix = path.join(root, `drydock-${manifest.version}.vsix`);
assert.ok(existsSync(vsix), 'npm run package comes first');
const scratch = mkdtempSync(path.join(tmpdir(), 'dw-'));
const browser = await launchChromium();
const { step, skip, end } = countSteps(browser, 'walk');
const skipReasons: Readonly<Record<string, string>> = namedDesktopCode
  ? { 'open-in-browser': 'it is about the port proxy of a remote window, which a desktop window does not use' }
  : { quit: 'only a desktop VS Code quits; name one in DESKTOP_CODE' };
try {
  for (const { name, file, exported } of chosen) {
    const run: (walk: Walk) => Promise<void> = (await import(`./${file}`))[exported];
    if (name in skipReasons) skip(`${name}: ${skipReasons[name]}`);
    else await run({ browser, vsix, scratch, step });
  }
} finally {
  await browser.close();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
}
end();
