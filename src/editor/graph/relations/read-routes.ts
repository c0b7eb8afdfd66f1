import type { RouteRule } from './links.ts';
import { listAt, scalarText, stringAt } from './read-fields.ts';

/** Of the rules that lead from one object to one Service. */
export const routeRulesMax = 100;

/** The requests that an Ingress or a route sends to a backend. field: the path of the backend's name. */
export function routeRulesAt(object: unknown, field: string, backend: unknown): readonly RouteRule[] {
  const port = stringAt(backend, 'port') || stringAt(backend, 'port.number') || stringAt(backend, 'port.name');
  const [ruleIndex, pathIndex = 0] = (field.match(/\d+/g) ?? []).map(Number);
  if (ruleIndex === undefined) return [{ host: '*', path: '', port }]; // the default backend
  const rule = listAt(object, 'spec.rules')[ruleIndex];
  if (!field.includes('backendRefs'))
    return [
      { host: stringAt(rule, 'host'), path: stringAt(listAt(rule, 'http.paths')[pathIndex], 'path') || '/', port },
    ];
  const [first, second] = listAt(object, 'spec.hostnames');
  const host = scalarText(first) + (second === undefined ? '' : ',…');
  const paths = listAt(rule, 'matches').slice(0, routeRulesMax).map(pathOfMatch);
  return (paths.length === 0 ? ['/'] : [...new Set(paths)]).map((path) => ({ host, path, port }));
}

/** A gRPC method is a path too. */
const pathOfMatch = (match: unknown): string =>
  stringAt(match, 'path.value') ||
  `/${[stringAt(match, 'method.service'), stringAt(match, 'method.method')].filter(Boolean).join('/')}`;

/** `shop.localhost/api → 80`. */
export const routeRuleText = ({ host, path, port }: RouteRule): string => `${host}${path}${port && ` → ${port}`}`;
