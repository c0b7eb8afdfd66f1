import { ownValue } from '../../base/index.ts';
import { type HttpResponse, statusTexts } from '../../linux/lib/index.ts';
import { notModified, selectRanges, statusByConditions } from '../conditional-request.ts';
import { headerOf, withHeaders } from '../response-headers.ts';
import { checkAccess } from './access.ts';
import { editHeaders } from './edit-headers.ts';
import { withExpiry } from './expires.ts';
import { isOn, named, setting } from './parse.ts';
import { findProxyUrl, proxy } from './proxy.ts';
import { applyRules, findRedirect } from './rewrite.ts';
import { enterSections } from './sections.ts';
import { serveFile } from './serve-file.ts';
import { pickHost } from './virtual-hosts.ts';
import {
  applying,
  fail,
  type Failure,
  normalPath,
  type Outcome,
  redirect,
  restAfter,
  type Target,
  type Visit,
} from './visit.ts';

type Answer = Exclude<Outcome, { goTo: string }>;

/** Apache's defaults of LimitInternalRecursion and MaxRanges. */
const redirectsMax = 10;
const rangesMax = 200;
/** Its defaults for a line of a request's head, and for the number of headers. */
const lineBytesMax = 8190;
const fieldsMax = 100;

/** Where Apache's words for a status are not nginx's. */
const ownTexts: Readonly<Record<string, string>> = {
  405: 'Method Not Allowed',
  410: 'Gone',
  412: 'Precondition Failed',
  414: 'Request-URI Too Long',
  416: 'Requested Range Not Satisfiable',
  503: 'Service Unavailable',
};
const explanations: Readonly<Record<string, string>> = {
  403: "You don't have permission to access this resource.",
  404: 'The requested URL was not found on this server.',
};

/** Takes a request through Apache's phases: translation, sections, access, rewrites, content, error page, headers. */
export async function respond(visit: Visit): Promise<HttpResponse> {
  const answer = refuseLargeHead(visit) ?? refusal(visit) ?? (await follow(visit));
  const nowMs = visit.process.system.nowMs();
  const selected =
    'response' in answer ? selectPart(visit, withExpiry(answer.response, applying(visit), nowMs)) : answer;
  const page = 'response' in selected ? selected : await errorDocument(visit, selected);
  const response = 'response' in page ? page.response : ownPage(page);
  // Apache keeps the headers of `always` in a table of their own, and sends only that table with its own pages.
  const edits = named(applying(visit), 'header');
  const always = edits.filter(({ args }) => /^always$/i.test(args[0] ?? ''));
  const others = 'response' in page ? edits.filter((edit) => !always.includes(edit)) : [];
  return { ...response, headers: [...editHeaders([], always), ...editHeaders(response.headers ?? [], others)] };
}

/** Apache reads the head before it knows the host's name, so the limits are those of the port's first host. */
function refuseLargeHead({ config, port, request: { head } }: Visit): Failure | undefined {
  const directives = [...config.directives, ...(pickHost(config, port, '')?.directives ?? [])];
  const limitOf = (name: string, usual: number): number => Number(setting(directives, name) ?? usual);
  const isTooLong = (line: string, name: string): boolean => line.length > limitOf(name, lineBytesMax) + 1;

  if (isTooLong(head.startLine, 'limitrequestline')) return { status: 414 };
  const hasTooMany = head.rawLines.length > (limitOf('limitrequestfields', fieldsMax) || Number.POSITIVE_INFINITY);
  const longest = head.rawLines.reduce((one, other) => (other.length > one.length ? other : one), '');
  return hasTooMany || isTooLong(longest, 'limitrequestfieldsize') ? { status: 400 } : undefined;
}

function refusal({ request, host, server }: Visit): Failure | undefined {
  if (host?.tls !== undefined && request.tls === undefined) return { status: 400 };
  const allowsSlashes = /^(?:on|nodecode)$/i.test(setting(server, 'allowencodedslashes') ?? '');
  return !allowsSlashes && /^[^?]*%2f/i.test(request.target) ? { status: 404 } : undefined;
}

/** Follows internal redirects until there is an answer. */
async function follow(visit: Visit): Promise<Answer> {
  for (let redirects = 0; redirects <= redirectsMax; redirects++) {
    const target = await translate(visit);
    const outcome = 'status' in target ? target : await serve(visit, target);
    if (!('goTo' in outcome)) return outcome;
    visit.path = normalPath(outcome.goTo);
  }
  const problem = `Request exceeded the limit of ${redirectsMax} internal redirects due to probable configuration error.`;
  return fail(visit, 500, 'core', `AH00124: ${problem}`);
}

