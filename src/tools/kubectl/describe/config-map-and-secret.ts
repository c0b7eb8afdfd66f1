import type { ConfigMap, Secret } from '../../../kubernetes/api/index.ts';
import { base64Length, decodeBase64, decodeText } from '../../../base/index.ts';
import type { Description } from './description-writer.ts';
import { sortedKeys, writeHead } from './metadata.ts';

/** Kubernetes: ConfigMapDescriber. */
export function describeConfigMap(out: Description, configMap: ConfigMap): void {
  const { data, binaryData } = configMap;
  writeHead(out, configMap);
  for (const line of ['', 'Data', '====']) out.line(0, line);
  for (const key of sortedKeys(data)) for (const line of [`${key}:`, '----', data?.[key], '']) out.line(0, line);
  for (const line of ['', 'BinaryData', '====']) out.line(0, line);
  for (const key of sortedKeys(binaryData)) out.line(0, `${key}: ${base64Length(binaryData?.[key] ?? '')} bytes`);
  out.line(0, '');
}

/** Shows the length of each value. Only the token of a service account is shown itself. Kubernetes: describeSecret. */
export function describeSecret(out: Description, secret: Secret): void {
  const { data, type } = secret;
  writeHead(out, secret);
  out.line(0, '');
  out.field(0, 'Type', type);
  for (const line of ['', 'Data', '====']) out.line(0, line);
  for (const key of sortedKeys(data)) {
    const value = data?.[key] ?? '';
    const isToken = key === 'token' && type === 'kubernetes.io/service-account-token';
    out.field(0, key, isToken ? decodeText(decodeBase64(value) ?? new Uint8Array()) : `${base64Length(value)} bytes`);
  }
}
