import { decodeBase64, decodeText } from '../../../base/index.ts';
import { parseTime, type Secret } from '../../../kubernetes/api/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { UserInfo } from '../attributes.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import { sameText } from './constant-time-compare.ts';

const namespace = 'kube-system';
const secretType = 'bootstrap.kubernetes.io/token';
const group = 'system:bootstrappers';
const extraGroup = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/;
const tokenPattern = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

/**
 * The user of a bootstrap token. With it, a node or a person joins the cluster before it has a certificate. Returns
 * undefined if the token's Secret is missing, has expired, or does not allow authentication. Kubernetes:
 * plugin/pkg/auth/authenticator/token/bootstrap.
 */
export function bootstrapTokenUser(token: string, secrets: ResourceCache, clock: Clock): UserInfo | undefined {
  const [, id, secret] = tokenPattern.exec(token) ?? [];
  if (id === undefined || secret === undefined) return undefined;
  const object = secrets.objects.get(namespace, `bootstrap-token-${id}`)?.object as Secret | undefined;
  if (object === undefined || object.metadata.deletionTimestamp !== undefined || object.type !== secretType)
    return undefined;
  const text = (key: string): string => decodeText(decodeBase64(object.data?.[key] ?? '') ?? new Uint8Array());
  if (!sameText(text('token-secret'), secret) || text('token-id') !== id) return undefined;
  const expiration = text('expiration');
  if (expiration !== '' && !(parseTime(expiration) > clock.nowMs())) return undefined;
  if (text('usage-bootstrap-authentication') !== 'true') return undefined;
  const extra = text('auth-extra-groups')
    .split(',')
    .map((group) => group.trim())
    .filter((group) => group !== '');
  if (!extra.every((group) => extraGroup.test(group))) return undefined;
  return { name: `system:bootstrap:${id}`, groups: [group, ...new Set(extra)] };
}
