import type { HttpResponse } from '../../linux/lib/index.ts';
import { notModified, statusByConditions } from '../conditional-request.ts';
import { withHeaders, withoutHeaders } from '../response-headers.ts';
import { type Block, inherited, own, setting } from './block.ts';
import { checkAccess } from './check-access.ts';
import { readBytes } from './units.ts';
import { encodePath } from '../encode-path.ts';
import { type Exchange, matches } from './exchange.ts';
import { filterResponse } from './filters.ts';
import { serveFile, tryFiles } from './static-files.ts';
import { checkLimits } from './limits.ts';
import { logRequestError } from './logs.ts';
import { errorPage, type Failure, type Outcome, redirect } from './error-pages.ts';
import { takeRealIp } from './real-ip.ts';
import { hostName, rankOfName } from './servers.ts';
import { proxy } from './proxy.ts';
import { reportFailure } from './report-failure.ts';
import { runScript } from './rewrite.ts';
import { fill } from './variables.ts';

type Answer = Exclude<Outcome, { goTo: string }>;

/** How often a request may change its location. nginx: NGX_HTTP_MAX_URI_CHANGES. */
const changesMax = 10;
/** With this status, nginx closes the connection without an answer. */
const closeStatus = 444;

/** Takes a request through nginx's phases: rewrite, location, limits, access, content, error page, filters. */
export async function respond(exchange: Exchange): Promise<HttpResponse> {
  takeRealIp(exchange);
  await captureServerName(exchange);
  const answer = refusal(exchange) ?? (await follow(exchange));
  if ('status' in answer && answer.status === 497)
    exchange.finding = { reason: 'NeedsTLS', detail: String(exchange.port) };
  const response = await responseTo(exchange, answer);
  // An error page with a good status handles the failure on purpose.
  if (response.status < 400) exchange.finding = undefined;
  reportFailure(exchange, response);
  if (response.isUnsent) return response;
  return filterResponse(exchange, await checkConditions(exchange, response));
}

/** The groups of a regular expression in `server_name` become variables. */
async function captureServerName(exchange: Exchange): Promise<void> {
  const { names } = exchange.server;
  const host = hostName(exchange.request);
  if (names.some(({ text }) => rankOfName(text, host) > 0)) return;
  for (const { pattern } of names) if (pattern !== undefined && (await matches(exchange, pattern, host))) return;
}

async function responseTo(exchange: Exchange, answer: Answer): Promise<HttpResponse> {
  return 'response' in answer ? answer.response : pageFor(exchange, answer);
}

/** A server behind nginx checks the conditions itself, unless a cache keeps its response. */
async function checkConditions(exchange: Exchange, response: HttpResponse): Promise<HttpResponse> {
  if (response.status !== 200 || exchange.isPassedOn) return response;
  const status = statusByConditions(
    exchange.request,
    response,
    setting(exchange.block, 'if_modified_since') ?? 'exact',
  );
  if (status === undefined) return response;
  // A cache is filled as the body is read.
  if (response.streamBytes !== undefined) for await (const _ of response.stream ?? []);
  if (status === 304) return notModified(response);
  response.close?.();
  return pageFor(exchange, { status });
}

/** What is refused before any location is searched. */
function refusal({ path, request: { tls }, config, server, port }: Exchange): Answer | undefined {
  if (path === '') return { status: 400 };
  if (tls === undefined)
    return config.servers.some(({ tlsPorts }) => tlsPorts.includes(port)) ? { status: 497 } : undefined;
  const verifies = setting(server.block, 'ssl_verify_client') ?? 'off';
  if (tls.peer === undefined) return verifies === 'on' ? { status: 496 } : undefined;
  return tls.distrust !== undefined && (verifies === 'on' || verifies === 'optional') ? { status: 495 } : undefined;
}

/** Follows rewrites and internal redirects until there is an answer. */
async function follow(exchange: Exchange, start?: string): Promise<Answer> {
  let outcome: Outcome | 'search' = start === undefined ? await enterServer(exchange) : { goTo: start };
  for (let changes = 0; changes < changesMax; changes++) {
    if (outcome === 'search') outcome = await enterLocation(exchange);
    else if ('goTo' in outcome) outcome = await goTo(exchange, outcome.goTo);
    if (outcome !== 'search' && !('goTo' in outcome)) return outcome;
  }
  exchange.finding ??= { reason: 'InternalLoop', detail: exchange.path };
  logRequestError(exchange, `rewrite or internal redirection cycle while processing "${exchange.path}"`);
  return { status: 500 };
}

async function enterServer(exchange: Exchange): Promise<Outcome | 'search'> {
  exchange.block = exchange.server.block;
  const outcome = await runScript(exchange, exchange.block);
  return typeof outcome === 'object' ? outcome : enterLocation(exchange);
}

async function goTo(exchange: Exchange, target: string): Promise<Outcome | 'search'> {
  if (!target.startsWith('@')) {
    const [path = '', ...query] = target.split('?');
    return enterServer(Object.assign(exchange, { path, query: query.join('?'), isChanged: true }));
  }
  const named = exchange.server.block.locations.find(({ path }) => path === target);
  if (named !== undefined) return enterLocation(exchange, named);
  logRequestError(exchange, `could not find named location "${target}"`);
  return { status: 500 };
}

