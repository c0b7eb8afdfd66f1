/** Outside the lab, Drydock never writes over a Helm release. These checks say which command does. */
import * as vscode from 'vscode';
import { mapConcurrently } from '../../../../base/index.ts';
import type { ChartSource } from '../../../../formats/messages/index.ts';
import { hasReason, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { releaseOwning } from '../../../../project/index.ts';
import type { ClusterSession, OtherCluster } from '../../cluster/connection/session.ts';
import { commandLine } from '../../cluster/other-cluster/command-line.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { refOfFile } from '../documents/manifest-ref.ts';
import type { ManifestInFile } from './manifest-in-file.ts';

const readsMax = 16;

/** Rejects if a release of another cluster owns one of these objects. */
export async function spareReleaseObjects(session: ClusterSession, files: readonly ManifestInFile[]): Promise<void> {
  const { other } = session;
  if (other === undefined) return;
  const refs = files.map((file) => refOfFile(file, session));
  const served = refs.filter(({ apiVersion, kind, name }) => name !== '' && session.discovery.ofKind(apiVersion, kind));
  await mapConcurrently(served, readsMax, async (ref) => {
    const live = await session.get(ref).catch((error: unknown) => {
      if (!hasReason(error, 'NotFound', 'Forbidden', 'BadRequest')) throw error; // with these, an apply changes nothing
    });
    const owner = live && releaseOwning(live);
    if (!owner) return;
    throw new Error(
      t(
        '{0} belongs to the Helm release {1} in {2}, so nothing was changed. Change its chart or its values, and run: {3}',
        `${ref.kind} ${ref.name}`,
        owner.name,
        other.name,
        helmCommand(other, owner.namespace, 'upgrade', owner.name, 'CHART', '--reset-then-reuse-values'),
      ),
    );
  });
}

/** Rejects if another cluster has the chart's release. */
export async function spareRelease(
  session: ClusterSession,
  source: ChartSource,
  action: 'upgrade' | 'uninstall',
): Promise<void> {
  const { other, credentials } = session;
  if (other === undefined || !(await hasRelease(session, source))) return;
  const shown = (path: string): string => vscode.workspace.asRelativePath(fileUri(path), false);
  const values = source.valuesFiles.flatMap((file) => ['-f', shown(file)]);
  const rest = action === 'upgrade' ? [shown(source.folder), '--reset-then-reuse-values', ...values] : [];
  throw new Error(
    t(
      '{0} is a Helm release in {1}, so nothing was changed. Run this in an ordinary terminal: {2}',
      source.release,
      other.name,
      helmCommand(other, source.namespace ?? credentials.namespace, action, source.release, ...rest),
    ),
  );
}

/** False also if the user may not list Secrets. Then the marks of the objects still protect the release. */
export async function hasRelease({ client, credentials }: ClusterSession, source: ChartSource): Promise<boolean> {
  const labelSelector = `owner=helm,name=${source.release},status notin (uninstalled,superseded)`;
  try {
    const namespace = source.namespace ?? credentials.namespace;
    return (await client.resource(resourceRefs.Secret).list({ namespace, labelSelector, limit: 1 })).items.length > 0;
  } catch (error) {
    if (hasReason(error, 'Forbidden')) return false;
    throw error;
  }
}

const helmCommand = (other: OtherCluster, namespace: string, ...words: readonly string[]): string =>
  commandLine({ other }, namespace, 'helm', ...words);
