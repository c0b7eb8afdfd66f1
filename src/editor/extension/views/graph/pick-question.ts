import * as vscode from 'vscode';
import { isSystemNamespace } from '../../../../kubernetes/api/index.ts';
import { type HealthView, refOf } from '../../../../kubernetes/health/index.ts';
import { findOutage, lookOnce } from '../../../../kubernetes/health/keeper/index.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import type { WhyQuestion, WhySources } from '../why/answer-question.ts';
import { type Item, listMax, section } from './pick-packet.ts';
import { recentFailureItems } from './pick-request.ts';

/** The kinds that the palette offers for “Why?”. */
export const askedKinds = ['Ingress', 'Service', 'Deployment', 'StatefulSet', 'Pod', 'DockerContainer'] as const;

/** Asks for a recent failure in the lab, or for one of the user's objects. Undefined: cancelled. */
export async function pickQuestion({ objects, hidden }: WhySources): Promise<WhyQuestion | undefined> {
  const outage = await findOutage(objects);
  if (outage !== undefined) return { type: 'object', ref: outage.object };
  const items = await lookOnce(objects, (view) => [
    ...recentFailureItems(hidden, view),
    ...section(t('Objects'), objectItems(view)),
  ]);
  if (items.length === 0) return void showInformation(t('There is no {0} to choose from.', askedKinds.join(' / ')));
  return (await vscode.window.showQuickPick(items, { placeHolder: t('Choose by name'), matchOnDescription: true }))
    ?.value;
}

function objectItems(view: HealthView): readonly Item<WhyQuestion>[] {
  return askedKinds
    .filter((kind) => kind !== 'DockerContainer' || !view.isOtherCluster)
    .flatMap((kind) =>
      Array.from(view.list(kind) ?? [], (object) => refOf(object, kind))
        .filter(({ namespace }) => !isSystemNamespace(namespace))
        .slice(0, listMax),
    )
    .map((ref) => ({
      label: ref.name,
      description: [ref.kind, ref.namespace].filter(Boolean).join(' · '),
      value: { type: 'object', ref },
    }));
}
