import * as vscode from 'vscode';
import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import { t } from '../../ui/l10n.ts';
import { breakChoices, setSpeed } from './break-choices.ts';
import type { BreakChoice } from './choice.ts';

/** Shows what can be broken or repaired about a node, pod or component, and does what the user picks. */
export async function showBreakMenu(client: Client, ref: ObjectRef): Promise<void> {
  const headings: Readonly<Record<BreakChoice['group'], string>> = {
    repair: t('Repair'),
    break: t('Break'),
    maintain: t('Maintain'),
  };
  const items: (vscode.QuickPickItem & { readonly choice?: BreakChoice })[] = [];
  let group: string | undefined;
  for (const choice of await breakChoices(client, ref, t)) {
    if (choice.group !== group) items.push({ label: headings[choice.group], kind: vscode.QuickPickItemKind.Separator });
    group = choice.group;
    items.push({ label: choice.label, detail: choice.detail, choice });
  }
  const picked = await vscode.window.showQuickPick(items, {
    title: ref.name,
    placeHolder: t('What do you want to break or repair?'),
  });
  await picked?.choice?.run();
}

const speeds = [1, 2, 5, 10, 20];

/** Asks how fast time should pass in the cluster. */
export async function showSpeedMenu(client: Client): Promise<void> {
  const items = speeds.map((speed) => ({
    label: speed === 1 ? t('Normal speed') : t('{0} times as fast', speed),
    description: speed === 1 ? '' : t('5 minutes pass in {0} s', 300 / speed),
    ...(speed === 1
      ? {
          detail: t('The cluster stays ahead of your clock. A kubectl of your own may then describe wrong ages.'),
        }
      : {}),
    speed,
  }));
  const picked = await vscode.window.showQuickPick(items, {
    placeHolder: t('How fast should time pass in the cluster?'),
  });
  if (picked !== undefined) await setSpeed(client, picked.speed);
}
