import type { AddOnContext } from '../shared/define-add-on.ts';

/** The flags of Argo CD's controller and server that have no effect in the lab. */
export const flagsWithoutEffect: RegExp =
  /^(?:(?:app|application|appset|commit-server|dex-server|enable|hydrator|metrics|otlp|redis|repo|self-heal|sentinel|server-side|sync|tls|webhook|wq)[\w-]*|[\w-]+-(?:expiration|processors|limit)|g?log(?:level|format)|api-content-types|basehref|content-security-policy|disable-auth|persist-resource-health|rootpath|sharding-method|staticassets|x-frame-options)$/;

/** Manifests pass most settings as variables. This logs those that are set, other than the ones that are `read`. */
export function logUnreadVariables({ process, log }: AddOnContext, read: readonly string[] = []): void {
  const isServiceLink = (name: string): boolean => /_(?:SERVICE_HOST|PORT)(?:_|$)/.test(name);
  const names = [...process.environment.keys()].filter(
    (name) => /^(?:ARGOCD|REDIS)_/.test(name) && process.variable(name) && !read.includes(name) && !isServiceLink(name),
  );
  if (names.length > 0) log(`These variables have no effect in the lab: ${names.join(' ')}`);
}
