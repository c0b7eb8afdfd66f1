import { scaleSubresource } from '../define-resource.ts';
import { invalid } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { flag, int32, objectOf, text, texts } from '../schema/open-api-parts.ts';
import { defineLabResource, labStrategy } from './define-lab-resource.ts';
import { controlPlaneCounts, controlPlaneName } from './names-and-limits.ts';

/** How many control planes the lab has. */
export interface ControlPlane extends KubernetesObject {
  readonly spec: { readonly replicas?: number };
  /** The change is complete when replicas and readyReplicas are as in the spec. */
  readonly status: {
    readonly replicas: number;
    readonly readyReplicas: number;
    readonly quorum: number;
    readonly hasQuorum: boolean;
    readonly message?: string;
    readonly disk?: DiskTrouble;
  };
}

/** What the computer's disks refuse. */
export interface DiskTrouble {
  /** The folders whose disks are full: the lab's own, and those that Docker's containers have mounted. */
  readonly fullFolders: readonly string[];
  /** Why the only member of etcd takes no more writes until the lab restarts. */
  readonly storeFailure?: string;
}

const schema = objectOf(
  `ControlPlane says how many control planes the lab has. Each has a member of etcd, an API server, a scheduler and a controller manager. There is one object, called ${controlPlaneName}. Change it with: kubectl scale controlplane lab --replicas=3. Pods run on meanwhile.`,
  {
    spec: objectOf('The wanted number.', {
      replicas: int32('1, 3 or 5. It can only be changed while etcd has a quorum.'),
    }),
    status: objectOf('What there is now.', {
      replicas: int32('How many control planes there are.'),
      readyReplicas: int32('How many of them serve requests and can write.'),
      quorum: int32('How many members must agree to a write: more than half.'),
      hasQuorum: flag('True if etcd has a leader that reaches that many.'),
      message: text('Why the last change of the number has failed.'),
      disk: objectOf("What the computer's disks refuse. Absent if they work.", {
        fullFolders: texts(
          "The folders whose disks are full: the lab's own, and those that Docker's containers have mounted.",
        ),
        storeFailure: text('Why etcd takes no more writes until the lab restarts.'),
      }),
    }),
  },
);

/** The number of control planes. */
export const controlPlanes = defineLabResource<ControlPlane>({
  resource: 'controlplanes',
  kind: 'ControlPlane',
  openApi: schema,
  verbs: ['get', 'list', 'patch', 'update', 'watch'],
  computed: true,
  subresources: [scaleSubresource],
  columns: [
    nameColumn,
    column(
      'Ready',
      'string',
      'Control planes that can write, of those that are wanted.',
      ({ spec, status }) => `${status.readyReplicas}/${spec.replicas}`,
    ),
    column('Quorum', 'integer', 'How many members must agree to a write.', ({ status }) => status.quorum),
    column('Has Quorum', 'boolean', 'Whether that many are in touch.', ({ status }) => status.hasQuorum),
  ],
  strategy: labStrategy<ControlPlane>({
    name: () => [],
    validateSpec: ({ spec: { replicas = 0 } }) =>
      controlPlaneCounts.includes(replicas)
        ? []
        : [invalid('spec.replicas', replicas, 'must be 1, 3 or 5: an even number survives no more failures')],
    canChange: true,
  }),
});
