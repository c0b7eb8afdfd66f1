import { type Difference, lenientAnnotation, podDifferences } from '../../base/index.ts';
import type { Container, Pod } from '../api/index.ts';

/** What this container may do here, but perhaps not on a real node. */
export function containerDifferences(
  { metadata, spec }: Pod,
  container: Container,
  imageUser: string | undefined,
): readonly Difference[] {
  const context = { ...spec.securityContext, ...container.securityContext };
  const found: Difference[] = [];
  for (const [kind, profile] of [
    ['seccomp', context.seccompProfile],
    ['AppArmor', context.appArmorProfile],
  ] as const)
    if (profile?.type === 'Localhost') found.push(podDifferences.securityProfile(kind, profile.localhostProfile));
  if (metadata.annotations?.[lenientAnnotation] === 'true') found.push(podDifferences.lenient(lenientAnnotation));
  if (spec.hostPID) found.push(podDifferences.hostPid());
  if (spec.imagePullSecrets?.length) found.push(podDifferences.pullSecrets());
  const user = String(context.runAsUser ?? (imageUser || 'root'));
  // An init container may give the volume to the user.
  if (/^(?:root|0)(?::|$)/.test(user) || context.fsGroup !== undefined || spec.initContainers?.length) return found;
  const claims = new Set(
    spec.volumes?.filter(({ persistentVolumeClaim: claim }) => claim && !claim.readOnly).map(({ name }) => name),
  );
  const mount = container.volumeMounts?.find(({ name, readOnly }) => !readOnly && claims.has(name));
  if (mount !== undefined) found.push(podDifferences.claimWithoutGroup(user, mount.mountPath));
  return found;
}
