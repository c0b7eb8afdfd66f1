import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { int32, objectOf, text, time } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

/** An object that a moment is about. */
export interface MomentObject {
  readonly group?: string;
  readonly resource: string;
  readonly namespace?: string;
  readonly name: string;
}

/**
 * A revision at which something worth seeing happened. Change: a person changed an object. Trouble: something broke.
 * Progress: pods came, went, or became ready. Start: the earliest revision that can still be listed.
 */
export type MomentType = 'Start' | 'Change' | 'Trouble' | 'Progress';

/** What broke: a container's program, a pod's image, a pod that had to leave its node, or a node. */
export type MomentReason = 'Crashed' | 'ImagePullFailed' | 'Evicted' | 'NodeLost';

/** A moment in the cluster's past. Its revision can be listed with resourceVersionMatch=Exact. */
export interface Moment extends KubernetesObject {
  readonly spec: {
    readonly type: MomentType;
    readonly revision: string;
    /** With microseconds. */
    readonly time: string;
    /** How many pods were ready, without those of the cluster itself. */
    readonly readyPods: number;
    /** The object that a person changed, or that broke. */
    readonly object?: MomentObject;
    /** For a change: who made it, how, and with which command. */
    readonly user?: string;
    readonly verb?: string;
    readonly command?: string;
    /** For trouble. */
    readonly reason?: MomentReason;
  };
}

const schema = objectOf(
  "Moment is a revision at which something worth seeing happened. Lists with resourceVersion and resourceVersionMatch=Exact show the cluster's objects at this revision.",
  {
    spec: objectOf('What happened.', {
      type: text(
        'Start: the earliest revision that can be listed. Change: a person changed an object. Trouble: something broke. Progress: pods came, went, or became ready.',
      ),
      revision: text("The store's revision."),
      time: time('When it happened.'),
      readyPods: int32('Number of ready pods, without those of the cluster itself.'),
      object: objectOf('The object that was changed, or that broke.', {
        group: text(),
        resource: text(),
        namespace: text(),
        name: text(),
      }),
      user: text('User who made the change.'),
      verb: text('Verb of the change.'),
      command: text('The kubectl command that made the change.'),
      reason: text('Crashed, ImagePullFailed, Evicted or NodeLost.'),
    }),
  },
);

/** The moments of the cluster's past, oldest first. */
export const moments = defineLabResource<Moment>({
  resource: 'moments',
  kind: 'Moment',
  openApi: schema,
  verbs: ['get', 'list', 'watch'],
  computed: true,
  selectableFields: { 'spec.type': ({ spec }) => spec.type },
  columns: [
    nameColumn,
    column('Type', 'string', 'Start, Change, Trouble or Progress.', ({ spec }) => spec.type),
    column('Revision', 'string', "The store's revision.", ({ spec }) => spec.revision),
    column('Ready', 'integer', 'Number of ready pods.', ({ spec }) => spec.readyPods),
    column('What', 'string', 'What happened.', whatText),
    ageColumn,
  ],
  strategy: computedStrategy(),
});

function whatText({ spec: { command, verb, reason, object } }: Moment): string {
  const about = object === undefined ? '' : `${object.resource}/${object.name}`;
  return [command ?? verb ?? reason, about].filter(Boolean).join(': ') || '<none>';
}
