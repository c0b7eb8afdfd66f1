import { connectToServer, noServerError } from '../server/connect.ts';
import { cleanPath, decodeText, encodeText, messageOf, ownValue } from '../../../base/index.ts';
import { type Call, command } from '../command-line/command.ts';
import {
  boolean,
  duration,
  type HttpAnswer,
  integer,
  notSimulated,
  readBy,
  type ServedRequest,
  text,
} from '../../shared/index.ts';
import { fail } from '../errors.ts';
import { logPrefix } from '../server/request-log.ts';

const proxyFlags = {
  'accept-hosts': text('Patterns of host names that may send requests', {
    default: '^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$',
  }),
  'accept-paths': text('Patterns of paths that are passed on', { default: '^.*' }),
  address: text('The address to listen on', { default: '127.0.0.1' }),
  'api-prefix': text('The path under which to serve the API', { default: '/' }),
  'append-server-path': boolean('Add the path of the kubeconfig’s server before each path'),
  'disable-filter': boolean('Accept all requests. Any website that you visit could then use it'),
  keepalive: notSimulated(duration('the period of TCP keep-alive probes is fixed')),
  port: integer('The port to listen on; 0: any free port', { short: 'p', default: 8001 }),
  'reject-methods': text('Patterns of methods that are refused', { default: '^$' }),
  'reject-paths': text('Patterns of paths that are refused', {
    default: '^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach',
  }),
  'unix-socket': text('Listen on this Unix socket instead of a port', { short: 'u', completes: 'file' }),
  www: text('Also serve the files of this folder', { short: 'w', completes: 'file' }),
  'www-prefix': text('The path under which to serve these files', { short: 'P', default: '/static/' }),
  ...readBy({ answerer, filterOf }),
};

type ProxyCall = Call<typeof proxyFlags>;

export const proxy = command({
  name: 'proxy',
  summary: 'Open the API to browsers and curl on this computer',
  usage: '[--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix]',
  description:
    'Open the API to browsers and curl on this computer. Requests to http://127.0.0.1:8001 reach the server with your user’s rights.',
  examples: [
    ['Start the proxy, then open http://localhost:8001/api/v1/pods', 'kubectl proxy'],
    ['On another port', 'kubectl proxy --port=8080'],
  ],
  flags: proxyFlags,
  async run(
    call,
    {
      'unix-socket': socket,
      'disable-filter': disableFilter,
      'reject-paths': rejectPaths,
      'reject-methods': rejectMethods,
      port,
      www,
      address,
      answerer,
    },
  ) {
    const { kubectl } = call;
    const { machine } = kubectl;
    const warn = (message: string) => kubectl.tell(`${logPrefix(machine, 'W')} proxy.go:177] ${message}`);
    if (disableFilter && socket === '')
      await warn('Request filter disabled, your proxy is vulnerable to XSRF attacks, please be cautious');
    else if (!disableFilter && (rejectPaths === '' || rejectMethods === ''))
      await warn('Request filter has been relaxed, your proxy may be vulnerable to attacks, please be cautious');
    if (port !== 8001 && socket !== '') fail('cannot set --unix-socket and --port at the same time');
    if (www !== '' && (await machine.files.stat(www))?.isFolder !== true)
      await warn(`Static file directory ${www} is not a directory`);
    const listener = await machine.serve(socket || address, port, answerer(call));
    const interrupted = new Promise<void>((resolve) => machine.onInterrupt(resolve));
    const { isLab, server } = kubectl.config;
    if (isLab === true && listener.host === '127.0.0.1')
      await machine.guard?.registerLabProxy(listener.port, server.certificateAuthority ?? '');
    await kubectl.print(`Starting to serve on ${socket || `${address}:${listener.port}`}`);
    await interrupted;
    listener.dispose();
    return 130;
  },
});

