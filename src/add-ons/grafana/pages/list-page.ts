import { type Html, html, type Page, type Visit } from '../../shared/web-page/index.ts';
import type { DashboardEntry, Dashboards } from '../dashboards.ts';
import { deleteButton } from './delete-button.ts';

/** All dashboards, and the files that could not be read. */
export async function listPage(visit: Visit, dashboards: Dashboards): Promise<Page> {
  const { t, root } = visit;
  const entries = await dashboards.list();
  const table = html`<table>
<thead><tr><th>${t('Name')}</th><th>${t('Tags')}</th><th>${t('Provisioning file')}</th></tr></thead>
<tbody>${entries.map((entry) => row(visit, entry))}</tbody>
</table>`;
  const empty = html`<p>${t('There are no dashboards yet.')} <a href="${root}dashboard/import">${t('Import a dashboard')}</a></p>`;
  const problems = dashboards.problems.map((problem) => html`<p class="callout bad">${problem}</p>`);
  return { title: t('Dashboards'), body: [problems, entries.length > 0 ? table : empty] };
}

function row(visit: Visit, { uid, title, tags, folder, path, isProvisioned }: DashboardEntry): Html {
  return html`<tr>
<td>${folder && `${folder} / `}<a href="${visit.root}d/${uid}">${title}</a></td>
<td class="muted">${tags.join(', ')}</td>
<td class="muted">${isProvisioned ? path : deleteButton(visit, 'dashboard/delete', uid, title)}</td>
</tr>`;
}
