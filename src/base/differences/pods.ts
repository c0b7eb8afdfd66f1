import { serverText } from '../server-text.ts';
import { note, type Table } from './difference.ts';

/** Found by a node when it runs a pod. */
export const podDifferences = {
  securityProfile: (kind: string, profile: string | undefined) =>
    note(
      serverText(
        'The lab has no {0}. On a real cluster this would fail unless the node has the profile {1}.',
        kind,
        profile,
      ),
    ),
  lenient: (annotation: string) =>
    note(
      serverText(
        'The annotation {0} lets this pod use commands, flags and settings that its image lacks. On a real cluster this would fail if it uses one. To find out, remove the annotation.',
        annotation,
      ),
    ),
  hostPid: () =>
    note(
      serverText(
        'In the lab, hostPID only lists the processes of the node. On a real cluster this would also let the container signal them and read their files.',
      ),
    ),
  pullSecrets: () =>
    note(
      serverText(
        "The lab's registry does not check imagePullSecrets. On a real cluster this would fail for a private image if the Secret is missing or its login is wrong.",
      ),
    ),
  claimWithoutGroup: (user: string, path: string) =>
    note(
      serverText(
        'The user {0} mounts a claim at {1} without fsGroup. On a real cluster this would often end in "Permission denied": only root may write to a new disk of a cloud.',
        user,
        path,
      ),
    ),
  quickVolumeUpdate: (volume: string) =>
    note(
      serverText(
        'The files of the volume {0} changed at once. On a real cluster this would take up to a minute or two.',
        volume,
      ),
    ),
} satisfies Table;
