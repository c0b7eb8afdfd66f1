// Files, and the indexes and listings of folders. Apache: the default handler, mod_dir, mod_autoindex.
import { escapeHtml } from '../../base/index.ts';
import { fileBytes, type FileNode, unlessFileError } from '../../linux/kernel/index.ts';
import { contentType, fileErrorOf, httpDate, type HttpResponse } from '../../linux/lib/index.ts';
import { encodePath } from '../encode-path.ts';
import type { Header } from '../response-headers.ts';
import { named, setting } from './parse.ts';
import { optionsOf } from './sections.ts';
import { applying, fail, type Outcome, redirect, type Visit } from './visit.ts';

const allowed: Header = ['Allow', 'GET,POST,OPTIONS,HEAD'];

/** Answers with a file, or for a folder with its index. */
export function serveFile(visit: Visit, file: string): Outcome {
  const { files, method, path } = visit;
  const node = unlessFileError(() => files.find(file))?.node;
  if (node?.kind === 'folder')
    return path.endsWith('/') ? serveFolder(visit, file) : redirect(visit, 301, `${encodePath(path)}/`);
  const error = fileErrorOf(() => files.readFile(file));
  if (error?.code === 'EACCES')
    return fail(visit, 403, 'core', `(13)Permission denied: AH00132: file permissions deny server access: ${file}`);
  const exists = node?.kind === 'file' && !path.endsWith('/');
  const instead = exists ? undefined : fallback(visit);
  if (instead !== undefined) return instead;
  if (method === 'OPTIONS') return { response: { status: 200, headers: [allowed] } };
  if (!['GET', 'HEAD', 'POST'].includes(method)) return { status: 405, headers: [allowed] };
  return exists ? { response: fileResponse(visit, file, node) } : { status: 404 };
}

function fallback(visit: Visit): Outcome | undefined {
  const target = setting(applying(visit), 'fallbackresource') ?? 'disabled';
  const path = target.startsWith('/') ? target : visit.path.replace(/[^/]*$/, '') + target;
  return target.toLowerCase() === 'disabled' || path === visit.path ? undefined : { goTo: path };
}

function serveFolder(visit: Visit, folder: string): Outcome {
  const { config, files, path, scopes } = visit;
  const given = scopes.map(({ directives }) => named(directives, 'directoryindex')).findLast((some) => some.length > 0);
  const has = (module: string) => !config.needsModules || config.modules.has(module);
  const names = has('dir') ? (given?.flatMap(({ args }) => args) ?? ['index.html']) : [];
  const index = names.find(
    (name) => name.startsWith('/') || unlessFileError(() => files.find(`${folder}/${name}`))?.node.kind === 'file',
  );
  if (index !== undefined) return { goTo: index.startsWith('/') ? index : path + index };
  const instead = fallback(visit);
  if (instead !== undefined) return instead;
  if (!config.modules.has('autoindex')) return { status: 404 };
  if (optionsOf(visit).has('indexes')) return listing(visit, folder);
  const problem = `No matching DirectoryIndex (${names.join()}) found, and server-generated directory index forbidden by Options directive`;
  return fail(visit, 403, 'autoindex', `AH01276: Cannot serve directory ${folder}: ${problem}`);
}

/** Leaves out `.ht*`, which the image's configuration denies. Apache leaves out every denied file. */
function listing(visit: Visit, folder: string): Outcome {
  const { files, path } = visit;
  const names = unlessFileError(() => files.list(folder));
  if (names === undefined) return fail(visit, 403, 'autoindex', `AH01275: Can't open directory for index: ${folder}`);
  const rows = names
    .filter((name) => !name.startsWith('.ht'))
    .sort()
    .map((name) => (unlessFileError(() => files.find(`${folder}/${name}`))?.node.kind === 'folder' ? `${name}/` : name))
    .map((name) => `<li><a href="${escapeHtml(encodePath(name))}"> ${escapeHtml(name)}</a></li>\n`);
  const title = `Index of ${escapeHtml(path.replace(/(?<=.)\/$/, ''))}`;
  const body = `<html>\n <head>\n  <title>${title}</title>\n </head>\n <body>\n<h1>${title}</h1>\n<ul>${rows.join('')}</ul>\n</body></html>\n`;
  return { response: { status: 200, headers: [['Content-Type', 'text/html;charset=ISO-8859-1']], body } };
}

function fileResponse(visit: Visit, file: string, node: FileNode): HttpResponse {
  const body = fileBytes(node);
  const tag = `"${body.length.toString(16)}-${Math.floor(node.modifiedAtMs * 1000).toString(16)}"`;
  const hasTag = setting(applying(visit), 'fileetag')?.toLowerCase() !== 'none';
  const headers: readonly Header[] = [
    ['Last-Modified', httpDate(node.modifiedAtMs)],
    ...(hasTag ? [['ETag', tag] as const] : []),
    ['Accept-Ranges', 'bytes'],
    ['Content-Type', mediaType(visit, file)],
  ];
  return { status: 200, headers, body };
}

function mediaType(visit: Visit, file: string): string {
  const directives = applying(visit);
  const endsWith = (ending: string) => file.toLowerCase().endsWith(ending.toLowerCase().replace(/^\.?/, '.'));
  const added = named(directives, 'addtype').findLast(({ args }) => args.slice(1).some(endsWith))?.args[0];
  const type = added ?? contentType(file) ?? 'text/plain';
  const charset = setting(directives, 'adddefaultcharset')?.replace(/^on$/i, 'iso-8859-1') ?? 'off';
  return /^text\/(?:html|plain)$/.test(type) && charset.toLowerCase() !== 'off' ? `${type}; charset=${charset}` : type;
}