function answerer(
  {
    'append-server-path': appendServerPath,
    'api-prefix': givenApiPrefix,
    'www-prefix': wwwPrefix,
    www,
    filterOf,
  }: ProxyCall['flags'],
  call: ProxyCall,
): (request: ServedRequest) => Promise<HttpAnswer> {
  const { kubectl } = call;
  const { server, headers: credentials } = kubectl.config;
  if (server.url === '') throw noServerError(kubectl.config, kubectl.machine.errors.t);
  const http = connectToServer(kubectl.machine, kubectl.config);
  const basePath = appendServerPath ? server.url.replace(/^https?:\/\/[^/]*/, '').replace(/\/$/, '') : '';
  const withSlash = (path: string) => (path.endsWith('/') ? path : `${path}/`);
  const [apiPrefix, filePrefix] = [withSlash(givenApiPrefix), withSlash(wwwPrefix)];
  const isAccepted = filterOf();
  return async (request) => {
    const target = request.path.replace(/^https?:\/\/[^/]*/i, '');
    const path = target.replace(/\?.*/s, '');
    if (!path.startsWith('/') || /%(?![\da-f]{2})/i.test(path)) return plain(400, '400 Bad Request');
    const clean = withoutDots(path);
    if (clean !== path) return redirect(clean + target.slice(path.length));
    const isFile = www !== '' && path.startsWith(filePrefix) && filePrefix.length > apiPrefix.length;
    if (isFile) return readFile(call, decodePath(path.slice(filePrefix.length)));
    if (!path.startsWith(apiPrefix)) return plain(404, '404 page not found');
    const apiPath = apiPrefix.startsWith('/api') ? target : `/${target.slice(apiPrefix.length)}`;
    const { host = '', connection: _, ...headers } = request.headers;
    if (!isAccepted(request.method, decodePath(apiPath.replace(/\?.*/s, '')), String(host).replace(/:\d+$/, '')))
      return plain(403, 'Forbidden');
    const hasBody = request.body !== undefined && request.body.length > 0;
    try {
      const answer = await http.send({
        method: request.method,
        path: basePath + apiPath,
        headers: { ...headers, ...credentials },
        signal: request.signal,
        ...(hasBody ? { body: request.body } : {}),
      });
      const { connection: _closes, 'transfer-encoding': _pieces, 'keep-alive': _time, ...kept } = answer.headers;
      return { ...answer, headers: kept };
    } catch (error) {
      await kubectl.tell(
        `${logPrefix(kubectl.machine, 'E')} proxy_server.go:147] Error while proxying request: ${messageOf(error)}`,
      );
      return plain(500, messageOf(error));
    }
  };
}

/** Decodes a path. Bytes that are not UTF-8 don't make it fail, because the filter has to check the whole path. */
const decodePath = (path: string): string =>
  path.replace(/(?:%[\da-f]{2})+/gi, (codes) =>
    decodeText(Uint8Array.from(codes.slice(1).split('%'), (code) => Number.parseInt(code, 16))),
  );

/**
 * The path without `.`, `..` and double slashes. Unlike Go, it also resolves encoded dots: with them, a request could
 * get around the filter.
 */
function withoutDots(path: string): string {
  const dots = path.replace(/(?<=\/)(?:\.|%2e){1,2}(?=\/|$)/gi, (part) => part.replace(/%2e/gi, '.'));
  const clean = cleanPath(dots);
  return dots.endsWith('/') && clean !== '/' ? `${clean}/` : clean;
}

/** Kubernetes: proxy.FilterServer. */
function filterOf({
  'disable-filter': disableFilter,
  'accept-paths': acceptPaths,
  'reject-paths': rejectPaths,
  'accept-hosts': acceptHosts,
  'reject-methods': rejectMethods,
}: ProxyCall['flags']): (method: string, path: string, host: string) => boolean {
  if (disableFilter) return () => true;
  const matcher = (list: string) => {
    const patterns = list === '' ? [] : list.split(',').map((pattern) => new RegExp(pattern));
    return (value: string) => patterns.some((pattern) => pattern.test(value));
  };
  const [isPath, isBadPath] = [matcher(acceptPaths), matcher(rejectPaths)];
  const [isHost, isBadMethod] = [matcher(acceptHosts), matcher(rejectMethods)];
  return (method, path, host) => !isBadPath(path) && !isBadMethod(method) && isPath(path) && isHost(host);
}

const types: Readonly<Record<string, string>> = {
  css: 'text/css; charset=utf-8',
  html: 'text/html; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain; charset=utf-8',
};

async function readFile({ kubectl, flags }: ProxyCall, path: string): Promise<HttpAnswer> {
  const { files } = kubectl.machine;
  if (path.split(/[\\/]/).includes('..')) return plain(400, 'invalid URL path');
  const asked = files.join(flags.www, path);
  const file = (await files.stat(asked))?.isFolder === true ? files.join(asked, 'index.html') : asked;
  const type = ownValue(types, file.split('.').at(-1) ?? '') ?? 'application/octet-stream';
  try {
    return answerWith(200, type, await files.read(file));
  } catch {
    return plain(404, '404 page not found');
  }
}

const plain = (status: number, message: string) =>
  answerWith(status, 'text/plain; charset=utf-8', encodeText(`${message}\n`));

/** Redirects the client to the clean path. Go: http.ServeMux. */
function redirect(location: string): HttpAnswer {
  const answer = plain(301, 'Moved Permanently');
  return { ...answer, headers: { ...answer.headers, location } };
}

const answerWith = (status: number, type: string, bytes: Uint8Array): HttpAnswer => ({
  status,
  statusText: String(status),
  headers: { 'content-type': type, 'content-length': String(bytes.length) },
  body: (async function* () {
    yield bytes;
  })(),
});
