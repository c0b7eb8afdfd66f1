import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { flag, int32, int64, objectOf, text } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

// biome-ignore format: in the order of a usual life
const types = [
  'created', 'started', 'listening', 'ready', 'routed', 'unready', 'deleting',
  'signalled', 'closed', 'unrouted', 'exited', 'killed', 'probe-restart', 'gone',
] as const;

/** One step in a pod's life, with the time at which it has happened in the lab. */
export interface PodChange extends KubernetesObject {
  readonly spec: {
    readonly type: (typeof types)[number];
    readonly atMs: number;
    readonly pod: { readonly namespace: string; readonly name: string; readonly uid: string };
    readonly workload: { readonly kind: string; readonly name: string };
    readonly node?: string | undefined;
    readonly container?: string | undefined;
    readonly port?: number | undefined;
    readonly exitCode?: number | undefined;
    readonly isSignalIgnored?: boolean | undefined;
  };
}

const schema = objectOf(
  "PodChange is one step in a pod's life. The lab records them only while somebody watches, as drydock trial does, and begins with what holds for each pod then.",
  {
    spec: objectOf('What has happened.', {
      type: text(`One of ${types.join(', ')}.`),
      atMs: int64("When, in milliseconds since 1970 on the lab's clock."),
      pod: objectOf('The pod.', { namespace: text(), name: text(), uid: text() }),
      workload: objectOf('Its Deployment, StatefulSet or other owner, or else itself.', { kind: text(), name: text() }),
      node: text("The pod's node, once it has one."),
      container: text('The container, if the step is about one.'),
      port: int32('Of listening and closed: a port to which a Service leads.'),
      exitCode: int32('Of exited and killed.'),
      isSignalIgnored: flag('Of killed: PID 1 has had no handler for the stop signal.'),
    }),
  },
);

/** What has happened to pods since a watch began. */
export const podChanges = defineLabResource<PodChange>({
  resource: 'podchanges',
  kind: 'PodChange',
  openApi: schema,
  verbs: ['get', 'list', 'watch'],
  computed: true,
  columns: [
    nameColumn,
    column('Pod', 'string', 'The namespace and the name.', ({ spec: { pod } }) => `${pod.namespace}/${pod.name}`),
    column('Type', 'string', 'What has happened.', ({ spec }) => spec.type),
    column('Container', 'string', 'The container, if it is about one.', ({ spec }) => spec.container ?? ''),
  ],
  strategy: computedStrategy(),
});
