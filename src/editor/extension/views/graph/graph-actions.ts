import * as vscode from 'vscode';
import { type ObjectRef, resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { GraphAbilities, GraphAction, GraphChoices } from '../../../protocol/index.ts';
import { breakChoices } from '../../cluster/break/break-choices.ts';
import { findResource, type GroupResource } from '../../cluster/connection/discovery.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { ObjectActions } from '../objects/object-actions.ts';
import { t } from '../../ui/l10n.ts';

/** Does what a button in a box of the graph says. */
export async function actOnObject(
  objects: ObjectActions,
  session: ClusterSession,
  action: GraphAction,
  ref: ObjectRef,
): Promise<unknown> {
  switch (action) {
    case 'details':
      return objects.describe(session, ref);
    case 'openYaml':
      return objects.openYaml(session, ref);
    case 'logs':
      return objects.logs(session, ref);
    case 'shell':
      return objects.shell(session, ref);
    case 'openInBrowser':
      return objects.openInBrowser(session, ref);
    case 'scale':
      return objects.scale(session, ref);
    case 'sync':
      return vscode.commands.executeCommand('drydock.syncApplication', { ref });
    case 'diff':
      return vscode.commands.executeCommand('drydock.diffApplication', { ref });
    case 'history':
      return vscode.commands.executeCommand('drydock.rollBackApplication', { ref });
    case 'restart':
      return vscode.commands.executeCommand('drydock.restartWorkload', { ref });
    case 'runAgain':
      return vscode.commands.executeCommand('drydock.runAgain', { ref });
    case 'delete':
      return objects.remove(session, ref);
  }
}

/** What this cluster lets the user do beyond Kubernetes' own API. */
export function abilitiesOf({ discovery }: ClusterSession): GraphAbilities {
  const can = (resource: GroupResource, verb: string) => findResource(discovery, resource)?.verbs.has(verb) === true;
  return { type: 'abilities', canBreak: can(resourceRefs.Fault, 'create'), canHurry: can(resourceRefs.Clock, 'patch') };
}

/** Finds what can be broken or repaired about a node or a pod. */
export async function findChoices({ client }: ClusterSession, ref: ObjectRef): Promise<GraphChoices> {
  const choices = await breakChoices(client, ref, t);
  return {
    type: 'choices',
    ref,
    choices: choices.map(({ id, label, detail, group }) => ({ id, label, detail, group })),
  };
}

/** Does what the user has chosen. Does nothing if it is no longer possible. */
export async function choose({ client }: ClusterSession, ref: ObjectRef, id: string): Promise<void> {
  const choices = await breakChoices(client, ref, t);
  await choices.find((choice) => choice.id === id)?.run();
}
