import { decodeText } from '../../base/index.ts';
import type { TlsIdentity, TlsSide } from '../../platform/index.ts';
import { FileError, type Process, unlessFileError } from '../../linux/kernel/index.ts';
import { doWork, type HttpRequest, type PatternMemory, type Work } from '../../linux/lib/index.ts';
import { besideConfig } from './invocation.ts';
import { type Block, emptyBlock, inherited, readBlock, setting, wordsOf } from './block.ts';
import { configError, NginxConfigError } from './config-error.ts';
import { type Directive, type Pattern, readPattern } from './parse.ts';

/** One `server { }` block. */
export interface Server {
  readonly place: Pick<Directive, 'file' | 'line'>;
  readonly ports: readonly number[];
  readonly listens: readonly Pick<Listen, 'host' | 'port'>[];
  readonly tlsPorts: readonly number[];
  readonly defaultPorts: readonly number[];
  /** For example example.com, *.example.com or www.example.*, or a regular expression after a ~. */
  readonly names: readonly { readonly text: string; readonly pattern: Pattern | undefined }[];
  readonly block: Block;
  /** Undefined if it has no certificate. */
  readonly tls: TlsSide | undefined;
}

const noServer: Server = {
  place: { file: '', line: 0 },
  ports: [],
  listens: [],
  tlsPorts: [],
  defaultPorts: [],
  names: [],
  block: emptyBlock,
  tls: undefined,
};

/** Reads the servers of an `http` block. Throws NginxConfigError. */
export function* readServers(process: Process, http: Block, memory: PatternMemory): Work<readonly Server[]> {
  const servers: Server[] = [];
  const sides = new Map<string, TlsSide>();
  for (const directive of http.directives.get('server') ?? []) {
    const block = yield* readBlock(directive, http, memory);
    const implied = { ...directive, args: [process.system.spec.user.uid === 0 ? '80' : '8000'] };
    const listens = (block.directives.get('listen') ?? [implied])
      .map(readListen)
      .filter(({ host }) => !host.startsWith('unix:'));
    const portsWith = (test: (listen: Listen) => boolean) => [...new Set(listens.filter(test).map(({ port }) => port))];
    const server = {
      place: directive,
      ports: portsWith(() => true),
      listens,
      tlsPorts: portsWith(({ hasTls }) => hasTls || setting(block, 'ssl') === 'on'),
      defaultPorts: portsWith(({ isDefault }) => isDefault),
      names: (block.directives.get('server_name') ?? []).flatMap((names) =>
        names.args.map((text) => ({
          text: text.toLowerCase(),
          pattern: text.startsWith('~') ? readPattern(text.slice(1), true, names, memory) : undefined,
        })),
      ),
      block,
      tls: readTls(process, block, sides),
    };
    servers.push(server);
  }
  for (const port of new Set(servers.flatMap(({ tlsPorts }) => tlsPorts))) {
    const first = defaultOf(servers, port);
    if (first.tls === undefined)
      throw configError('no "ssl_certificate" is defined for the "listen ... ssl" directive', first.place);
  }
  return servers;
}

type ServerList = { readonly servers: readonly Server[] };

/**
 * Finds the server of a request in nginx's order: exact name, longest name with a wildcard at its start, longest one
 * with a wildcard at its end, first regular expression, default server.
 */
export async function pickServer(
  process: Process,
  { servers }: ServerList,
  port: number,
  request: HttpRequest,
): Promise<Server> {
  const host = hostName(request);
  const named = byName(servers, port, host);
  if (named !== undefined) return named;
  for (const server of servers)
    for (const { pattern } of server.ports.includes(port) ? server.names : [])
      if (pattern !== undefined && (await doWork(process, (await pattern(process)).test(host)))) return server;
  return defaultOf(servers, port);
}

/** The header Host without its port. */
export function hostName(request: HttpRequest): string {
  return (request.header('host') ?? '').replace(/:\d+$/, '').toLowerCase();
}

/** Chooses a certificate by the name that a client asks for. Undefined if the port has no TLS. */
export function certificateChooser({ servers }: ServerList, port: number): ((name: string) => TlsSide) | undefined {
  if (!servers.some(({ tlsPorts }) => tlsPorts.includes(port))) return undefined;
  return (name) => {
    const side = byName(servers, port, name.toLowerCase())?.tls ?? defaultOf(servers, port).tls ?? {};
    if (name !== '' || side.authoritiesPem !== undefined) return side;
    // Whether a client is asked for its certificate is decided before the name is known.
    const asking = servers.find(({ ports, tls }) => ports.includes(port) && tls?.authoritiesPem !== undefined);
    return asking === undefined ? side : { ...side, authoritiesPem: asking.tls?.authoritiesPem };
  };
}

function defaultOf(servers: readonly Server[], port: number): Server {
  return (
    servers.find(({ defaultPorts }) => defaultPorts.includes(port)) ??
    servers.find(({ ports }) => ports.includes(port)) ??
    noServer
  );
}

function byName(servers: readonly Server[], port: number, host: string): Server | undefined {
  let best: { readonly server: Server; readonly rank: number } | undefined;
  for (const server of servers) {
    for (const { text } of server.ports.includes(port) ? server.names : []) {
      const rank = rankOfName(text, host);
      if (rank > (best?.rank ?? 0)) best = { server, rank };
    }
  }
  return best?.server;
}

