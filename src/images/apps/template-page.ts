import { decodeText, escapeHtml, messageOf } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { parseUrl, sendRequest } from '../../linux/lib/index.ts';
import { type App, htmlPage, readText, text } from './web-app.ts';

/** Marks the request of one page for another. That one asks nobody, so no circle can form. */
const askedByPage = 'x-asked-by-page';

/** The beginning of another server's answer. */
export async function askServer(process: Process, address: string): Promise<string> {
  const url = parseUrl(address);
  if (url === undefined) throw new Error(`${address} is no URL`);
  const headers = [['Host', url.host] as const, [askedByPage, '1'] as const];
  const response = await sendRequest(process, { ...url, method: 'GET', headers });
  const first = await response.body.next().finally(response.close);
  if (response.status >= 400) throw new Error(`${address} answers ${response.status}`);
  return first.done === true ? '' : decodeText(first.value.subarray(0, 4096));
}

/**
 * Answers with the file of /pages that has the request's path, or else with /pages/index. In it stand `{hostname}`,
 * `{client}`, `{$NAME}` for a variable, and `{@NAME}` for the answer of the URL in a variable. A line whose variable is not
 * set is left out.
 */
export const templatePage: App = (process) => async (request) => {
  const own = /^(?:\/\w[\w.-]{0,30}){1,4}$/.test(request.path) ? readText(process, `/pages${request.path}`) : undefined;
  const template = own ?? readText(process, '/pages/index') ?? '';
  const isHtml = template.startsWith('<');
  const valueOf = async (place: string): Promise<string | undefined> => {
    if (place === 'hostname') return process.system.hostname;
    if (place === 'client') return request.remoteIp;
    const value = process.variable(place.slice(1));
    if (value === undefined || place.startsWith('$')) return value;
    if (request.header(askedByPage) !== undefined) return undefined;
    return askServer(process, value).then(
      (answer) => answer.trim(),
      (error) => `not available (${messageOf(error)})`,
    );
  };
  let body = '';
  for (const line of template.split(/^/m)) {
    const parts = line.split(/\{(hostname|client|[$@]\w+)\}/);
    const values = await Promise.all(parts.map((part, index) => (index % 2 === 0 ? part : valueOf(part))));
    if (values.includes(undefined)) continue;
    body += values.map((value = '', index) => (isHtml && index % 2 === 1 ? escapeHtml(value) : value)).join('');
  }
  return isHtml ? { ...htmlPage(''), body } : text(body);
};
