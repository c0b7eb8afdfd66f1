import { labDialPath } from '../../../formats/index.ts';
import type { Verb } from '../../../kubernetes/client/index.ts';
import { type Asked, IncomingCall, isForMany } from '../call.ts';
import { newBadRequest } from '../errors.ts';
import type { ResourceTable } from '../served-resources.ts';
import type { Exchange } from './exchange.ts';
import { parsePath, type ResourcePath } from './parse-path.ts';
import { booleanParameter, parseQuery, type QueryParameters, textParameter } from './query.ts';

/** These subresources are connections to a kubelet or a program, not objects. */
const connections: ReadonlySet<string | undefined> = new Set(['log', 'exec', 'attach', 'portforward', 'proxy']);

/** Stands for the user until authentication has found one. No rule can name it. */
const nobody = { name: '', groups: [] };

/** The record of a request that came over HTTP. Its query and body are decoded when it is served. */
export class HttpCall extends IncomingCall {
  readonly exchange: Exchange;
  readonly urlPath: string;
  readonly parameters: QueryParameters;
  /** The rest of the path after the subresource, with its first slash, or ''. Only proxies use it. */
  readonly rest: string;
  /** Watches, logs and streams have no deadline, also those of aggregated servers. */
  readonly isLongRunning: boolean;

  constructor(asked: Asked, exchange: Exchange, urlPath: string, parameters: QueryParameters, rest: string) {
    super(nobody, asked, true);
    this.exchange = exchange;
    this.userAgent = exchange.headers['user-agent'] ?? '';
    this.urlPath = urlPath;
    this.parameters = parameters;
    this.rest = rest;
    this.isLongRunning =
      asked.path === labDialPath ||
      (asked.path?.startsWith('/debug/pprof/') ?? (asked.verb === 'watch' || connections.has(asked.subresource)));
  }

  /** True for a connection to a pod, Service or node. The registry does not know these subresources. */
  get isConnection(): boolean {
    if (!connections.has(this.subresource)) return false;
    return this.definition?.subresources.some(({ name }) => name === this.subresource) === true;
  }
}

/** Makes the record from the URL. Throws 400 if it can't be read. Kubernetes: RequestInfoFactory. */
export function readCall(resources: ResourceTable, exchange: Exchange): HttpCall {
  const { target, method, headers } = exchange;
  const mark = target.indexOf('?');
  const urlPath = mark < 0 ? target : target.slice(0, mark);
  const parsed = parsePath(urlPath);
  if (parsed === undefined) throw newBadRequest('invalid URL escape in the path');
  const parameters = parseQuery(mark < 0 ? '' : target.slice(mark + 1));
  if (!parsed.isResource) {
    const asked = { verb: method.toLowerCase(), group: '', version: '', resource: '', path: urlPath };
    return new HttpCall(asked, exchange, urlPath, parameters, '');
  }
  const { group, version, resource, namespace, name, rest } = parsed;
  const verb = verbOf(method, parsed, parameters);
  const subresource = parsed.subresource || undefined;
  const command = typeof headers['kubectl-command'] === 'string' ? headers['kubectl-command'] : undefined;
  const asked = { verb, group, version, resource, subresource, namespace, name, command };
  const call = new HttpCall(asked, exchange, urlPath, parameters, rest);
  call.endpoint = resources.find(group, version, resource);
  // The stages need the selector already. The other options may be wrong, which is reported later.
  const fieldSelector = isForMany(verb) ? textParameter(parameters, 'fieldSelector') : undefined;
  if (fieldSelector) call.query = { fieldSelector };
  return call;
}

/** '' for a method that has no verb. */
function verbOf(method: string, path: ResourcePath, parameters: QueryParameters): Verb | '' {
  switch (method) {
    case 'GET':
    case 'HEAD':
      if (path.deprecatedWatch) return 'watch';
      if (path.name !== '') return 'get';
      return parameters.size > 0 && booleanParameter(parameters, 'watch') === true ? 'watch' : 'list';
    case 'POST':
      return 'create';
    case 'PUT':
      return 'update';
    case 'PATCH':
      return 'patch';
    case 'DELETE':
      return path.name === '' ? 'deletecollection' : 'delete';
    default:
      return '';
  }
}
