import type { HttpUrl } from '../../lib/http/http-client.ts';
import { flag, type Flag, unsupported, UsageError } from '../../lib/command/index.ts';
import { bodyFlags, type BodyPart } from './body.ts';
import { gzipFlag, headerFlags, type HeaderSource } from './headers.ts';
import type { OutputTarget } from './output.ts';
import type { TlsOptions } from './tls.ts';

/** What curl sends. */
export interface RequestSettings {
  readonly method: string;
  /** The method after a redirect that drops the body. */
  readonly redirectMethod: string;
  readonly data: readonly BodyPart[];
  readonly putsDataInUrl: boolean;
  readonly headersFor: HeaderSource;
  /** Undefined: redirects are not followed. */
  readonly redirectsMax: number | undefined;
}

/** How curl reaches a server. */
export interface ConnectionSettings {
  readonly destination: (url: HttpUrl) => { readonly host: string; readonly port: number };
  readonly tls: Omit<TlsOptions, 'say'>;
  readonly source: string | undefined;
  readonly proxy: string | undefined;
  readonly hostsWithoutProxy: string | undefined;
  /** 0 is no limit. */
  readonly connectMs: number;
  readonly transferMs: number | undefined;
}

/** What curl does with an answer. */
export interface OutputSettings {
  /** One for each URL. */
  readonly targets: readonly OutputTarget[];
  readonly showsHead: boolean;
  readonly headPath: string | undefined;
  readonly format: string | undefined;
  readonly decompresses: boolean;
  readonly isVerbose: boolean;
  readonly showsErrors: boolean;
  readonly showsWarnings: boolean;
  /** When a status of 400 or more ends the transfer with an error. */
  readonly fails: 'before-body' | 'after-body' | 'never';
}

/** When curl tries again. */
export interface RetrySettings {
  readonly count: number;
  readonly totalMs: number;
  readonly delaySeconds: (attempt: number) => number;
  readonly ifRefused: boolean;
}

/** What a command line asks of each transfer. */
export interface CurlSettings {
  readonly request: RequestSettings;
  readonly connection: ConnectionSettings;
  readonly output: OutputSettings;
  readonly retry: RetrySettings;
}

const defaultRedirectsMax = 50; // curl: CURLOPT_MAXREDIRS

const onlyHead = flag.boolean('-I --head', 'Ask with HEAD, and show the headers');

export const requestFlags = flag.group(
  {
    method: flag.text('-X --request METHOD', 'The method, such as PUT or DELETE'),
    onlyHead,
    data: bodyFlags,
    putsDataInUrl: flag.boolean('-G --get', 'Put the data in the URL, and ask with GET'),
    headersFor: headerFlags,
    follows: flag.boolean('-L --location', 'Follow redirects'),
    redirectsMax: numberFlag('--max-redirs N', `Follow at most N (default: ${defaultRedirectsMax})`),
  },
  ({ method, onlyHead, data, putsDataInUrl, headersFor, follows, redirectsMax }): RequestSettings => ({
    method: method ?? (onlyHead ? 'HEAD' : data.length > 0 && !putsDataInUrl ? 'POST' : 'GET'),
    redirectMethod: method ?? 'GET',
    data,
    putsDataInUrl,
    headersFor,
    redirectsMax: follows ? (redirectsMax ?? defaultRedirectsMax) : undefined,
  }),
);

const destination = flag.group(
  {
    addresses: flag.texts('--resolve HOST:PORT:ADDRESS', 'Use ADDRESS for this host and port, without DNS'),
    detours: flag.texts('--connect-to HOST:PORT:HOST:PORT', 'Connect to the second pair in place of the first'),
  },
  ({ addresses, detours }): ConnectionSettings['destination'] =>
    (url) => {
      const [, , otherHost, otherPort] =
        detours
          .map((entry) => entry.split(':'))
          .find(([host, port]) => (host || url.host) === url.host && Number(port || url.port) === url.port) ?? [];
      const wanted = { host: otherHost || url.host, port: Number(otherPort || url.port) };
      for (const entry of addresses) {
        const [, host, port, address] = /^\+?([^:]+):(\d+):\[?([^,\]]+)/.exec(entry) ?? [];
        if (address !== undefined && (host === wanted.host || host === '*') && Number(port) === wanted.port)
          return { ...wanted, host: address };
      }
      return wanted;
    },
);

