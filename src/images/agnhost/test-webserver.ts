import { escapeHtml } from '../../base/index.ts';
import { FileError, type FileSystem, resolvePath } from '../../linux/kernel/index.ts';
import {
  contentType,
  defineSubcommand,
  flag,
  type HttpRequest,
  type HttpResponse,
  sniffContentType,
} from '../../linux/lib/index.ts';
import { serve, text } from '../apps/web-app.ts';
import { lenient } from '../apps/lenient-command.ts';

const readAccess = 4;

/** test-webserver: serves the container's files from its root folder. Go: http.FileServer. */
export const testWebserver = defineSubcommand(
  lenient({
    summary: "Serve the container's files over HTTP",
    flags: {
      port: flag.text('--port PORT', 'The port (default: 80)'),
    },
    run(process, { port }) {
      return serve(process, Number(port ?? '80'), (request) => {
        try {
          return servePath(process.system.files, request);
        } catch (error) {
          if (!(error instanceof FileError)) throw error;
          return error.code === 'EACCES' ? text('403 Forbidden\n', 403) : text('404 page not found\n', 404);
        }
      });
    },
  }),
);

function servePath(files: FileSystem, request: HttpRequest): HttpResponse {
  const path = resolvePath('/', request.path);
  if (files.get(path).node.kind !== 'folder') return serveFile(files, path);
  if (!request.path.endsWith('/')) {
    const name = encodeURIComponent(request.path.split('/').at(-1) ?? '');
    return { status: 301, headers: [['Location', `${name}/${request.query && `?${request.query}`}`]] };
  }
  const index = resolvePath(path, 'index.html');
  return files.find(index)?.node.kind === 'file' ? serveFile(files, index) : listFolder(files, path);
}

function serveFile(files: FileSystem, path: string): HttpResponse {
  const body = files.readFile(path);
  return { status: 200, headers: [['Content-Type', contentType(path) ?? sniffContentType(body)]], body };
}

function listFolder(files: FileSystem, path: string): HttpResponse {
  files.checkAccess(path, readAccess);
  const links = files.list(path).map((name) => {
    const slash = files.find(resolvePath(path, name), false)?.node.kind === 'folder' ? '/' : '';
    return `<a href="${encodeURIComponent(name)}${slash}">${escapeHtml(name)}${slash}</a>\n`;
  });
  return {
    status: 200,
    headers: [['Content-Type', 'text/html; charset=utf-8']],
    body: `<pre>\n${links.join('')}</pre>\n`,
  };
}
