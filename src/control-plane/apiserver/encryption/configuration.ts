import { decodeBase64, serverText } from '../../../base/index.ts';
import { type Ciphers, createEncryption, type Encryption, type NamedKey, type Rule } from './encryption.ts';

const apiVersion = 'apiserver.config.k8s.io/v1';
const keySizes = { aescbc: [16, 24, 32], aesgcm: [16, 24, 32], secretbox: [32] };

/**
 * Reads an EncryptionConfiguration. Throws an Error about the first mistake; it never contains a secret. Kubernetes:
 * apiserver/pkg/apis/apiserver/validation, ValidateEncryptionConfiguration.
 */
export function readEncryptionConfiguration(document: unknown, ciphers: Ciphers): Encryption {
  const given = fieldsOf(document, 'the file', ['apiVersion', 'kind', 'resources']);
  if (given['apiVersion'] !== apiVersion || given['kind'] !== 'EncryptionConfiguration')
    throw new Error(`it is not an EncryptionConfiguration of ${apiVersion}`);
  const rules = listOf(given['resources'], 'resources', (item, path): Rule => {
    const { resources, providers } = fieldsOf(item, path, ['resources', 'providers']);
    return {
      resources: listOf(resources, `${path}.resources`, readResource),
      keys: listOf(providers, `${path}.providers`, (each, at) => readProvider(each, at, ciphers)).flat(),
    };
  });
  checkNotMasked(rules);
  return createEncryption(rules);
}

function readResource(name: unknown, path: string): string {
  const refuse = (why: string) => new Error(`${path}: Invalid value: ${JSON.stringify(name)}: ${why}`);
  if (typeof name !== 'string' || name === '') throw refuse('must be the name of a resource');
  if (name !== name.toLowerCase()) throw refuse('resource name should not contain capital letters');
  if (name === '*')
    throw refuse("use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources");
  if (name.endsWith('.*') && name !== '*.*')
    throw refuse('encrypting the same resource across groups is not supported');
  if (name.endsWith('.events.k8s.io'))
    throw refuse(
      "'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use 'events' instead in the config file",
    );
  return name;
}

/** A name after a wildcard would do nothing, and the user would think that it does. */
function checkNotMasked(rules: readonly Rule[]): void {
  const earlier = new Set<string>();
  for (const { resources } of rules) {
    for (const name of resources) {
      const mask = ['*.*', `*.${name.split('.').slice(1).join('.')}`].find((each) => earlier.has(each));
      if (mask !== undefined) throw new Error(`resource "${name}" is masked by earlier rule "${mask}"`);
    }
    for (const name of resources) earlier.add(name);
  }
}

function readProvider(provider: unknown, path: string, ciphers: Ciphers): readonly (NamedKey | 'identity')[] {
  const [first, second] = Object.entries(fieldsOf(provider, path, ['identity', 'kms', ...Object.keys(keySizes)]));
  if (first === undefined)
    throw new Error(
      `${path}: Invalid value: provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity`,
    );
  if (second !== undefined)
    throw new Error(
      `${path}: Invalid value: more than one provider specified in a single element, should split into different list elements`,
    );
  if (first[0] === 'identity') return ['identity'];
  if (first[0] === 'kms')
    throw new Error(
      serverText("{0}.kms: Drydock can't call a key management service. Use aescbc, aesgcm or secretbox", path),
    );
  const type = first[0] as keyof Ciphers;
  return listOf(fieldsOf(first[1], `${path}.${type}`, ['keys'])['keys'], `${path}.${type}.keys`, (key, at) => {
    const { name, secret: text } = fieldsOf(key, at, ['name', 'secret']);
    if (typeof name !== 'string' || name === '')
      throw new Error(`${at}.name: Required value: name is a mandatory field for a key`);
    if (typeof text !== 'string' || text === '')
      throw new Error(`${at}.secret: Required value: secret is a mandatory field for a key`);
    const refuse = (why: string) => new Error(`${at}.secret: Invalid value: "REDACTED": ${why}`);
    const secret = decodeBase64(text);
    if (secret === undefined) throw refuse('secrets must be base64 encoded');
    if (!keySizes[type].includes(secret.length))
      throw refuse(
        `secret is not of the expected length, got ${secret.length}, expected one of [${keySizes[type].join(' ')}]`,
      );
    return { prefix: `k8s:enc:${type}:v1:${name}:`, cipher: ciphers[type], secret };
  });
}

function fieldsOf(value: unknown, path: string, known: readonly string[]): Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw new Error(`${path} must be a map`);
  const unknown = Object.keys(value).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`${path}: unknown field ${JSON.stringify(unknown)}`);
  return value as Readonly<Record<string, unknown>>;
}

function listOf<T>(value: unknown, path: string, read: (item: unknown, path: string) => T): T[] {
  if (!Array.isArray(value) || value.length === 0)
    throw new Error(`${path}: Required value: at least one ${path} is required`);
  return value.map((item, index) => read(item, `${path}[${index}]`));
}
