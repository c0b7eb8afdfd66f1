import { addTo } from '../../../base/index.ts';
import { parseRequestUri, splitUrlHost } from '../../../formats/index.ts';
import { objectType } from '../types.ts';
import {
  CelError,
  CelOpaque,
  noSuchOverload,
  type Value,
  ValueList,
  ValueMap,
  type CelFunction,
} from '../values/value.ts';

/** The parts of a URL that CEL's functions return. */
interface ParsedUrl {
  readonly text: string;
  readonly scheme: string;
  /** With port. */
  readonly host: string;
  /** Still escaped. Empty in an opaque URL such as `mailto:a@b`. */
  readonly path: string;
  readonly query: string;
}

const type = objectType('kubernetes.URL');

class CelUrl extends CelOpaque {
  override readonly type = type;
  readonly url: ParsedUrl;

  constructor(url: ParsedUrl) {
    super();
    this.url = url;
  }

  override equals(other: Value): Value {
    return other instanceof CelUrl ? this.url.text === other.url.text : noSuchOverload;
  }
}

/** Functions of URLs. Kubernetes: apiserver/pkg/cel/library/urls.go. */
export const urlFunctions: Readonly<Record<string, CelFunction>> = {
  url: ([text]) => {
    if (typeof text !== 'string') return undefined;
    const url = parseRequestUri(text);
    if ('problem' in url) return new CelError(`URL parse error during conversion from string: ${url.problem}`);
    const isOpaque = url.scheme !== '' && !url.path.startsWith('/');
    return new CelUrl({ ...url, text, path: isOpaque ? '' : url.path });
  },
  isURL: ([text]) => (typeof text === 'string' ? !('problem' in parseRequestUri(text)) : undefined),
  getScheme: of((url) => url.scheme),
  getHost: of((url) => url.host),
  getHostname: of((url) => splitUrlHost(url.host).hostname),
  getPort: of((url) => splitUrlHost(url.host).port),
  getEscapedPath: of((url) => escapedPath(url.path)),
  getQuery: of((url) =>
    ValueMap.from([...queryOf(url.query)].map(([key, values]) => [key, new ValueList(values)] as const)),
  ),
};

function of(apply: (url: ParsedUrl) => Value): CelFunction {
  return ([value]) => (value instanceof CelUrl ? apply(value.url) : undefined);
}

/** Escapes the characters that a path must not contain. */
function escapedPath(path: string): string {
  if (/^(?:[A-Za-z0-9\-._~!$&'()*+,;=:@/[\]]|%[0-9a-fA-F]{2})*$/.test(path)) return path;
  return path.replace(/%[0-9a-fA-F]{2}|[^]/gu, (part) =>
    /^(?:%..|[A-Za-z0-9\-._~$&+,/:;=@])$/.test(part) ? part : encodeURIComponent(part),
  );
}

function queryOf(text: string): ReadonlyMap<string, readonly string[]> {
  const query = new Map<string, string[]>();
  for (const pair of text.split('&')) {
    if (pair === '' || pair.includes(';')) continue;
    const equals = pair.indexOf('=');
    const key = decode(equals < 0 ? pair : pair.slice(0, equals));
    const value = decode(equals < 0 ? '' : pair.slice(equals + 1));
    if (key !== undefined && value !== undefined) addTo(query, key, value);
  }
  return query;
}

function decode(text: string): string | undefined {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return undefined;
  }
}
