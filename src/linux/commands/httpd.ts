import { serverText } from '../../base/index.ts';
import { DeviceFile, type Process, resolvePath, unlessFileError } from '../kernel/index.ts';
import { NetworkError } from '../kernel/net/errors.ts';
import { defineCommand, flag, unsupported } from '../lib/command/index.ts';
import { errorText } from '../lib/error-messages.ts';
import { contentType } from '../lib/http/content-type.ts';
import { httpDate, statusTexts } from '../lib/http/http-message.ts';
import { type HttpRequest, type HttpResponse, type HttpServerOptions, serveHttp } from '../lib/http/http-server.ts';

const onlyFiles = serverText(
  "httpd: this lab's httpd only serves files, without CGI or httpd.conf. Use nginx, or a real Docker or cluster.",
);

/** busybox's httpd. */
export const httpd = defineCommand({
  summary: 'Serve the files of a folder over HTTP',
  flags: {
    staysInForeground: flag.boolean('-f', 'Stay in the foreground'),
    verbosity: flag.count('-v', 'Log the status of each response. Twice: also its path'),
    listenAt: flag.text('-p PORT', 'Listen on PORT or IP:PORT (default: 80)'),
    home: flag.text('-h FOLDER', 'Serve this folder (default: the current one)'),
    refused: flag.inOrder({
      '-c': flag.text('-c FILE', 'Not available: a configuration'),
      '-r': flag.text('-r REALM', 'Not available: authentication'),
      '-u': flag.text('-u USER', 'Not available: another user'),
      '-i': flag.boolean('-i', 'Not available: inetd mode'),
      '-d, -e or -m': flag.text('-d -e -m TEXT', 'Not available: decode, encode or hash a text'),
    }),
  },
  async run(process, { staysInForeground, verbosity, listenAt = '80', home = '.', refused }) {
    if (refused[0] !== undefined) throw unsupported(refused[0].name);
    const { system, args, environment } = process;
    const root = process.path(home);
    const kind = system.tryFind(root)?.kind;
    if (kind !== 'folder')
      return process.complain(
        `httpd: can't change directory to '${home}': ${kind ? 'Not a directory' : 'No such file or directory'}`,
      );
    const [, host, port] = /^(?:([\d.]+|localhost):|\[::\]:)?(\d+)$/.exec(listenAt) ?? [];
    if (!(Number(port) > 0 && Number(port) < 65_536)) return process.complain(`httpd: bad address '${listenAt}'`);
    // A configuration may protect files with a password, so it must not be ignored.
    if (system.tryFind('/etc/httpd.conf') ?? system.tryFind(`${root}/httpd.conf`)) return process.complain(onlyFiles);

    const files = [new DeviceFile(), new DeviceFile(), new DeviceFile()];
    const server = staysInForeground
      ? process
      : system.spawn(() => 'resident', { args, environment, workingFolder: root, files, parent: process });
    try {
      const address = host === 'localhost' ? '127.0.0.1' : host;
      serveHttp(server, Number(port), { ...serverOptions(server, root, verbosity), address });
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      if (!staysInForeground) server.signal('KILL');
      return process.complain(`httpd: bind: ${errorText(error)}`);
    }
    return staysInForeground ? process.exited : 0;
  },
});

function serverOptions(server: Process, root: string, verbosity: number): HttpServerOptions {
  return {
    commonHeaders: () => [['Date', httpDate(server.system.nowMs())]],
    errorResponse: errorPage,
    handle(request) {
      const response = respond(server, root, request);
      const client = `${request.remoteIp}:${request.remotePort}`;
      if (verbosity > 1) server.post(2, `${client}: url:${request.path}\n`);
      if (verbosity > 0) server.post(2, `${client}: response:${response.status}\n`);
      return { ...response, endsConnection: true };
    },
  };
}

function respond({ system }: Process, root: string, { method, path, target, query }: HttpRequest): HttpResponse {
  if (!path.startsWith('/') || leavesRoot(path)) return errorPage(400);
  const asked = resolvePath('/', path);
  const node = system.tryFind(root + asked);
  if (node !== undefined && (asked.startsWith('/cgi-bin/') || isConfigured(asked))) return errorPage(501, onlyFiles);
  if (node?.kind === 'folder' && !path.endsWith('/'))
    return { status: 302, headers: [['Location', `${target.split('?', 1)[0]}/${query && `?${query}`}`]] };
  if (method !== 'GET' && method !== 'HEAD') return errorPage(501);

  const file = root + asked + (path.endsWith('/') ? '/index.html' : '');
  const body = unlessFileError(() => system.files.readFile(file));
  if (body === undefined) return errorPage(404);
  const type = contentType(file);
  return { status: 200, headers: type === undefined ? [] : [['Content-type', type]], body };

  /** Each folder on the way may have an httpd.conf of its own. */
  function isConfigured(below: string): boolean {
    const parts = below.split('/');
    return parts.some((_, index) => system.tryFind(`${root}${parts.slice(0, index + 1).join('/')}/httpd.conf`));
  }
}

function leavesRoot(path: string): boolean {
  let depth = 0;
  for (const part of path.split('/')) {
    if (part !== '' && part !== '.') depth += part === '..' ? -1 : 1;
    if (depth < 0) return true;
  }
  return false;
}

const explanations: ReadonlyMap<number, string> = new Map([
  [400, 'Unsupported method'],
  [404, 'The requested URL was not found'],
  [501, 'The requested method is not recognized'],
]);

function errorPage(status: number, text = explanations.get(status) ?? ''): HttpResponse {
  const title = `${status} ${statusTexts.get(status)}`;
  const body = `<HTML><HEAD><TITLE>${title}</TITLE></HEAD>\n<BODY><H1>${title}</H1>\n${text}\n</BODY></HTML>\n`;
  return { status, headers: [['Content-type', 'text/html']], body };
}
