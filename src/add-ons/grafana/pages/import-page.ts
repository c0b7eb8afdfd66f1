import { type Html, html, type Page, type Visit } from '../../shared/web-page/index.ts';

/** The forms that take a dashboard's number or its JSON. `problem` says why the posted JSON was refused. */
export function importPage(visit: Visit, problem?: string): Page {
  const { t, root, fields, csrfField } = visit;
  const id = fields.get('id')?.trim() ?? '';
  return {
    title: t('Import a dashboard'),
    status: problem === undefined ? 200 : 400,
    script: 'site.js',
    body: html`<form class="fields" action="${root}dashboard/import">
<label>${t('ID or URL of a dashboard on {0}', 'grafana.com')}<input name="id" value="${id}" required></label>
<button>${t('Load')}</button>
</form>
${id !== '' && downloadHelp(visit, id)}
<form class="fields" method="post" action="${root}dashboard/import">${csrfField}
${problem !== undefined && html`<p class="callout bad" role="alert">${problem}</p>`}
<label>${t('JSON file')}<input type="file" accept=".json,application/json"></label>
<label>${t('Or paste the JSON')}<textarea name="json" rows="10" spellcheck="false" required>${fields.get('json') ?? ''}</textarea></label>
<button class="primary">${t('Import dashboard')}</button>
</form>`,
  };
}

function downloadHelp({ t }: Visit, id: string): Html {
  const number = /(?:^|\/dashboards\/)(\d{1,9})\b/.exec(id)?.[1];
  if (number === undefined)
    return html`<p class="callout bad" role="alert">${t('An ID is a number, such as {0}.', 1860)}</p>`;
  return html`<p class="callout" role="status">${t('Pods of the lab cannot reach the internet. Download the JSON with your browser, and choose the file below.')}
<a href="https://grafana.com/api/dashboards/${number}/revisions/latest/download" target="_blank" rel="noreferrer">${t('Download dashboard {0}', number)}</a></p>`;
}
