import { unsupported } from '../../../lib/command/index.ts';
import { type OpensslConfig, parseOpensslConfig } from './config.ts';
import type { PkiHost } from './host.ts';

/** The prompts and extensions that OpenSSL 3 has without -config. Tutorials show them, and scripts answer in this order. */
const defaults = `[req]
distinguished_name = subject
attributes = attributes
x509_extensions = v3_ca
[subject]
C = Country Name (2 letter code)
C_default = AU
C_min = 2
C_max = 2
ST = State or Province Name (full name)
ST_default = Some-State
L = Locality Name (eg, city)
O = Organization Name (eg, company)
O_default = Internet Widgits Pty Ltd
OU = Organizational Unit Name (eg, section)
CN = Common Name (e.g. server FQDN or YOUR name)
CN_max = 64
emailAddress = Email Address
emailAddress_max = 64
[attributes]
challengePassword = A challenge password
challengePassword_min = 4
challengePassword_max = 20
unstructuredName = An optional company name
[v3_ca]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
basicConstraints = critical, CA:TRUE
[v3_req]
basicConstraints = CA:FALSE
keyUsage = digitalSignature, nonRepudiation, keyEncipherment`;

/** Settings that would change the real program's result, and that the lab lacks. */
const lackingSettings = /^(?:(?:input_password|output_password|oid_file|oid_section)=|string_mask=(?!utf8only))/;

/** The file of `req -config`, or the defaults. */
export async function loadReqConfig(host: PkiHost, path: string | undefined): Promise<OpensslConfig> {
  const config = parseOpensslConfig(path === undefined ? defaults : await host.read(path), path ?? '');
  for (const [name, value] of config.get('req') ?? [])
    if (lackingSettings.test(`${name}=${value}`)) throw unsupported(`${name} in ${path}`);
  return config;
}

/** A setting of the section [req], or else from the top of the file. */
export function reqSetting(config: OpensslConfig, name: string): string | undefined {
  return config.get('req')?.get(name) ?? config.get('default')?.get(name);
}
