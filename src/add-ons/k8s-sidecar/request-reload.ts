import { messageOf } from '../../base/index.ts';
import type { AddOnContext } from '../shared/define-add-on.ts';
import { basicAuthorization, createHttpClient } from '../shared/http-client.ts';

const retriesMax = 5;
const timeoutMs = 10_000;

/** Calls REQ_URL, if it is set, and logs the outcome. It retries, because the main container may still be starting. */
export async function requestReload({ process, log }: AddOnContext): Promise<void> {
  const read = (name: string): string => process.variable(`REQ_${name}`) ?? '';
  if (read('URL') === '') return;
  const method = read('METHOD') || 'GET';
  const login = read('USERNAME') === '' ? [] : [basicAuthorization(read('USERNAME'), read('PASSWORD'))];
  const request = {
    url: read('URL'),
    method,
    headers: [...login, ['Content-Type', 'application/json'] as const],
    tls: { isInsecure: read('SKIP_TLS_VERIFY') === 'true' },
    ...(method === 'POST' && { body: read('PAYLOAD') }),
  };

  for (let retries = 0; ; retries++) {
    try {
      const { status, body } = await createHttpClient(process).fetch(request, timeoutMs);
      return log(`${method} request sent to ${request.url}. Response: ${status} ${body.slice(0, 300).trim()}`);
    } catch (error) {
      if (retries === retriesMax) return log(messageOf(error));
    }
    await process.sleep(1000 * 2 ** retries);
  }
}