export const connectionFlags = flag.group(
  {
    seconds: numberFlag('-m --max-time SECONDS', 'The time limit of a transfer'),
    connectSeconds: numberFlag('--connect-timeout SECONDS', 'The time limit for connecting'),
    isInsecure: flag.boolean('-k --insecure', 'Accept any certificate'),
    cacert: flag.text('--cacert FILE', 'Trust the authorities in FILE'),
    cert: flag.text('-E --cert FILE', 'Present this client certificate'),
    key: flag.text('--key FILE', 'The private key of that certificate'),
    versionMin: flag.lastOf({
      'TLSv1.2': flag.boolean('--tlsv1.2 --tlsv1.1 --tlsv1.0 --tlsv1 -1', 'Need TLS 1.2 or later, as without it'),
      'TLSv1.3': flag.boolean('--tlsv1.3', 'Need TLS 1.3'),
    }),
    destination,
    source: flag.text('--interface NAME', 'Send from this interface or address'),
    proxy: flag.text('-x --proxy URL', "Use this HTTP proxy. Only in the lab's terminal"),
    hostsWithoutProxy: flag.text('--noproxy HOSTS', 'Reach these hosts without a proxy'),
    protocols: flag.noEffect('-4 --ipv4, --http1.1', 'the lab has only IPv4 and HTTP/1.1'),
  },
  ({
    seconds,
    connectSeconds,
    isInsecure,
    cacert,
    cert,
    key,
    versionMin,
    destination,
    source,
    proxy,
    hostsWithoutProxy,
  }): ConnectionSettings => ({
    destination,
    tls: { isInsecure, cacert, cert, key, versionMin },
    source,
    proxy,
    hostsWithoutProxy,
    connectMs: (connectSeconds ?? 0) * 1000,
    transferMs: seconds ? seconds * 1000 : undefined,
  }),
);

export const outputFlags = flag.group(
  {
    targets: flag.inOrder({
      file: flag.text('-o --output FILE', 'Save the answer to FILE'),
      remote: flag.boolean('-O --remote-name', 'Save it under the last name in the URL'),
    }),
    includesHead: flag.boolean('-i --include', 'Show the headers before the body'),
    onlyHead,
    headPath: flag.text('-D --dump-header FILE', 'Save the headers to FILE'),
    formats: flag.texts('-w --write-out FORMAT', 'At the end, print values such as %{http_code}'),
    decompresses: gzipFlag,
    isVerbose: flag.boolean('-v --verbose', 'Show the connection and all headers'),
    isSilent: flag.boolean('-s --silent', 'Print no errors or warnings'),
    keepsErrors: flag.boolean('-S --show-error', 'With -s: still print errors'),
    failsEarly: flag.boolean('-f --fail', 'For a status of 400 or more, drop the body and exit with 22'),
    failsLate: flag.boolean('--fail-with-body', 'Like -f, but keep the body'),
    progress: flag.noEffect(
      '-N --no-buffer, --no-progress-meter, -#',
      'output is never buffered, and there is no progress meter',
    ),
  },
  ({
    targets,
    includesHead,
    onlyHead,
    headPath,
    formats,
    decompresses,
    isVerbose,
    isSilent,
    keepsErrors,
    failsEarly,
    failsLate,
  }): OutputSettings => {
    if (formats.some((format) => format.startsWith('@'))) throw unsupported('-w with a file');
    return {
      targets,
      showsHead: includesHead || onlyHead,
      headPath,
      format: formats.at(-1),
      decompresses,
      isVerbose,
      showsErrors: !isSilent || keepsErrors,
      showsWarnings: !isSilent,
      fails: failsEarly ? 'before-body' : failsLate ? 'after-body' : 'never',
    };
  },
);

export const retryFlags = flag.group(
  {
    count: numberFlag('--retry N', 'Try up to N more times after a problem that may pass'),
    delay: numberFlag('--retry-delay SECONDS', 'The pause between tries (default: 1, 2, 4, ...)'),
    seconds: numberFlag('--retry-max-time SECONDS', 'Stop retrying after this time'),
    ifRefused: flag.boolean('--retry-connrefused', 'Also retry a refused connection'),
  },
  ({ count, delay, seconds, ifRefused }): RetrySettings => ({
    count: count ?? 0,
    totalMs: seconds ? seconds * 1000 : Infinity,
    delaySeconds: (attempt) => delay ?? 2 ** attempt,
    ifRefused,
  }),
);

function numberFlag(syntax: string, help: string): Flag<number | undefined> {
  return flag.group({ values: flag.texts(syntax, help) }, ({ values }) => {
    const wrong = values.find((value) => Number.isNaN(Number(value)));
    if (wrong !== undefined) throw new UsageError(`expected a proper numerical parameter, not '${wrong}'`);
    return values.map(Number).at(-1);
  });
}
