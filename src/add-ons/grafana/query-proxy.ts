import { messageOf } from '../../base/index.ts';
import type { HttpClient } from '../shared/http-client.ts';
import type { DataSource } from './data-sources.ts';

const readOnlyPaths = /^(?:query|query_range|series|labels|label\/\w+\/values|status\/(?:config|buildinfo))$/;
const timeoutMs = 30_000;

/** Asks a Prometheus from the pod. `path` is below /api/v1/. Never rejects: a failure has the form of Prometheus' errors. */
export async function queryDataSource(
  http: HttpClient,
  { type, url, connection }: DataSource,
  path: string,
  parameters: URLSearchParams,
): Promise<{ readonly status: number; readonly body: string }> {
  const failure = (status: number, error: string): { status: number; body: string } => ({
    status,
    body: JSON.stringify({ status: 'error', error }),
  });
  if (type !== 'prometheus') return failure(501, `the lab cannot query a data source of the type ${type}`);
  if (!readOnlyPaths.test(path)) return failure(403, 'only queries are passed on to a data source');

  const target = `${url.replace(/\/$/, '')}/api/v1/${path}`;
  // With many values of a variable, a query is too long for a URL.
  const request = path.startsWith('query')
    ? { url: target, method: 'POST', body: `${parameters}` }
    : { url: `${target}?${parameters}` };
  const headers = [...connection.headers, ['Content-Type', 'application/x-www-form-urlencoded'] as const];
  try {
    const answer = await http.fetch({ ...request, headers, tls: connection.tls }, timeoutMs);
    // The browser takes 401 for the end of its own session.
    if (answer.status !== 401 && /^\s*\{\s*"(status|data)"/.test(answer.body)) return answer;
    return failure(502, `${target} answered with the status ${answer.status}, and not as a Prometheus`);
  } catch (error) {
    return failure(502, messageOf(error));
  }
}
