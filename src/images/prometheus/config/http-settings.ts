// How a client proves who it is, and whom it trusts. Prometheus: common/config, HTTPClientConfig.
import { encodeBase64, encodeText, messageOf } from '../../../base/index.ts';
import type { Host } from '../program/host.ts';
import type { GetRequest } from '../../shared/go-client.ts';
import { flag, type Struct, struct, text } from './decode.ts';

export const httpFields = {
  bearer_token: text,
  bearer_token_file: text,
  authorization: struct('config.plain', { type: text, credentials: text, credentials_file: text }),
  basic_auth: struct('config.plain', { username: text, password: text, password_file: text }),
  tls_config: struct(
    'config.plain',
    { ca_file: text, cert_file: text, key_file: text, server_name: text, insecure_skip_verify: flag },
    /^(ca|cert|key|(min|max)_version)$/,
  ),
  follow_redirects: flag,
  enable_http2: flag,
};

export type HttpSettings = Struct<typeof httpFields>;

/** Throws if the settings name two ways to log in. */
export function checkHttpSettings(settings: HttpSettings): void {
  const { bearer_token: token, bearer_token_file: tokenFile, authorization, basic_auth: basic } = settings;
  if (token && tokenFile) throw new Error('at most one of bearer_token & bearer_token_file must be configured');
  if (basic && (token || tokenFile))
    throw new Error('at most one of basic_auth, oauth2, bearer_token & bearer_token_file must be configured');
  if (authorization && (token || tokenFile))
    throw new Error('authorization is not compatible with bearer_token & bearer_token_file');
  if (authorization && basic) throw new Error('at most one of basic_auth, oauth2 & authorization must be configured');
}

/** The headers and certificates for one request. Files are read each time, because tokens change. Throws Error. */
export function credentialsOf(
  host: Pick<Host, 'readFile'>,
  settings: HttpSettings,
  folder: string,
): Pick<GetRequest, 'headers' | 'tls'> {
  const read = (what: string, path: string | undefined) => {
    try {
      return path ? host.readFile(inFolder(folder, path)) : undefined;
    } catch (error) {
      throw new Error(`unable to read ${what} ${path}: ${messageOf(error)}`);
    }
  };
  const { authorization = {}, basic_auth: basic, tls_config: tls = {} } = settings;
  const token =
    read('authorization credentials file', authorization.credentials_file ?? settings.bearer_token_file)?.trim() ??
    authorization.credentials ??
    settings.bearer_token;
  const password = read('basic auth password file', basic?.password_file)?.trim() ?? basic?.password ?? '';
  const login = basic
    ? `Basic ${encodeBase64(encodeText(`${basic.username ?? ''}:${password}`))}`
    : token && `${authorization.type ?? 'Bearer'} ${token}`;
  return {
    headers: login ? [['Authorization', login]] : [],
    tls: {
      authoritiesPem: read('CA cert', tls.ca_file),
      certificatePem: read('client cert', tls.cert_file),
      keyPem: read('client key', tls.key_file),
      serverName: tls.server_name,
      isInsecure: tls.insecure_skip_verify,
    },
  };
}

/** A path of the configuration file begins in the folder of that file. `folder` is '' or ends with a slash. */
export function inFolder(folder: string, path: string): string {
  return path.startsWith('/') ? path : folder + path;
}

/** The folder of a file, for `inFolder`. */
export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);
