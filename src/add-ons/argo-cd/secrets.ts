import { decodeBase64, decodeText } from '../../base/index.ts';
import { randomSuffix, type Secret } from '../../kubernetes/api/index.ts';
import type { Process } from '../../linux/kernel/index.ts';

/** The Secret in which Argo CD's server leaves the first password. */
export const initialAdminSecretName = 'argocd-initial-admin-secret';

/** A value of a Secret. Empty if the Secret or the key is missing. */
export function readSecretValue(secret: Secret | undefined, key: string): string {
  return decodeText(decodeBase64(secret?.data?.[key] ?? '') ?? new Uint8Array());
}

/** A random password of letters and digits. */
export function generatePassword(process: Process, length = 16): string {
  return randomSuffix(length, () => (process.system.host.random.bytes(1)[0] ?? 0) / 256);
}
