import { reloadWindow } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { laptop, openWindow } from '../support/window/user-window.ts';
import { partsOf } from '../support/window/walk.ts';
import { recoverFromDeadWebhook } from './other-extensions/dead-webhook.ts';
import { checkBusyWindow, checkCases, everywhere, withHelpers, withModes } from './other-extensions/key-cases.ts';
import { helpers, installStandIn, modalKeys, redHatYaml, type StandIn } from './stand-ins.ts';
import { checkKeys } from './typing-steps.ts';
import { startTyping, type Window } from './typing-window.ts';

it('a user types manifests beside other extensions', async ({ walk }) => {
  const window = await openWindow(walk, {
    files: { 'app.yaml': '', 'application.yaml': '' },
    size: laptop,
    settings: { 'editor.formatOnSave': true, 'files.eol': '\n', 'drydock.autoStart': 'never' },
    prepare: () => installStandIn(walk.scratch, helpers),
  });
  const { page } = window;
  const switchTo = async (standIn: StandIn): Promise<Window> => {
    installStandIn(walk.scratch, standIn);
    await reloadWindow(page);
    await page.locator('.statusbar-item', { hasText: 'Drydock' }).waitFor();
    return startTyping(window, standIn.name);
  };

  const besideHelpers = await startTyping(window, helpers.name);
  await checkCases(walk, besideHelpers, [...everywhere, ...withHelpers]);
  await checkBusyWindow(walk, besideHelpers);

  await checkCases(walk, await switchTo(modalKeys), withModes);

  const besideRedHat = await switchTo(redHatYaml);
  await walk.step('beside another YAML extension, Drydock offers to turn its checks off', () =>
    partsOf(page).toast('YAML (Red Hat)').getByText('Keep both').click(),
  );
  await checkCases(walk, besideRedHat, everywhere);
  await checkBusyWindow(walk, besideRedHat);
  await checkKeys(walk, besideRedHat);
  await recoverFromDeadWebhook(walk, besideRedHat);
});