/** Ranks how well a name matches a host. 0: it does not match. */
export function rankOfName(name: string, host: string): number {
  if (name === host) return 3000;
  if (name.startsWith('.') && (host === name.slice(1) || host.endsWith(name))) return 2000 + name.length;
  if (name.startsWith('*.') && host.endsWith(name.slice(1))) return 2000 + name.length - 1;
  if (name.endsWith('.*') && host.startsWith(name.slice(0, -1))) return 1000 + name.length;
  return 0;
}

/** One `listen` directive. */
export interface Listen {
  readonly host: string;
  readonly port: number;
  readonly hasTls: boolean;
  readonly isDefault: boolean;
}

/** Throws NginxConfigError. */
export function readListen(listen: Directive): Listen {
  const [address = '', ...options] = listen.args;
  const refuse = (why: string) => configError(`${why} in "${address}" of the "listen" directive`, listen);
  if (!address.startsWith('unix:') && address.includes('/')) throw refuse('invalid host');
  const [, host = '', digits = '80'] =
    /^(unix:.*|\[[^\]]*\]|[^:]*)(?::(.*))?$/s.exec(address.replace(/^\d+$/, '*:$&')) ?? [];
  const port = Number(digits);
  if (!/^\d+$/.test(digits) || port < 1 || port > 65535) throw refuse('invalid port');
  if (host === '') throw refuse('no host');
  const isDefault = options.includes('default_server') || options.includes('default');
  return { host: host === '*' ? '0.0.0.0' : host, port, hasTls: options.includes('ssl'), isDefault };
}

/** `known` has what was read for other servers, by the names of its files. */
function readTls(process: Process, block: Block, known: Map<string, TlsSide>): TlsSide | undefined {
  const [certificate, key, authorities, trusted, parameters] = [
    'ssl_certificate',
    'ssl_certificate_key',
    'ssl_client_certificate',
    'ssl_trusted_certificate',
    'ssl_dhparam',
  ].map((name) => {
    const path = setting(block, name);
    return path && besideConfig(process, path);
  });
  if (certificate === undefined) return undefined;
  if (key === undefined || inherited(block, 'ssl_certificate').length > inherited(block, 'ssl_certificate_key').length)
    throw new NginxConfigError(`no "ssl_certificate_key" is defined for certificate "${certificate}"`);
  const verifies = (setting(block, 'ssl_verify_client') ?? 'off') !== 'off';
  if (verifies && authorities === undefined)
    throw new NginxConfigError('no ssl_client_certificate for ssl_verify_client');
  if (parameters !== undefined && unlessFileError(() => process.system.files.find(parameters)) === undefined)
    throw new NginxConfigError(
      `BIO_new_file("${parameters}") failed (SSL: error:80000002:system library::No such file or directory:calling fopen(${parameters}, r) error:10000080:BIO routines::no such file)`,
    );
  const versions = wordsOf(block, 'ssl_protocols').map((name) => name.toLowerCase());
  const allowed = (['TLSv1.2', 'TLSv1.3'] as const).filter((name) => versions.includes(name.toLowerCase()));
  const onlyVersion = allowed.length === 1 ? allowed[0] : undefined;
  const authorityFiles = verifies ? [authorities, trusted].filter((path) => path !== undefined) : [];
  const files = [certificate, key, onlyVersion, ...authorityFiles].join('\n');
  const side = known.get(files) ?? {
    identity: readIdentity(process, certificate, key),
    authoritiesPem: verifies
      ? authorityFiles.map((path) => readPem(process, 'certificate', path)).join('\n')
      : undefined,
    onlyVersion,
    protocols: ['http/1.1', 'http/1.0'],
  };
  known.set(files, side);
  return side;
}

function readIdentity(process: Process, certificate: string, key: string): TlsIdentity {
  const identity = {
    certificatePem: readPem(process, 'certificate', certificate),
    keyPem: readPem(process, 'certificate key', key),
  };
  const problem = process.system.host.tls.checkIdentity(identity);
  if (problem === undefined) return identity;
  const messages = {
    certificate: `cannot load certificate "${certificate}": PEM_read_bio_X509_AUX() failed (SSL: error:0480006C:PEM routines::no start line:Expecting: TRUSTED CERTIFICATE)`,
    key: `cannot load certificate key "${key}": PEM_read_bio_PrivateKey() failed (SSL: error:1E08010C:DECODER routines::unsupported)`,
    mismatch: `SSL_CTX_use_PrivateKey("${key}") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)`,
  };
  throw new NginxConfigError(messages[problem]);
}

function readPem(process: Process, what: string, path: string): string {
  try {
    return decodeText(process.system.files.readFile(path));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const [code, cause] =
      error.code === 'EACCES'
        ? ['D', '10080002:BIO routines::system lib']
        : ['2', '10000080:BIO routines::no such file'];
    throw new NginxConfigError(
      `cannot load ${what} "${path}": BIO_new_file() failed (SSL: error:8000000${code}:system library::${error.message}:calling fopen(${path}, r) error:${cause})`,
    );
  }
}
