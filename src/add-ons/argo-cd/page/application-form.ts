import { type Html, html, type Page } from '../../shared/web-page/index.ts';
import { type Application, applications, automationOf } from '../../../kubernetes/api/index.ts';
import { createsNamespace, patchApplication, withCreateNamespace } from './application-actions.ts';
import { applicationPath, type ArgoVisit, checkbox, postForm } from './parts.ts';
import { listRepositories } from './repositories.ts';

const ownServer = 'https://kubernetes.default.svc';

/** The form for a new Application, or for changing one. Its labels are those of Argo CD. */
export async function applicationForm(visit: ArgoVisit, application: Application | undefined): Promise<Page> {
  const { t } = visit;
  const values = visit.request.method === 'POST' ? visit.fields : initialValues(application);
  const input = (label: string, name: string, attributes = html`required`): Html =>
    html`<label>${label}<input name="${name}" value="${values.get(name) ?? ''}" spellcheck="false" ${attributes}></label>`;
  const option = (label: string, name: string): Html => checkbox(label, name, values.has(name));
  const repositories = await listRepositories(visit);

  const controls = html`<div class="columns">
<fieldset class="fields"><legend>${t('GENERAL')}</legend>
${input(t('Application Name'), 'name', application && html`readonly`)}
${input(t('Project Name'), 'project')}
<label>${t('SYNC POLICY')}<select name="policy"><option value="manual">${t('Manual')}</option>
<option value="automatic" ${values.get('policy') === 'automatic' && 'selected'}>${t('Automatic')}</option></select></label>
${option(t('PRUNE RESOURCES'), 'prune')}
${option(t('SELF HEAL'), 'selfHeal')}
${option(t('AUTO-CREATE NAMESPACE'), 'createNamespace')}
</fieldset>
<fieldset class="fields"><legend>${t('SOURCE')}</legend>
${input(t('Repository URL'), 'repoURL', html`required list="repositories" aria-describedby="url-hint"`)}
<datalist id="repositories">${repositories.map(({ url }) => html`<option value="${url}"></option>`)}</datalist>
<span id="url-hint" class="muted">${t('The HTTPS address of a public repository, or the full path of one on your computer.')}</span>
${input(t('Revision of the source'), 'revision')}
${input(t('Path in the repository'), 'path')}
</fieldset>
<fieldset class="fields"><legend>${t('DESTINATION')}</legend>
${input(t('Cluster URL'), 'server')}
${input(t('Namespace to deploy to'), 'namespace', html``)}
</fieldset>
</div>
<button class="primary">${application ? t('SAVE') : t('CREATE')}</button>`;
  return {
    title: application?.metadata.name ?? t('NEW APP'),
    body: postForm(visit, application ? `${applicationPath(application)}/edit` : 'new', controls),
  };
}

/** Creates the Application of a posted form. */
export async function createApplication(visit: ArgoVisit): Promise<string> {
  const metadata = { namespace: visit.namespace, name: visit.fields.get('name')?.trim() ?? '' };
  return applicationPath(await visit.client.resource(applications).create({ metadata, spec: readSpec(visit) }));
}

/** Changes the fields that the form has, and leaves the others. */
export async function updateApplication(visit: ArgoVisit, application: Application): Promise<string> {
  const spec = readSpec(visit, application);
  const automated = spec.syncPolicy?.automated ? { ...spec.syncPolicy.automated, enabled: null } : null;
  const destination = { ...spec.destination, name: null };
  return patchApplication(visit, application, {
    spec: { ...spec, destination, syncPolicy: { ...spec.syncPolicy, automated } },
  });
}

function initialValues(application: Application | undefined): URLSearchParams {
  const { project = 'default', source, destination } = application?.spec ?? {};
  const automated = application && automationOf(application);
  return new URLSearchParams({
    name: application?.metadata.name ?? '',
    project,
    policy: automated ? 'automatic' : 'manual',
    repoURL: source?.repoURL ?? '',
    revision: source?.targetRevision || 'HEAD',
    path: source?.path || '.',
    server: destination?.server ?? ownServer,
    namespace: destination?.namespace ?? '',
    ...(automated?.prune && { prune: 'on' }),
    ...(automated?.selfHeal && { selfHeal: 'on' }),
    ...(application && createsNamespace(application) && { createNamespace: 'on' }),
  });
}

function readSpec({ fields, t }: ArgoVisit, old?: Application): Application['spec'] {
  const value = (name: string): string => fields.get(name)?.trim() ?? '';
  const automated = { prune: fields.has('prune'), selfHeal: fields.has('selfHeal') };
  const isAutomatic = value('policy') === 'automatic';
  if (!isAutomatic && (automated.prune || automated.selfHeal))
    throw new Error(t('PRUNE RESOURCES and SELF HEAL need the sync policy Automatic.'));
  return {
    project: value('project'),
    source: { repoURL: value('repoURL'), targetRevision: value('revision'), path: value('path') },
    destination: { server: value('server'), namespace: value('namespace') },
    syncPolicy: {
      ...(isAutomatic && { automated }),
      syncOptions: withCreateNamespace(old, fields.has('createNamespace')),
    },
  };
}
