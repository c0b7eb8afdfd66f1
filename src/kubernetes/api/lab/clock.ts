import { statusSubresource } from '../define-resource.ts';
import { between } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import type { NameRule } from '../object-meta-validation.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { int32, objectOf, time } from '../schema/open-api-parts.ts';
import { formatTime } from '../time.ts';
import { defineLabResource, labStrategy } from './define-lab-resource.ts';
import { clockName } from './names-and-limits.ts';

const clockSpeedMax = 20;

/** How fast time passes in the cluster. */
export interface LabClock extends KubernetesObject {
  readonly spec: { readonly speed?: number };
  /** At the last change of the speed, start or restore, time was the time in the cluster and realTime the machine's. */
  readonly status?: { readonly speed: number; readonly time: string; readonly realTime: string };
}

const nameIsCluster: NameRule = (name) => (name === clockName ? [] : [`must be '${clockName}': there is one clock`]);

const schema = objectOf(
  'Clock is the clock of the whole cluster. Let it run faster, and you need not wait: with speed 20, five minutes pass in 15 seconds. There is one object, called cluster.',
  {
    spec: objectOf('The wanted speed.', {
      speed: int32(
        `How many seconds pass in the cluster in each second, from 1 to ${clockSpeedMax}. Default: 1. It is 1 again when the cluster restarts.`,
      ),
    }),
    status: objectOf('The last change of speed. The lab writes it.', {
      speed: int32('The current speed.'),
      time: time('The time in the cluster when the speed changed.'),
      realTime: time('The real time at the same moment.'),
    }),
  },
);

/** The clock of the cluster. */
export const clocks = defineLabResource<LabClock>({
  resource: 'clocks',
  kind: 'Clock',
  openApi: schema,
  subresources: [statusSubresource('Clock')],
  columns: [
    nameColumn,
    column('Speed', 'integer', 'How many seconds pass in each second.', ({ spec }) => spec.speed ?? 1),
    column('Time', 'string', 'The time in the cluster now.', (_clock, nowMs) => formatTime(nowMs)),
  ],
  strategy: labStrategy<LabClock>({
    name: nameIsCluster,
    validateSpec({ spec: { speed = 1 } }) {
      const errors: FieldError[] = [];
      between(1, clockSpeedMax)(speed, 'spec.speed', errors);
      return errors;
    },
    canChange: true,
  }),
});