async function enterLocation(exchange: Exchange, named?: Block): Promise<Outcome | 'search'> {
  const { request, server } = exchange;
  const location = named ?? (await pickLocation(exchange, server.block));
  exchange.block = location ?? server.block;
  if (named === undefined && own(exchange.block, 'internal') !== undefined && !exchange.isChanged)
    return { status: 404 };
  if (named === undefined && lacksSlash(exchange, exchange.block))
    return redirect(exchange, 301, `${encodePath(exchange.block.path)}${exchange.query && `?${exchange.query}`}`);
  const { limited } = exchange.block;
  if (limited !== undefined && !limited.exceptMethods.includes(exchange.method)) exchange.block = limited.block;
  const bodyBytesMax = exchange.isSubrequest ? 0 : readBytes(setting(exchange.block, 'client_max_body_size') ?? '1m');
  if (bodyBytesMax > 0 && request.body.length > bodyBytesMax) {
    logRequestError(exchange, `client intended to send too large body: ${request.body.length} bytes`);
    exchange.finding ??= { reason: 'BodyTooLarge' };
    return { status: 413 };
  }
  const scripted = location && (await runScript(exchange, exchange.block));
  if (scripted !== undefined) return scripted;
  if (exchange.isSubrequest) return content(exchange);
  takeRealIp(exchange);
  const askSelf = async (subrequest: Exchange) => responseTo(subrequest, await follow(subrequest));
  return (await checkLimits(exchange)) ?? (await checkAccess(exchange, askSelf)) ?? content(exchange);
}

/** True for `/api` and a `location /api/` with `proxy_pass`. nginx redirects such a request. */
function lacksSlash({ path }: Exchange, location: Block): boolean {
  const isProxy = location.directives.has('proxy_pass') && setting(location, 'lab_check_endpoints') !== 'on';
  return isProxy && location.pattern === undefined && location.path === `${path}/`;
}

/** nginx's order: exact, longest prefix with ^~, first regular expression, longest prefix. */
async function pickLocation(exchange: Exchange, { locations }: Block): Promise<Block | undefined> {
  const { path } = exchange;
  let best: Block | undefined;
  for (const location of locations) {
    if (location.modifier === '=' && location.path === path) return location;
    const isPrefix = (location.modifier === '' || location.modifier === '^~') && path.startsWith(location.path);
    if (isPrefix && (best === undefined || location.path.length > best.path.length)) best = location;
  }
  const withSlash = best?.path === path ? undefined : locations.find((location) => lacksSlash(exchange, location));
  if (withSlash !== undefined) return withSlash;
  const inner = best && (await pickLocation(exchange, best));
  if (inner !== undefined) return inner;
  for (const location of best?.modifier === '^~' ? [] : locations)
    if (location.pattern !== undefined && (await matches(exchange, location.pattern, path)))
      return (await pickLocation(exchange, location)) ?? location;
  return best;
}

async function content(exchange: Exchange): Promise<Outcome> {
  const { block, number } = exchange;
  const candidates = own(block, 'try_files');
  const instead = candidates && (await tryFiles(exchange, candidates));
  if (instead !== undefined) return instead;
  if (own(block, 'stub_status') !== undefined) {
    const body = `Active connections: 1 \nserver accepts handled requests\n ${number} ${number} ${number} \nReading: 0 Writing: 1 Waiting: 0 \n`;
    return { response: { status: 200, headers: [['Content-Type', 'text/plain']], body } };
  }
  const pass = own(block, 'proxy_pass')?.[0];
  if (pass === undefined) return serveFile(exchange);
  const outcome = await proxy(exchange, pass);
  if (!('response' in outcome) || setting(block, 'proxy_intercept_errors') !== 'on') return outcome;
  if (errorPageOf(block, outcome.response.status) === undefined) return outcome;
  outcome.response.close?.();
  return { status: outcome.response.status };
}

/** The arguments of the `error_page` for a status. */
function errorPageOf(block: Block, status: number): readonly string[] | undefined {
  return inherited(block, 'error_page').find(({ args }) => args.slice(0, -1).includes(String(status)))?.args;
}

/** The page that `error_page` names for a status, or else nginx's own. */
async function pageFor(exchange: Exchange, failure: Failure, depth = 0): Promise<HttpResponse> {
  exchange.isPassedOn = false;
  if (failure.status === closeStatus) return { status: closeStatus, isUnsent: true };
  const builtIn = ({ status, headers = [] }: typeof failure) =>
    withHeaders(errorPage(exchange.process, exchange.block, status), headers);
  const args = errorPageOf(exchange.block, failure.status);
  if (args === undefined) return builtIn(failure);
  const target = await fill(exchange, args.at(-1) ?? '');
  const newStatus = args.find((arg) => arg.startsWith('='))?.slice(1);
  if (!/^[/@]/.test(target)) return builtIn(redirect(exchange, Number(newStatus) || 302, target));
  if (target.startsWith('/') && exchange.method !== 'HEAD') exchange.method = 'GET';
  const isRecursive = setting(exchange.block, 'recursive_error_pages') === 'on' && depth < changesMax;
  const answer = await follow(exchange, target);
  const kept = (failure.headers ?? []).filter(([name]) => name !== 'Location');
  if (!('response' in answer)) {
    const goesOn = isRecursive || answer.status === closeStatus;
    return withHeaders(goesOn ? await pageFor(exchange, answer, depth + 1) : builtIn(answer), kept);
  }
  if (newStatus === '') return withHeaders(answer.response, kept);
  const status = Number(newStatus) || builtIn(failure).status;
  const page = status === 200 ? answer.response : withoutHeaders(answer.response, 'last-modified');
  return withHeaders({ ...page, status, statusText: undefined }, failure.headers ?? []);
}
