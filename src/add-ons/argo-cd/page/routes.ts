import { messageOf, ownValue } from '../../../base/index.ts';
import { html, type Page } from '../../shared/web-page/index.ts';
import { type Application, applications, StatusError } from '../../../kubernetes/api/index.ts';
import type { HttpResponse } from '../../../linux/lib/index.ts';
import {
  deleteApplication,
  deletePage,
  refreshApplication,
  syncApplication,
  terminateSync,
} from './application-actions.ts';
import { applicationForm, createApplication, updateApplication } from './application-form.ts';
import { applicationListPage, applicationPage } from './application-pages.ts';
import { liveScript } from './assets.ts';
import { manifestPage, saveManifest } from './live-manifest.ts';
import type { ArgoVisit } from './parts.ts';
import { connectRepository, disconnectRepository, repositoriesPage } from './repositories.ts';

/** `submit` resolves with the path to open next. If it rejects, the page is shown with the error. */
interface Route<Subject> {
  show(visit: ArgoVisit, subject: Subject): Page | Promise<Page>;
  submit?(visit: ArgoVisit, subject: Subject): Promise<string>;
}

const siteRoutes: Readonly<Record<string, Route<undefined>>> = {
  '/': { show: applicationListPage },
  '/applications': { show: applicationListPage },
  '/new': { show: applicationForm, submit: createApplication },
  '/settings/repos': { show: repositoriesPage, submit: connectRepository },
  '/settings/disconnect': { show: repositoriesPage, submit: disconnectRepository },
};

/** By the rest of the path after /applications/NAME. */
const applicationRoutes: Readonly<Record<string, Route<Application>>> = {
  '': { show: applicationPage },
  '/sync': { show: applicationPage, submit: syncApplication },
  '/terminate': { show: applicationPage, submit: terminateSync },
  '/refresh': { show: applicationPage, submit: refreshApplication },
  '/edit': { show: applicationForm, submit: updateApplication },
  '/delete': { show: deletePage, submit: deleteApplication },
  '/resource': { show: manifestPage, submit: saveManifest },
};

/** Answers a request that has a session. Undefined if there is no such page. */
export async function routePage(visit: ArgoVisit): Promise<HttpResponse | undefined> {
  const {
    request: { path },
    client,
    namespace,
    t,
  } = visit;
  if (path === '/live.js') return { status: 200, headers: [['Content-Type', 'text/javascript']], body: liveScript };
  const [, name, rest = ''] = /^\/applications\/([a-z\d][a-z\d.-]*)(\/\w+)?$/.exec(path) ?? [];
  try {
    if (name === undefined) return await serve(visit, ownValue(siteRoutes, path), undefined);
    const application = await client.resource(applications).get({ namespace, name });
    return await serve(visit, ownValue(applicationRoutes, rest), application);
  } catch (error) {
    return render(visit, withError({ title: t('This page cannot be shown'), body: '' }, error));
  }
}

async function serve<Subject>(
  visit: ArgoVisit,
  route: Route<Subject> | undefined,
  subject: Subject,
): Promise<HttpResponse | undefined> {
  if (route === undefined) return undefined;
  if (visit.request.method !== 'POST' || route.submit === undefined)
    return render(visit, await route.show(visit, subject));
  try {
    return visit.redirect(await route.submit(visit, subject));
  } catch (error) {
    return render(visit, withError(await route.show(visit, subject), error));
  }
}

function withError(page: Page, error: unknown): Page {
  const body = html`<p class="callout bad" role="alert">${messageOf(error)}</p>${page.body}`;
  return { ...page, body, status: error instanceof StatusError ? error.code : 400 };
}

function render({ render, t }: ArgoVisit, page: Page): HttpResponse {
  const links = [
    { label: t('Applications'), path: 'applications' },
    { label: t('Settings / Repositories'), path: 'settings/repos' },
  ];
  return render({ ...page, links });
}
