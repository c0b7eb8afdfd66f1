import { fieldsOf, textOf } from '../../../base/index.ts';
import { type Html, html, type Page, type Visit } from '../../shared/web-page/index.ts';
import type { DataSource } from '../data-sources.ts';
import { queryDataSource } from '../query-proxy.ts';
import { explainError } from '../refusal.ts';
import type { Services } from '../services.ts';
import { deleteButton } from './delete-button.ts';

/** The data sources, and a form that adds one. A POST saves and tests it first. */
export async function dataSourcesPage(visit: Visit, services: Services): Promise<Page> {
  const { t, root, fields, csrfField, request } = visit;
  const outcome = request.method === 'POST' && (await saveAndTest(visit, services));
  const rows = services.dataSources.list().map((source) => row(visit, source));
  const table = html`<table>
<thead><tr><th>${t('Name')}</th><th>${t('Data source type')}</th><th>URL</th><td></td></tr></thead>
<tbody>${rows}</tbody>
</table>`;
  return {
    title: t('Data sources'),
    body: html`${rows.length > 0 && table}
<h2>${t('Add a Prometheus')}</h2>
${outcome}
<form class="fields" method="post" action="${root}datasources">${csrfField}
<label>${t('Name')}<input name="name" value="${fields.get('name') ?? 'prometheus'}" required></label>
<label>URL<input name="url" value="${fields.get('url') ?? ''}" placeholder="http://SERVICE.NAMESPACE:9090" required></label>
<button class="primary">${t('Save and test')}</button>
</form>
<p class="muted">${t('Only Prometheus works as a data source here. The lab has no Loki, so read logs with {0}.', 'kubectl logs')}</p>`,
  };
}

function row(visit: Visit, { uid, name, type, url, isProvisioned }: DataSource): Html {
  const unsupported = type !== 'prometheus' && visit.t('Drydock cannot query a data source of the type “{0}”.', type);
  return html`<tr><td>${name}</td><td>${type}</td><td><code>${url}</code></td>
<td class="muted">${isProvisioned ? unsupported : deleteButton(visit, 'datasources/delete', uid, name)}</td></tr>`;
}

async function saveAndTest({ t, fields }: Visit, { dataSources, http }: Services): Promise<Html> {
  try {
    const source = dataSources.add(fields.get('name')?.trim() ?? '', fields.get('url')?.trim() ?? '');
    const { status, body } = await queryDataSource(http, source, 'query', new URLSearchParams({ query: '1+1' }));
    if (status === 200) return html`<p class="callout good" role="status">${t('Saved. Prometheus answers.')}</p>`;
    const error = textOf(fieldsOf(JSON.parse(body))['error']);
    const isLoopback = /\/\/(localhost|127\.)/.test(source.url);
    return html`<p class="callout bad" role="alert">${t('Saved, but the test query failed: {0}', error)}</p>
${isLoopback && html`<p>${t('The query is sent from this container, so localhost is not your computer. Use the name of the Service or the container of Prometheus.')}</p>`}`;
  } catch (error) {
    return html`<p class="callout bad" role="alert">${explainError(error, t)}</p>`;
  }
}