/** A virtual host does not inherit the main server's rules, and its aliases and redirects come first. */
async function translate(visit: Visit): Promise<Target | Failure> {
  const { config, host, documentRoot, path } = visit;
  const own = host?.directives.length ? host.directives : config.directives;
  const subject = { text: path, file: path, base: '/' };
  const rewritten = isOn(own, 'rewriteengine') ? await applyRules(visit, own, subject) : undefined;
  if (rewritten !== undefined) {
    if (!('path' in rewritten)) return rewritten;
    const file = normalPath(rewritten.path);
    if (!rewritten.isPassedThrough)
      return { file: restAfter(file, documentRoot) === undefined ? documentRoot + file : file };
    visit.path = file;
  }

  const url = findProxyUrl(visit);
  if (url !== undefined) return { url };
  const hostFirst = [...(host?.directives ?? []), ...config.directives];
  const redirected = await findRedirect(visit, hostFirst);
  if (redirected !== undefined) return redirected;
  for (const { args } of named(hostFirst, 'alias', 'scriptalias')) {
    const rest = restAfter(visit.path, args[0] ?? '');
    if (rest !== undefined) return { file: normalPath(args[1] + rest) };
  }
  return { file: normalPath(documentRoot + visit.path) };
}

async function serve(visit: Visit, target: Target): Promise<Outcome> {
  const resource = 'url' in target ? `proxy:${target.url}` : target.file;
  const failure = (await enterSections(visit, target)) ?? (await checkAccess(visit, resource));
  if (failure !== undefined) return failure;
  const directives = applying(visit);
  if (visit.request.body.length > (Number(setting(directives, 'limitrequestbody')) || Number.POSITIVE_INFINITY))
    return { status: 413 };
  if ('url' in target) return proxy(visit, target.url);

  const inSections = visit.scopes
    .slice(1)
    .toReversed()
    .flatMap((scope) => scope.directives);
  const changed = (await rewriteInFolder(visit, target.file)) ?? (await findRedirect(visit, inSections));
  if (changed !== undefined) return changed;
  return setting(directives, 'sethandler') === 'server-status' ? statusPage(visit) : serveFile(visit, target.file);
}

/** Only the rules of the innermost folder that has some count. */
async function rewriteInFolder(visit: Visit, file: string): Promise<Outcome | undefined> {
  const scope = visit.scopes.findLast(({ directives }) => directives.some(({ name }) => name.startsWith('rewrite')));
  if (scope?.base === undefined || !isOn(applying(visit), 'rewriteengine')) return undefined;
  const folder = scope.base.replace(/\/?$/, '/');
  const text = file.startsWith(folder) ? file.slice(folder.length) : `${file}/` === folder ? '' : file;
  const base = setting(scope.directives, 'rewritebase') ?? visit.path.slice(0, visit.path.length - text.length);
  const rewritten = await applyRules(visit, scope.directives, { text, file, base: base.replace(/\/?$/, '/') });
  if (rewritten === undefined || 'status' in rewritten) return rewritten;
  if ('url' in rewritten) return proxy(visit, rewritten.url);
  return rewritten.path === visit.path ? undefined : { goTo: rewritten.path };
}

/** The lab has no workers to list. */
function statusPage({ config }: Visit): Outcome {
  const body = `Apache Server Status\nServerVersion: ${config.product}\n`;
  return { response: { status: 200, headers: [['Content-Type', 'text/plain']], body } };
}

/** Conditions and ranges count for files. A server behind httpd checks them itself. */
function selectPart({ request }: Visit, response: HttpResponse): Answer {
  if (response.stream !== undefined || headerOf(response, 'accept-ranges') === undefined) return { response };
  const status = statusByConditions(request, response, 'before');
  if (status !== undefined) return status === 304 ? { response: notModified(response) } : { status };
  const part = selectRanges(request, response, 'apache-byteranges', rangesMax);
  return part.status === 416 ? part : { response: part };
}

/** The page that ErrorDocument names for a status. Without one that works, the failure stays. */
async function errorDocument(visit: Visit, failure: Failure): Promise<Answer> {
  const { status, headers = [] } = failure;
  const documents = named(applying(visit), 'errordocument');
  const target = documents.findLast(({ args }) => Number(args[0]) === status)?.args[1] ?? 'default';
  if (target.toLowerCase() === 'default') return failure;
  if (/^\w+:\/\/\S+$/.test(target)) return redirect(visit, 302, target, '');
  const statusText = ownValue(ownTexts, String(status));
  if (!/^\/\S*$/.test(target)) return { ...failure, text: target };
  const [path = '', query = ''] = target.split('?');
  Object.assign(visit, { path: normalPath(path), query, method: 'GET' });
  const answer = await follow(visit);
  if (!('response' in answer)) return failure;
  return { response: withHeaders({ ...answer.response, status, statusText }, headers) };
}

function ownPage({ status, headers = [], text }: Failure): HttpResponse {
  const statusText = ownValue(ownTexts, String(status)) ?? statusTexts.get(status) ?? '';
  const explanation = ownValue(explanations, String(status));
  const head = `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${statusText}</title>\n</head>`;
  const body =
    text ?? `${head}<body>\n<h1>${statusText}</h1>\n${explanation ? `<p>${explanation}</p>\n` : ''}</body></html>\n`;
  return { status, statusText, headers: [...headers, ['Content-Type', 'text/html; charset=iso-8859-1']], body };
}
