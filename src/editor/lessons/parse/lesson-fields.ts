import { requestFields } from '../checks/request.ts';
import { checkFields } from './parse-check.ts';

/** The fields of lesson.yaml: of the lesson, and of the items of its lists. docs/writing-lessons.md explains them. */
export const fields = {
  lesson: [
    'id',
    'minutes',
    'namespace',
    'ownLab',
    'needs',
    'start',
    'broken',
    'converts',
    'resources',
    'usesWholeCluster',
    'controlPlanes',
    'nodes',
    'nodeLabels',
    'secondCluster',
    'emptyMachines',
    'repository',
    'milestone',
    'needsSuccess',
    'showsLabels',
    'added',
    'steps',
    'formatVersion',
  ],
  steps: [
    'id',
    'type',
    'optional',
    'options',
    'right',
    'questions',
    'ask',
    'commands',
    'afterRestart',
    'ports',
    'files',
    'checks',
    'keeps',
    'mistakes',
    'deletes',
    'assumesOnce',
    'objects',
    'view',
    'about',
    'layout',
    'rows',
    'scroll',
    'problems',
    'provokes',
    'picture',
    'guess',
    'leavesRiddle',
    'hasNoRiddle',
    'covers',
    'added',
    'solution',
    'examples',
  ],
  converts: ['object', 'to'],
  nodes: ['setUp', 'cleanUp', 'files'],
  setUp: ['ssh', 'run', 'until'],
  cleanUp: ['ssh', 'run', 'until'],
  questions: ['id', 'options', 'right'],
  ask: ['id', 'pattern', 'except'],
  ports: ['id', 'default', 'of', 'kubectl', 'to'],
  afterRestart: ['run', 'keepsRunning', 'unless'],
  commands: ['run', 'shown', 'hasButton', 'keepsRunning', 'isInput', 'isQuoted'],
  objects: ['id', 'namespace', 'object', 'new', 'gone', 'prefer', 'isSnapshot'],
  about: ['object', 'namespace'],
  request: requestFields,
} as const;

/** The fields that can be added to a mapping. parent: the field that it stands in, if any. written: its fields so far. */
export function fieldsAt(parent: string | undefined, written: readonly string[]): readonly string[] {
  const all: readonly string[] = ['checks', 'keeps', 'mistakes'].includes(parent ?? '')
    ? checkFields(written)
    : (new Map(Object.entries(fields)).get(parent ?? 'lesson') ?? []);
  return all.filter((field) => !written.includes(field));
}
