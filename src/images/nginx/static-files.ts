import { fileBytes, FileError, type FileNode, folderName, mayRead } from '../../linux/kernel/index.ts';
import { contentType, httpDate, type HttpResponse } from '../../linux/lib/index.ts';
import { withHeaders } from '../response-headers.ts';
import { inherited, setting } from './block.ts';
import { acceptsGzip } from './compress.ts';
import { describeFileError } from './config-error.ts';
import { encodePath } from '../encode-path.ts';
import type { Exchange } from './exchange.ts';
import { logRequestError } from './logs.ts';
import { type Outcome, redirect } from './error-pages.ts';
import { fill, rootOf } from './variables.ts';

/** Takes the first path of `try_files` that exists. If there is none, returns what its last argument says. */
export async function tryFiles(exchange: Exchange, candidates: readonly string[]): Promise<Outcome | undefined> {
  for (const candidate of candidates.slice(0, -1)) {
    const wantsFolder = candidate.endsWith('/');
    const path = await fill(exchange, wantsFolder ? candidate.slice(0, -1) : candidate);
    if (findFile(exchange, await fileOf(exchange, path))?.node.kind !== (wantsFolder ? 'folder' : 'file')) continue;
    exchange.path = path;
    return undefined;
  }
  const last = await fill(exchange, candidates.at(-1) ?? '');
  if (last === '=404' && candidates[0] === '$uri')
    exchange.finding ??= { reason: 'NoFile', detail: await fileOf(exchange, exchange.path) };
  return last.startsWith('=') ? { status: Number(last.slice(1)) || 404 } : { goTo: last };
}

function refuseMethod(exchange: Exchange, file: string): Outcome {
  exchange.finding ??= { reason: 'StaticFile', detail: file };
  return { status: 405 };
}

/** Answers with a file, or for a folder with its index. */
export async function serveFile(exchange: Exchange): Promise<Outcome> {
  const { block, path, query } = exchange;
  const suffix = query === '' ? '' : `?${query}`;
  const file = await fileOf(exchange, path);
  const found = findFile(exchange, file);
  if (found?.node.kind === 'folder') {
    if (!path.endsWith('/')) return redirect(exchange, 301, `${encodePath(path)}/${suffix}`);
    const names = inherited(block, 'index').flatMap(({ args }) => args);
    const index = (names.length > 0 ? names : ['index.html']).find(
      (name) => findFile(exchange, `${found.path}/${name}`)?.node.kind === 'file',
    );
    if (index !== undefined) return { goTo: path + index + suffix };
    if (setting(block, 'autoindex') === 'on') return listing(exchange, found.path);
    logRequestError(exchange, `directory index of "${file}" is forbidden`);
    exchange.finding ??= { reason: 'NoFile', detail: file + (names[0] ?? 'index.html') };
    return { status: 403 };
  }
  if (!['GET', 'HEAD', 'POST'].includes(exchange.method)) return refuseMethod(exchange, file);
  const mode = exchange.method === 'POST' ? 'off' : (setting(block, 'gzip_static') ?? 'off');
  const packed = mode === 'off' ? undefined : findFile(exchange, `${file}.gz`);
  const varies = packed !== undefined && mode === 'on' && setting(block, 'gzip_vary') === 'on';
  if (packed?.node.kind === 'file' && (mode === 'always' || acceptsGzip(exchange, { status: 200 }))) {
    if (!workerMayRead(exchange, `${file}.gz`)) return { status: 403 };
    const response = fileResponse(exchange, packed.path, packed.node, varies);
    return { response: withHeaders(response, [['Content-Encoding', 'gzip']]) };
  }
  if (found === undefined && exchange.process.system.files.isHidden(file) && !workerMayRead(exchange, file))
    return { status: 403 };
  if (found?.node.kind !== 'file' || path.endsWith('/')) {
    if (setting(block, 'log_not_found') !== 'off')
      logRequestError(exchange, `open() "${file}" failed (2: No such file or directory)`);
    exchange.finding ??= { reason: 'NoFile', detail: file };
    return { status: 404 };
  }
  if (!workerMayRead(exchange, file)) return { status: 403 };
  if (exchange.method === 'POST') return refuseMethod(exchange, file);
  return { response: fileResponse(exchange, found.path, found.node, varies) };
}

