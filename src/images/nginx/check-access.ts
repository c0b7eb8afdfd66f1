// nginx's access phase: addresses, passwords and `auth_request`. nginx: ngx_http_core_access_phase.
import type { HttpResponse } from '../../linux/lib/index.ts';
import { headerOf } from '../response-headers.ts';
import { findAccessRule } from './access.ts';
import { checkPassword } from './auth-basic.ts';
import { inherited, setting } from './block.ts';
import type { Failure, Verdict } from './error-pages.ts';
import type { Exchange } from './exchange.ts';
import { logRequestError } from './logs.ts';
import { readMs } from './units.ts';
import { fill } from './variables.ts';

/** Answers a request that nginx sends to itself. */
type AskSelf = (subrequest: Exchange) => Promise<HttpResponse>;

/** Resolves with undefined if the request may go on. With `satisfy any`, one guard that allows it is enough. */
export async function checkAccess(exchange: Exchange, askSelf: AskSelf): Promise<Failure | undefined> {
  const { block, finding, clientIp, process } = exchange;
  const needsAll = setting(block, 'satisfy') !== 'any';
  const byAddress = checkAddress(exchange);
  let refusal: Failure | undefined;
  for (const guard of [() => byAddress, () => checkPassword(exchange), () => askForAccess(exchange, askSelf)]) {
    const verdict = await guard();
    if (verdict === 'allowed' && !needsAll) {
      exchange.finding = finding;
      return undefined;
    }
    if (typeof verdict === 'string') continue;
    if (refusal?.status !== 401 || verdict.status !== 403) refusal = verdict;
    if (needsAll || ![401, 403].includes(verdict.status)) break;
  }

  if (refusal === byAddress) {
    logRequestError(exchange, 'access forbidden by rule');
    exchange.finding ??= { reason: 'AddressDenied', detail: clientIp };
  }
  const delayMs = refusal?.status === 401 ? readMs(setting(block, 'auth_delay') ?? '0') : 0;
  if (delayMs > 0) await process.sleep(delayMs);
  return refusal;
}

function checkAddress({ block, clientIp }: Exchange): Verdict {
  const rule = findAccessRule(block.access, clientIp);
  if (rule === undefined) return 'unguarded';
  return rule.allows ? 'allowed' : { status: 403 };
}

/** `auth_request`. nginx: ngx_http_auth_request_module. */
async function askForAccess(exchange: Exchange, askSelf: AskSelf): Promise<Verdict> {
  const { block, variables } = exchange;
  const path = setting(block, 'auth_request') ?? 'off';
  if (path === 'off') return 'unguarded';
  const subrequest: Exchange = {
    ...exchange,
    isSubrequest: true,
    isChanged: true,
    method: 'GET',
    path,
    query: '',
    variables: new Map(variables),
  };
  const response = await askSelf(subrequest);
  response.close?.();
  subrequest.sent = response;
  for (const { args } of inherited(block, 'auth_request_set'))
    variables.set(args[0]?.slice(1).toLowerCase() ?? '', await fill(subrequest, args[1] ?? ''));

  const { status } = response;
  if (status >= 200 && status < 300) return 'allowed';
  const challenge = status === 401 ? headerOf(response, 'www-authenticate') : undefined;
  if (status === 401 || status === 403) return { status, headers: challenge ? [['WWW-Authenticate', challenge]] : [] };
  logRequestError(exchange, `auth request unexpected status: ${status} while sending to client`);
  return { status: 500 };
}
