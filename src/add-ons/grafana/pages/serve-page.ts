import type { HttpResponse } from '../../../linux/lib/index.ts';
import { jsonResponse } from '../../shared/serving.ts';
import { html, type Page, type Visit } from '../../shared/web-page/index.ts';
import { explainError } from '../refusal.ts';
import type { Services } from '../services.ts';
import { dataSourcesPage } from './data-sources-page.ts';
import { importPage } from './import-page.ts';
import { listPage } from './list-page.ts';
import { readPageScript } from './page-script.ts';

/** Serves all paths outside /api/. Undefined if there is no such page. */
export async function servePage(visit: Visit, services: Services): Promise<HttpResponse | undefined> {
  const { request, fields, t, language, strings } = visit;
  const { dashboards, dataSources } = services;
  switch (`${request.method.replace('HEAD', 'GET')} ${request.path}`) {
    case 'GET /':
    case 'GET /dashboards':
      return render(visit, await listPage(visit, dashboards));
    case 'GET /explore':
      return render(visit, scriptedPage(visit, t('Query'), ''));
    case 'GET /dashboard/import':
      return render(visit, importPage(visit));
    case 'POST /dashboard/import':
      return dashboards.import(fields.get('json') ?? '').then(
        (uid) => visit.redirect(`d/${uid}`),
        (error: unknown) => render(visit, importPage(visit, explainError(error, t))),
      );
    case 'POST /dashboard/delete':
      await dashboards.remove(fields.get('uid') ?? '');
      return visit.redirect('dashboards');
    case 'GET /datasources':
    case 'POST /datasources':
      return render(visit, await dataSourcesPage(visit, services));
    case 'POST /datasources/delete':
      dataSources.remove(fields.get('uid') ?? '');
      return visit.redirect('datasources');
    case 'GET /site.js':
      return { status: 200, headers: [['Content-Type', 'text/javascript']], body: await readPageScript() };
    case 'GET /language.json':
      return jsonResponse({ language, strings });
    default: {
      const [, section, uid = ''] = request.path.split('/');
      const entry = section === 'd' ? await dashboards.find(uid) : undefined;
      return entry && render(visit, scriptedPage(visit, entry.title, uid));
    }
  }
}

/** A page that webview/dashboard/site fills: with a dashboard, or without a UID with the query field. */
function scriptedPage({ root }: Visit, title: string, uid: string): Page {
  return { title, script: 'site.js', body: html`<div id="viewer" data-root="${root}" data-uid="${uid}"></div>` };
}

function render(visit: Visit, page: Page): HttpResponse {
  const { t, csrfField } = visit;
  const links = [
    { label: t('Dashboards'), path: 'dashboards' },
    { label: t('Import dashboard'), path: 'dashboard/import' },
    { label: t('Query'), path: 'explore' },
    { label: t('Data sources'), path: 'datasources' },
    ...(csrfField ? [] : [{ label: t('Log in'), path: 'login' }]),
  ];
  return visit.render({ ...page, links });
}
