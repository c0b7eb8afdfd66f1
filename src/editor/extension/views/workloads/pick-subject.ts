import * as vscode from 'vscode';
import {
  apiVersionOf,
  applications,
  isSystemNamespace,
  type KubernetesList,
  resourceRefs,
} from '../../../../kubernetes/api/index.ts';
import { lastRevisionsIn, releaseSelector } from '../../../../project/index.ts';
import { rolloutKinds } from '../../../protocol/index.ts';
import { onlyMetadata } from '../../cluster/connection/bounded-watches.ts';
import { findResource, type ServedResource } from '../../cluster/connection/discovery.ts';
import { type ClusterSession, listSome } from '../../cluster/connection/session.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import type { HistorySubject } from './history.ts';

interface SubjectChoice extends vscode.QuickPickItem {
  readonly namespace: string;
  readonly subject: HistorySubject;
}

/** Asks for one of the Applications, releases and workloads that exist. Those of Kubernetes itself come last. */
export async function pickSubject(session: ClusterSession): Promise<HistorySubject | undefined> {
  const { discovery } = session;
  const objectsOf = async (resource: ServedResource | undefined) => (resource ? listObjects(session, resource) : []);
  const lists = await Promise.allSettled([
    ...[...rolloutKinds].map((kind) => objectsOf(discovery.ofGroupKind('apps', kind))),
    listReleases(session),
    objectsOf(findResource(discovery, applications)),
  ]);
  // In another cluster, the user may be allowed to see just some.
  const choices = lists.flatMap((list) => (list.status === 'fulfilled' ? list.value : []));
  const failure = lists.find((list) => list.status === 'rejected');
  if (choices.length === 0 && failure !== undefined) throw failure.reason;
  if (choices.length === 0)
    return void showInformation(t('There is no workload, Helm release or Application with a history.'));

  const rankOf = ({ namespace }: SubjectChoice): number => Number(isSystemNamespace(namespace));
  const sorted = choices.toSorted((a, b) => rankOf(a) - rankOf(b));
  const options = { placeHolder: t('Choose by name'), matchOnDescription: true };
  return (await vscode.window.showQuickPick(sorted, options))?.subject;
}

async function listObjects(session: ClusterSession, resource: ServedResource): Promise<readonly SubjectChoice[]> {
  const { kind } = resource;
  return (await listSome(session, resource)).items.map(({ metadata: { name, namespace = '' } }) => ({
    label: name,
    description: `${kind} · ${namespace}`,
    namespace,
    subject: { ref: { apiVersion: apiVersionOf(resource), kind, name, namespace } },
  }));
}

async function listReleases({ transport, other }: ClusterSession): Promise<readonly SubjectChoice[]> {
  const { group, version, resource } = resourceRefs.Secret;
  const place = other?.namespace === undefined ? {} : { namespace: other.namespace };
  const query = { labelSelector: releaseSelector };
  const request = { verb: 'list', group, version, resource, ...place, query } as const;
  const { items } = (await transport.request(request, onlyMetadata('PartialObjectMetadataList'))) as KubernetesList;
  return lastRevisionsIn(items ?? []).map(({ name, namespace }) => ({
    label: name,
    description: `${t('Helm release')} · ${namespace}`,
    namespace,
    subject: { release: { name, namespace } },
  }));
}