function fileResponse(exchange: Exchange, path: string, node: FileNode, varies: boolean): HttpResponse {
  exchange.process.system.files.onAccess?.('opened', path);
  const body = fileBytes(node);
  const tag = `"${Math.floor(node.modifiedAtMs / 1000).toString(16)}-${body.length.toString(16)}"`;
  const headers = [
    ['Content-Type', mediaType(exchange)],
    ['Last-Modified', httpDate(node.modifiedAtMs)],
    ...(varies ? [['Vary', 'Accept-Encoding'] as const] : []),
    ...(setting(exchange.block, 'etag') === 'off' ? [] : [['ETag', tag] as const]),
    ['Accept-Ranges', 'bytes'],
  ] as const;
  return { status: 200, headers, body };
}

/** The Content-Type for the request's path, by `types` and `default_type`. */
export function mediaType({ block, path }: Exchange): string {
  const tables = inherited(block, 'types');
  const extension = /\.([^./]*)$/.exec(path)?.[1]?.toLowerCase() ?? '';
  const listed = tables.flatMap((table) => table.block ?? []).findLast(({ args }) => args.includes(extension));
  // The image's mime.types is short, and stands for all usual types. Without any table, nginx knows three.
  const isUsual =
    tables.length === 0
      ? ['html', 'gif', 'jpg'].includes(extension)
      : tables.some(({ file }) => file.endsWith('mime.types'));
  return listed?.name ?? (isUsual ? contentType(path) : undefined) ?? setting(block, 'default_type') ?? 'text/plain';
}

/** True if the workers' user may enter a file's folders and read it. Otherwise logs why not. */
export function workerMayRead(exchange: Exchange, file: string): boolean {
  const {
    process: { system },
    config,
  } = exchange;
  const { worker } = config.runtime;
  const files = worker !== undefined && config.hasWorkers ? system.files.asUser(worker) : system.files;
  try {
    const { path } = files.get(file);
    files.checkAccess(path, mayRead);
    for (let folder = folderName(path); folder !== '/'; folder = folderName(folder)) files.checkAccess(folder, 1);
    return true;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    logRequestError(exchange, `open() "${file}" failed (${describeFileError(error)})`);
    return false;
  }
}

/** A file or a folder of the container. Undefined if there is none. */
export function findFile({ process }: Exchange, path: string) {
  try {
    return process.system.files.find(path.replace(/\/{2,}/g, '/').replace(/\/$/, '') || '/');
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return undefined;
  }
}

/** Where a request's path is in the container. */
async function fileOf(exchange: Exchange, path: string): Promise<string> {
  const { block } = exchange;
  const alias = setting(block, 'alias');
  if (alias === undefined) return (await fill(exchange, rootOf(exchange))) + path;
  const rest = block.pattern !== undefined ? '' : path.startsWith(block.path) ? path.slice(block.path.length) : path;
  return (await fill(exchange, alias)) + rest;
}

function listing(exchange: Exchange, folder: string): Outcome {
  const { path } = exchange;
  const rows = exchange.process.system.files.list(folder).map((name) => {
    const shown = findFile(exchange, `${folder}/${name}`)?.node.kind === 'folder' ? `${name}/` : name;
    return `<a href="${shown}">${shown}</a>\r\n`;
  });
  const body = `<html>\r\n<head><title>Index of ${path}</title></head>\r\n<body>\r\n<h1>Index of ${path}</h1><hr><pre><a href="../">../</a>\r\n${rows.join('')}</pre><hr></body>\r\n</html>\r\n`;
  return { response: { status: 200, headers: [['Content-Type', 'text/html']], body } };
}
