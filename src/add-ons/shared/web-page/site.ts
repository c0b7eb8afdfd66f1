import { decodeText, type Translate } from '../../../base/index.ts';
import type { HttpRequest, HttpResponse } from '../../../linux/lib/index.ts';
import type { World } from '../../../platform/index.ts';
import { type Frame, type Page, renderFrame } from './frame.ts';
import { html, type HtmlValue } from './html.ts';
import { chooseLanguage } from './language.ts';
import { loginPage } from './login-page.ts';
import { isSameSecret, type Session, Sessions, sessionFolderOf } from './sessions.ts';
import { stylesheet } from './stylesheet.ts';

/** A request, with what is needed to answer it. */
export interface Visit extends Frame {
  readonly request: HttpRequest;
  /** The fields of a posted form, or else those of the query. */
  readonly fields: URLSearchParams;
  render(page: Page): HttpResponse;
  /** Answers 303. The path is relative to the site's root. */
  redirect(path: string): HttpResponse;
}

/** The pages of an add-on, and who may see them. */
export interface SiteSpec {
  readonly original: string;
  /** The site's own rules, which follow the shared stylesheet. */
  readonly styles?: string;
  /** Signs the sessions. It needs a random part, or a cookie would let its reader test passwords. */
  signingKey(): string;
  checkPassword(user: string, password: string): boolean | Promise<boolean>;
  /** Says below the login form where to find the password. */
  loginHint(t: Translate): HtmlValue;
  /** True lets a request through without a session. The caller then guards it against CSRF. */
  needsNoSession?(request: HttpRequest): boolean;
  /** Called after the session is checked, and the CSRF token too unless the method is GET or HEAD. Undefined is 404. */
  handle(visit: Visit): HttpResponse | undefined | Promise<HttpResponse | undefined>;
}

const bodyBytesMax = 8 * 1024 * 1024;
const securityHeaders = Object.entries({
  'Content-Security-Policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; " +
    "form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'same-origin',
  'Cache-Control': 'no-store',
});

/** Makes the HTTP handler of a site. It serves /login, /logout and /site.css itself. Pass `process.system.host`. */
export function createSite(
  world: Pick<World, 'clock' | 'random'>,
  spec: SiteSpec,
): (request: HttpRequest) => Promise<HttpResponse> {
  const sessions = new Sessions(world, () => `${spec.original} ${spec.signingKey()}`);
  return async (request) => withHeaders(await route(spec, sessions, request), ...securityHeaders);
}

/** The same request, as if its path began after the prefix. */
export function withoutPrefix(request: HttpRequest, prefix: string): HttpRequest {
  if (!request.target.startsWith(`${prefix}/`)) return request;
  return { ...request, path: request.path.slice(prefix.length), target: request.target.slice(prefix.length) };
}

async function route(spec: SiteSpec, sessions: Sessions, received: HttpRequest): Promise<HttpResponse> {
  const folder = sessionFolderOf(received);
  const request = withoutPrefix(received, folder);
  if (request.path === '/site.css')
    return { status: 200, headers: [['Content-Type', 'text/css']], body: stylesheet + (spec.styles ?? '') };
  if (request.body.length > bodyBytesMax) return { status: 413, body: 'The request is larger than 8 MiB.\n' };

  const session = sessions.find(request);
  const visit = await createVisit(spec.original, request, session);
  const { t } = visit;
  const isWrite = request.method !== 'GET' && request.method !== 'HEAD';
  if (isWrite && isForged(visit, session)) {
    const body = html`<p>${t('The form is out of date, or comes from another site. Open the page again.')}</p>`;
    return visit.render({ title: t('The request was refused'), body, status: 403 });
  }

  if (request.path === '/login') return logIn(spec, sessions, visit, folder === '' ? './' : '../');
  if (request.path === '/logout' && isWrite && session)
    return withHeaders(visit.redirect('login'), ['Set-Cookie', sessions.end(session)]);
  if (session === undefined && !spec.needsNoSession?.(request)) {
    if (request.path.startsWith('/api/'))
      return { status: 401, headers: [['Content-Type', 'application/json']], body: '{"message":"Unauthorized"}\n' };
    const next = isWrite ? '' : request.target.slice(1);
    return visit.redirect(next === '' ? 'login' : `login?next=${encodeURIComponent(next)}`);
  }
  return (await spec.handle(visit)) ?? visit.render({ title: t('There is no such page'), body: '', status: 404 });
}

/** SameSite is not enough, because all ports of 127.0.0.1 are one site. */
function isForged({ request, fields }: Visit, session: Session | undefined): boolean {
  if (request.header('sec-fetch-site')?.endsWith('-site')) return true;
  if (session === undefined || request.path === '/login') return false;
  return !isSameSecret(request.header('x-csrf-token') ?? fields.get('csrf') ?? '', session.csrfToken);
}

/** Each form has a new folder, because another app could have linked to one that it knows. `top` leads out of the present one. */
async function logIn(spec: SiteSpec, sessions: Sessions, visit: Visit, top: string): Promise<HttpResponse> {
  const [user = '', password = '', next = ''] = ['user', 'password', 'next'].map(
    (name) => visit.fields.get(name) ?? '',
  );
  const form = { action: `${top}${sessions.createFolder()}/login`, hint: spec.loginHint(visit.t), next };
  if (visit.request.method !== 'POST') return visit.render(loginPage(visit, form));
  if (!(await spec.checkPassword(user, password))) return visit.render(loginPage(visit, form, user));
  return withHeaders(visit.redirect(next), ['Set-Cookie', sessions.start()]);
}

async function createVisit(original: string, request: HttpRequest, session: Session | undefined): Promise<Visit> {
  const depth = request.target.replace(/^https?:\/\/[^/]*|\?.*/g, '').split('/').length - 2;
  const frame: Frame = {
    ...(await chooseLanguage(request.header('accept-language'))),
    original,
    root: depth > 0 ? '../'.repeat(depth) : './',
    csrfField: session && html`<input type="hidden" name="csrf" value="${session.csrfToken}">`,
  };
  const isForm = request.header('content-type')?.startsWith('application/x-www-form-urlencoded');
  return {
    ...frame,
    request,
    fields: new URLSearchParams(isForm ? decodeText(request.body) : request.query),
    render: (page) => ({
      status: page.status ?? 200,
      headers: [['Content-Type', 'text/html; charset=utf-8']],
      body: renderFrame(frame, page).toString(),
    }),
    redirect: (path) => ({
      status: 303,
      headers: [['Location', frame.root + path.replace(/[^!-~]+/g, encodeURIComponent)]],
    }),
  };
}

function withHeaders(response: HttpResponse, ...headers: readonly (readonly [string, string])[]): HttpResponse {
  return { ...response, headers: [...(response.headers ?? []), ...headers] };
}
