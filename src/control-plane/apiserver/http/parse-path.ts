/** The parts of an API path, whether it exists or not. Kubernetes: endpoints/request, RequestInfoFactory. */
export type ParsedPath = ResourcePath | OtherPath;

export interface ResourcePath {
  readonly isResource: true;
  readonly group: string;
  readonly version: string;
  /** '' if the path has no namespace. */
  readonly namespace: string;
  readonly resource: string;
  readonly name: string;
  readonly subresource: string;
  /** The rest of the path after the subresource, with its first slash, or ''. Only proxies use it. */
  readonly rest: string;
  /** True for the path /api/v1/watch/…, which old clients use. */
  readonly deprecatedWatch: boolean;
}

export interface OtherPath {
  readonly isResource: false;
  readonly path: string;
}

/** Splits a path without a URL object, in about 0.1 µs. Returns undefined if the percent-encoding is invalid. */
export function parsePath(path: string): ParsedPath | undefined {
  let start: number; // where the group and version start
  let group: string;
  let version: string;
  if (path.startsWith('/api/')) {
    const end = path.indexOf('/', 5);
    if (end < 0) return { isResource: false, path };
    group = '';
    version = path.slice(5, end);
    start = end + 1;
  } else if (path.startsWith('/apis/')) {
    const groupEnd = path.indexOf('/', 6);
    if (groupEnd < 0) return { isResource: false, path };
    const versionEnd = path.indexOf('/', groupEnd + 1);
    if (versionEnd < 0) return { isResource: false, path };
    group = path.slice(6, groupEnd);
    version = path.slice(groupEnd + 1, versionEnd);
    start = versionEnd + 1;
  } else {
    return { isResource: false, path };
  }
  let part = partAt(path, start);
  let deprecatedWatch = false;
  if (part === 'watch' && start + 6 < path.length) {
    deprecatedWatch = true;
    start += 6;
    part = partAt(path, start);
  }
  if (part === '') return { isResource: false, path };

  let namespace = '';
  let resource = part;
  let next = start + part.length + 1;
  if (part === 'namespaces' && next < path.length) {
    const name = partAt(path, next);
    const afterName = next + name.length + 1;
    const third = afterName < path.length ? partAt(path, afterName) : '';
    namespace = name;
    // namespaces/NAME, namespaces/NAME/status and namespaces/NAME/finalize are for the Namespace itself. Everything
    // else is in the namespace.
    if (third !== '' && third !== 'status' && third !== 'finalize') {
      resource = third;
      next = afterName + third.length + 1;
    }
  }
  const name = next < path.length ? partAt(path, next) : '';
  next += name.length + 1;
  const subresource = name !== '' && next < path.length ? partAt(path, next) : '';
  next += subresource.length;
  const rest = subresource !== '' ? path.slice(next) : '';
  const parsed: ResourcePath = {
    isResource: true,
    group,
    version,
    namespace,
    resource,
    name,
    subresource,
    rest,
    deprecatedWatch,
  };
  return path.includes('%') ? decoded(parsed) : parsed;
}

function partAt(path: string, start: number): string {
  const end = path.indexOf('/', start);
  return end < 0 ? path.slice(start) : path.slice(start, end);
}

function decoded(path: ResourcePath): ResourcePath | undefined {
  try {
    return {
      ...path,
      namespace: decodeURIComponent(path.namespace),
      resource: decodeURIComponent(path.resource),
      name: decodeURIComponent(path.name),
      subresource: decodeURIComponent(path.subresource),
    };
  } catch {
    return undefined;
  }
}
