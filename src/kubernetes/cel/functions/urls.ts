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
import { type ParsedUrl, parseRequestUri } from './parse-url.ts';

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
    return typeof url === 'string'
      ? new CelError(`URL parse error during conversion from string: ${url}`)
      : new CelUrl(url);
  },
  isURL: ([text]) => (typeof text === 'string' ? typeof parseRequestUri(text) !== 'string' : undefined),
  getScheme: of((url) => url.scheme),
  getHost: of((url) => url.host),
  getHostname: of((url) => url.hostname),
  getPort: of((url) => url.port),
  getEscapedPath: of((url) => url.escapedPath),
  getQuery: of((url) => ValueMap.from([...url.query].map(([key, values]) => [key, new ValueList(values)] as const))),
};

function of(apply: (url: ParsedUrl) => Value): CelFunction {
  return ([value]) => (value instanceof CelUrl ? apply(value.url) : undefined);
}
