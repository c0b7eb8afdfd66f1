import { html, type Page } from '../../shared/web-page/index.ts';
import {
  type Application,
  applications,
  isResourcesFinalizer,
  refreshAnnotation,
} from '../../../kubernetes/api/index.ts';
import { applicationPath, type ArgoVisit, checkbox, postForm } from './parts.ts';

/** Asks the controller for a sync. */
export async function syncApplication(visit: ArgoVisit, application: Application): Promise<string> {
  const { fields, t } = visit;
  if (application.operation !== undefined) throw new Error(t('Another sync has not ended yet.'));
  const syncOptions = withCreateNamespace(application, fields.has('createNamespace'));
  const sync = { prune: fields.has('prune'), syncOptions };
  return patchApplication(visit, application, { operation: { initiatedBy: { username: 'admin' }, sync } });
}

/** Cancels the sync that runs or waits. */
export function terminateSync(visit: ArgoVisit, application: Application): Promise<string> {
  return patchApplication(visit, application, { operation: null });
}

/** Asks the controller to read the repository again. */
export function refreshApplication(visit: ArgoVisit, application: Application): Promise<string> {
  return patchApplication(visit, application, { metadata: { annotations: { [refreshAnnotation]: 'normal' } } });
}

/** Asks before an Application is deleted. */
export function deletePage(visit: ArgoVisit, application: Application): Page {
  const { t, root } = visit;
  const path = applicationPath(application);
  const controls = html`${checkbox(t('Also delete the objects that it has created'), 'cascade', true)}
<div class="actions"><button class="primary">${t('DELETE')}</button><a href="${root}${path}">${t('Cancel')}</a></div>`;
  return {
    title: t('Delete the Application {0}?', application.metadata.name),
    body: postForm(visit, `${path}/delete`, controls, 'fields'),
  };
}

/** Deletes an Application. Its finalizer tells the controller whether its objects go too. */
export async function deleteApplication(visit: ArgoVisit, application: Application): Promise<string> {
  const { metadata } = application;
  const finalizers = (metadata.finalizers ?? []).filter((name) => !isResourcesFinalizer(name));
  if (visit.fields.has('cascade'))
    finalizers.push(metadata.finalizers?.find(isResourcesFinalizer) ?? 'resources-finalizer.argocd.argoproj.io');
  await patchApplication(visit, application, { metadata: { finalizers } });
  if (metadata.deletionTimestamp === undefined) await visit.client.resource(applications).delete(metadata);
  return 'applications';
}

/** True if an Application's syncs create its destination. */
export function createsNamespace({ spec }: Application): boolean {
  return spec.syncPolicy?.syncOptions?.includes('CreateNamespace=true') === true;
}

/** An Application's sync options, with CreateNamespace switched on or off. */
export function withCreateNamespace(application: Application | undefined, isOn: boolean): readonly string[] {
  const others =
    application?.spec.syncPolicy?.syncOptions?.filter((each) => !each.startsWith('CreateNamespace=')) ?? [];
  return isOn ? [...others, 'CreateNamespace=true'] : others;
}

/** Sends a merge patch, and resolves with the path of the Application's page. */
export async function patchApplication(
  { client }: ArgoVisit,
  { metadata }: Application,
  patch: object,
): Promise<string> {
  return applicationPath(await client.resource(applications).patch(metadata, patch));
}
