/** Reads a registry on a server. OCI: distribution-spec; Docker: token authentication. */
import { decodeText, fieldsOf, objectsOf, textOf, withoutControls } from '../../../base/index.ts';
import type { Downloaded, Machine } from '../../shared/index.ts';
import { chartLimits } from '../chart/archive.ts';
import { fail } from '../errors.ts';
import { fetchAny, statusHint } from '../repository/repository-client.ts';
import type { Repository } from '../repository/saved-repositories.ts';
import {
  indexType,
  looseVersion,
  manifestType,
  parseTags,
  pullChart,
  type Pulled,
  type Reference,
  type Registry,
} from './registry.ts';

const documentBytesMax = 4 * 1024 ** 2;
const errorBytesMax = 8 * 1024;
const tagPagesMax = 200;
/** The waits before each further try. oras-go: registry/remote/retry, DefaultPolicy. */
const retryWaitsMs = [250, 500, 1000, 2000, 3000];
const retryWaitMsMax = 3000;
const fitsInHeader = /^[ -~]+$/;

/** How to reach a registry. Its password is used if `repository` has an oci:// address, or the registry's server. */
export interface RegistryAccess {
  readonly repository: Repository;
  readonly isPlainHttp: boolean;
}

/** Gets a chart from the host of its reference. That never gets a saved login, because those are the lab's. */
export function pullFromServer(
  machine: Machine,
  reference: Reference,
  range: string,
  access: RegistryAccess,
): Promise<Pulled> {
  const version = reference.version || (looseVersion.test(range) ? range : '');
  return pullChart(remoteRegistry(machine, reference, access), { ...reference, version }, range);
}

function remoteRegistry(machine: Machine, reference: Reference, access: RegistryAccess): Registry {
  const [host, ...names] = reference.repository.split('/');
  const name = names.join('/') || fail('invalid reference: missing registry or repository');
  const origin = `${access.isPlainHttp ? 'http' : 'https'}://${host === 'docker.io' ? 'registry-1.docker.io' : host}`;
  const loginAt = (url: string): Repository =>
    access.repository.url.startsWith('oci://') ? { ...access.repository, url } : access.repository;
  let token: Readonly<Record<string, string>> = {};

  async function get(path: string): Promise<Downloaded | undefined> {
    const url = `${origin}/v2/${name}/${path}`;
    const bytesMax = path.startsWith('blobs/') ? chartLimits.chartBytes : documentBytesMax;
    const accept = `${manifestType}, ${indexType}, */*`;
    const send = (): Promise<Downloaded> =>
      fetchWithRetries(machine, loginAt(url), { url, bytesMax, errorBytesMax, headers: { accept, ...token } });
    let answer = await send();
    const tokenUrl = answer.status === 401 ? findTokenUrl(answer, name) : undefined;
    if (tokenUrl !== undefined) {
      if (!access.isPlainHttp && !tokenUrl.startsWith('https:')) fail(`${tokenUrl} does not use HTTPS`);
      token = { authorization: `Bearer ${await fetchToken(machine, loginAt(tokenUrl), tokenUrl)}` };
      answer = await send();
    }
    return answer.status === 404 ? undefined : expectOk(url, answer);
  }

  async function listTags(): Promise<readonly string[] | undefined> {
    const pages: (readonly string[])[] = [];
    for (let query: string | undefined = ''; query !== undefined;) {
      if (pages.length === tagPagesMax) fail(`${reference.repository} has more than ${tagPagesMax} pages of tags`);
      const page = await get(`tags/list${query}`);
      if (page === undefined) return undefined;
      pages.push(parseTags(page.bytes));
      query = /^<[^?>]*(\?[^>]*)>/.exec(page.headers['link'] ?? '')?.[1];
    }
    return pages.flat();
  }

  return { read: async (path) => (await get(path))?.bytes, listTags, choosesOnlyExactTags: true };
}

/** Asks again while the server is busy or fails. Resolves with its last answer. */
async function fetchWithRetries(...[machine, ...request]: Parameters<typeof fetchAny>): Promise<Downloaded> {
  for (const usualMs of retryWaitsMs) {
    const answer = await fetchAny(machine, ...request);
    const { status, headers } = answer;
    const mayPass = status === 408 || status === 429 || status >= 500;
    if (!mayPass) return answer;
    const askedMs = status === 429 ? Number(headers['retry-after']) * 1000 : 0;
    await machine.clock.sleep(askedMs > 0 ? Math.min(askedMs, retryWaitMsMax) : usualMs);
  }
  return fetchAny(machine, ...request);
}

/** Registries want a token also for public charts. Undefined if the challenge names no server. */
function findTokenUrl({ headers }: Downloaded, name: string): string | undefined {
  const challenge = headers['www-authenticate'] ?? '';
  const field = (key: string): string => new RegExp(`\\b${key}="([^"]*)"`).exec(challenge)?.[1] ?? '';
  if (!/^bearer /i.test(challenge) || !URL.canParse(field('realm'))) return undefined;
  const address = new URL(field('realm'));
  address.searchParams.set('scope', field('scope') || `repository:${name}:pull`);
  if (field('service') !== '') address.searchParams.set('service', field('service'));
  return address.href;
}

async function fetchToken(machine: Machine, repository: Repository, url: string): Promise<string> {
  const { bytes } = expectOk(url, await fetchWithRetries(machine, repository, { url, bytesMax: documentBytesMax }));
  const token = parseToken(bytes);
  return fitsInHeader.test(token) ? token : fail(`${new URL(url).origin} has sent no token`);
}

/** The token in a token server's answer, or ''. */
function parseToken(bytes: Uint8Array): string {
  try {
    const fields = fieldsOf(JSON.parse(decodeText(bytes)));
    return textOf(fields['access_token']) || textOf(fields['token']);
  } catch {
    return ''; // the parser's error could quote the token
  }
}

function expectOk(url: string, answer: Downloaded): Downloaded {
  if (answer.status === 200) return answer;
  const said = parseErrors(answer.bytes);
  const status = said === '' ? answer.statusText.replace(' ', ': ') : `${answer.status}: ${said}`;
  return fail(`GET "${url}": response status code ${status}`, statusHint(answer.status));
}

/** The registry's own words, such as `toomanyrequests: slow down`, or ''. oras-go: registry/remote/errcode. */
function parseErrors(bytes: Uint8Array): string {
  try {
    const texts = objectsOf(fieldsOf(JSON.parse(decodeText(bytes)))['errors']).map(({ code, message }) =>
      [textOf(code).toLowerCase().replaceAll('_', ' '), textOf(message)].filter(Boolean).join(': '),
    );
    return withoutControls(texts.join('; '));
  } catch {
    return ''; // a proxy may answer with a page
  }
}
