import { type Html, html, type HtmlValue, type Page } from '../../shared/web-page/index.ts';
import { type Application, applications, automationOf, refreshAnnotation } from '../../../kubernetes/api/index.ts';
import { createsNamespace } from './application-actions.ts';
import { applicationPath, type ArgoVisit, checkbox, livePage, postForm, stateLabel, table } from './parts.ts';
import { readResourceTree, resourcePath, type TreeRow } from './resource-tree.ts';

/** All Applications of the server's namespace. */
export async function applicationListPage(visit: ArgoVisit): Promise<Page> {
  const { client, namespace, root, t } = visit;
  const { items } = await client.resource(applications).list({ namespace });
  const rows = items.map((application) => {
    const { metadata, spec, status } = application;
    return html`<th scope="row"><a href="${root}${applicationPath(application)}">${metadata.name}</a></th>
<td>${stateLabel(metadata.deletionTimestamp ? 'Deleting' : status?.health?.status)}</td><td>${stateLabel(status?.sync?.status)}</td>
<td>${spec.source?.repoURL}</td><td>${spec.source?.path}</td><td>${spec.destination?.namespace}</td>`;
  });
  const headings = [
    t('Name'),
    t('APP HEALTH'),
    t('SYNC STATUS'),
    t('Repository URL'),
    t('Path in the repository'),
    t('Namespace to deploy to'),
  ];
  const content =
    rows.length > 0 ? table(headings, rows) : html`<p>${t('The namespace {0} has no Application yet.', namespace)}</p>`;
  return livePage(visit, t('Applications'), html`<a class="button" href="${root}new">+ ${t('NEW APP')}</a>`, content);
}

/** One Application, with its errors and its objects. */
export async function applicationPage(visit: ArgoVisit, application: Application): Promise<Page> {
  const { root, t } = visit;
  const path = applicationPath(application);
  const sync = html`<button class="primary">${t('SYNC')}</button>${checkbox(t('PRUNE RESOURCES'), 'prune')}
${checkbox(t('AUTO-CREATE NAMESPACE'), 'createNamespace', createsNamespace(application))}`;
  const controls = html`${postForm(visit, `${path}/sync`, sync, 'actions')}
${postForm(visit, `${path}/refresh`, html`<button>${t('REFRESH')}</button>`)}
<a class="button" href="${root}${path}/edit">${t('EDIT')}</a><a class="button" href="${root}${path}/delete">${t('DELETE')}</a>`;

  const rows = (await readResourceTree(visit, application)).map((row) => resourceRow(visit, application, row));
  const headings = [t('Kind'), t('Name'), t('Namespace'), t('SYNC STATUS'), t('HEALTH'), t('Message')];
  const content = html`${notices(visit, application)}${summary(visit, application)}${rows.length > 0 && table(headings, rows)}`;
  return livePage(visit, application.metadata.name, controls, content);
}

function notices(visit: ArgoVisit, application: Application): HtmlValue {
  const { t } = visit;
  const { metadata, status, operation } = application;
  const isWaiting =
    status?.sync === undefined || metadata.deletionTimestamp || metadata.annotations?.[refreshAnnotation];
  const terminate = html`${t('A sync was requested, and has not ended yet.')} <button>${t('TERMINATE')}</button>`;
  return [
    isWaiting && html`<p class="callout">${t('Waiting for the application controller.')}</p>`,
    operation && postForm(visit, `${applicationPath(application)}/terminate`, terminate, 'callout actions'),
    status?.conditions?.map(
      ({ type, message }) => html`<p class="callout bad"><strong>${type}</strong>: ${message}</p>`,
    ),
  ];
}

function summary({ t }: ArgoVisit, application: Application): Html {
  const {
    spec: { source, destination },
    status: { health, sync, operationState: last } = {},
  } = application;
  const facts: readonly (readonly [string, HtmlValue])[] = [
    [t('APP HEALTH'), stateLabel(health?.status)],
    [
      t('SYNC STATUS'),
      html`${stateLabel(sync?.status)} ${source?.targetRevision || 'HEAD'} <code>${sync?.revision?.slice(0, 7)}</code>`,
    ],
    [
      t('LAST SYNC'),
      last ? html`${stateLabel(last.phase)} ${last.message} <span class="muted">${last.finishedAt}</span>` : '–',
    ],
    [t('SYNC POLICY'), automationOf(application) ? t('Automatic') : t('Manual')],
    [t('Repository URL'), source?.repoURL],
    [t('Path in the repository'), source?.path],
    [t('Namespace to deploy to'), destination?.namespace],
  ];
  return html`<dl>${facts.map(([term, value]) => html`<dt>${term}</dt><dd>${value}</dd>`)}</dl>`;
}

function resourceRow({ root, t }: ArgoVisit, application: Application, row: TreeRow): Html {
  const { depth, kind, name, namespace, status, health, requiresPruning } = row;
  const hasPage = health?.status !== 'Missing' && kind !== 'Secret';
  const link = hasPage ? html`<a href="${root}${resourcePath(application, row)}">${name}</a>` : name;
  const message = requiresPruning ? t('{0} is no longer in Git, but still in the cluster.', name) : health?.message;
  return html`<th scope="row" class="depth-${depth}">${kind}</th><td>${link}</td><td>${namespace}</td>
<td>${stateLabel(status)}</td><td>${stateLabel(health?.status)}</td><td>${message}</td>`;
}
