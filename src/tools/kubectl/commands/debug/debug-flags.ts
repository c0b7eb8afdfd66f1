import type { Call } from '../../command-line/command.ts';
import { boolean, list, text } from '../../../shared/index.ts';
import { fail } from '../../errors.ts';

export const debugFlags = {
  'arguments-only': boolean('The words after -- are arguments for the program, not the program itself'),
  attach: boolean('Wait for the container and attach to it; usual with -i'),
  container: text('The name of the new container, or the one to change in the copy', { short: 'c' }),
  'copy-to': text('Debug a copy of the pod with this name'),
  custom: text('A file with fields of the container to add', { completes: 'file' }),
  env: list('Environment variables: KEY=value'),
  filename: list('The pod that this file describes', { short: 'f', completes: 'file' }),
  image: text('The image with your tools'),
  'image-pull-policy': text('When to pull the image: Always, IfNotPresent, Never'),
  'keep-annotations': boolean('The copy keeps the annotations'),
  'keep-init-containers': boolean('The copy keeps the init containers', { default: true }),
  'keep-labels': boolean('The copy keeps the labels. Services then send it requests'),
  'keep-liveness': boolean('The copy keeps liveness probes'),
  'keep-readiness': boolean('The copy keeps readiness probes'),
  'keep-startup': boolean('The copy keeps startup probes'),
  profile: text('The rights of the container: general, baseline, restricted, netadmin, sysadmin', {
    default: 'general',
  }),
  quiet: boolean('Print only what the container prints', { short: 'q' }),
  replace: boolean('With --copy-to: delete the pod itself'),
  'same-node': boolean('With --copy-to: on the same node'),
  'set-image': list('With --copy-to: other images, as container=image; * is every container'),
  'share-processes': boolean('With --copy-to: containers see each other’s processes', { default: true }),
  stdin: boolean('Send what you type to the container', { short: 'i' }),
  target: text('See the processes of this container'),
  tty: boolean('Give the container a terminal; with -i', { short: 't' }),
};

export type DebugCall = Call<typeof debugFlags>;

/** Reads the values of a flag that are key=value. Throws with upstream's text. */
export function pairsOf(items: readonly string[], flag: string): readonly (readonly [string, string])[] {
  return items.map((item) => {
    const equals = item.indexOf('=');
    if (equals < 0)
      fail(`invalid argument ${JSON.stringify(item)} for "--${flag}" flag: ${item} must be formatted as key=value`);
    return [item.slice(0, equals), item.slice(equals + 1)] as const;
  });
}
