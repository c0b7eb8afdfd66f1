import { serverText } from '../../../base/index.ts';
import { type Container, type Pod, quantityValue } from '../../../kubernetes/api/index.ts';

/** runc needs about this much to start a container. */
const memoryBytesMin = 4 * 1024 * 1024;

/** The messages of the event LabDifference: what this container may do here, but not on a real node. */
export function labDifferences({ spec }: Pod, container: Container, imageUser: string | undefined): readonly string[] {
  const context = { ...spec.securityContext, ...container.securityContext };
  const messages: string[] = [];
  for (const [kind, profile] of [
    ['seccomp', context.seccompProfile],
    ['AppArmor', context.appArmorProfile],
  ] as const)
    if (profile?.type === 'Localhost')
      messages.push(
        serverText(
          'The lab has no {0}. On a real cluster this would fail unless the node has the profile {1}.',
          kind,
          profile.localhostProfile,
        ),
      );
  if (container.restartPolicyRules?.length)
    messages.push(
      serverText(
        'The lab ignores restartPolicyRules. On a real cluster this would decide the restarts by the exit code.',
      ),
    );
  if (spec.hostPID)
    messages.push(
      serverText(
        'In the lab, hostPID only lists the processes of the node. On a real cluster this would also let the container signal them and read their files.',
      ),
    );
  if (spec.imagePullSecrets?.length)
    messages.push(
      serverText(
        "The lab's registry does not check imagePullSecrets. On a real cluster this would fail for a private image if the Secret is missing or its login is wrong.",
      ),
    );
  const memory = container.resources?.limits?.['memory'] ?? '0';
  if (quantityValue(memory) > 0 && quantityValue(memory) < memoryBytesMin)
    messages.push(
      serverText('The memory limit is {0}. On a real cluster this would be too little to start a container.', memory),
    );
  const user = String(context.runAsUser ?? (imageUser || 'root'));
  // An init container may give the volume to the user.
  if (/^(?:root|0)(?::|$)/.test(user) || context.fsGroup !== undefined || spec.initContainers?.length) return messages;
  const claims = new Set(
    spec.volumes?.filter(({ persistentVolumeClaim: claim }) => claim && !claim.readOnly).map(({ name }) => name),
  );
  const mount = container.volumeMounts?.find(({ name, readOnly }) => !readOnly && claims.has(name));
  if (mount !== undefined)
    messages.push(
      serverText(
        'The user {0} mounts a claim at {1} without fsGroup. On a real cluster this would often end in "Permission denied": only root may write to a new disk of a cloud.',
        user,
        mount.mountPath,
      ),
    );
  return messages;
}
