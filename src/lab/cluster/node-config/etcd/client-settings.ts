import { decodeText, identityErrors, serverText } from '../../../../base/index.ts';
import type { ServerTls } from '../../../../control-plane/etcd/wire/server/index.ts';
import { FileError, type FileSystem } from '../../../../linux/kernel/index.ts';
import type { Tls } from '../../../../platform/index.ts';
import { type EtcdUrl, urlsOf } from './etcd-flags.ts';
import { StartError } from './start-error.ts';

/** Where etcd listens for clients, and with which certificates. */
export interface ClientSettings {
  readonly urls: readonly EtcdUrl[];
  readonly tls: ServerTls;
}

/** Where etcd runs. */
export interface EtcdPlace {
  readonly files: FileSystem;
  readonly ip: string;
  readonly tls: Tls;
}

const pemBytesMax = 256 * 1024;

/** Checks the addresses, and reads the certificates that the flags name. Throws a StartError. */
export function readClientSettings(flags: ReadonlyMap<string, string>, place: EtcdPlace): ClientSettings {
  const [urls, peerUrls] = [urlsOf(flags, 'listen-client-urls'), urlsOf(flags, 'listen-peer-urls')];
  const failure = (message: string) => new StartError('discovery failed', message);
  for (const { host, port } of [...peerUrls, ...urls]) {
    if (port > 65_535) throw failure(`listen tcp: address ${port}: invalid port`);
    if (!['0.0.0.0', 'localhost', place.ip].includes(host) && !host.startsWith('127.'))
      throw failure(`listen tcp ${host}:${port}: bind: cannot assign requested address`);
  }
  if (flags.has('peer-cert-file')) readTls(flags, 'peer-', place);
  if (urls.length === 0 || urls.some(({ scheme }) => scheme !== 'https') || !flags.get('trusted-ca-file'))
    throw new StartError(
      serverText('refused by the lab'),
      serverText(
        "the lab's etcd serves only clients with a certificate. It needs https in --listen-client-urls, and --trusted-ca-file",
      ),
    );
  if (!flags.get('cert-file') || !flags.get('key-file'))
    throw failure(
      `TLS key/cert (--cert-file, --key-file) must be provided for client url ${urls[0]?.text} with HTTPS scheme`,
    );
  return { urls, tls: readTls(flags, '', place) };
}

function readTls(flags: ReadonlyMap<string, string>, prefix: '' | 'peer-', { files, tls }: EtcdPlace): ServerTls {
  const failure = (message: string) => new StartError(prefix ? 'discovery failed' : 'listener failed', message);
  const read = (flag: string) => {
    const path = flags.get(prefix + flag);
    try {
      return path ? decodeText(files.readFile(path).subarray(0, pemBytesMax)) : '';
    } catch (error) {
      throw error instanceof FileError ? failure(`open ${path}: ${error.message.toLowerCase()}`) : error;
    }
  };
  const [cert, key] = [read('cert-file'), read('key-file')];
  const problem = tls.checkIdentity({ certificatePem: cert, keyPem: key });
  if (problem !== undefined) throw failure(identityErrors[problem]);
  // With an empty string, Node.js would trust the computer's authorities.
  return { cert, key, ca: `${read('trusted-ca-file')}\n` };
}
