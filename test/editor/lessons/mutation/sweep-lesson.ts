// Plays a lesson, and tries the mutants of each step in which the scripted learner edits a YAML file.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse, parseAllDocuments, stringify } from 'yaml';
import type { Lab } from '../../../../scripts/lesson/lab.ts';
import {
  type Action,
  type FileAction,
  type StepScript,
  textAfter,
} from '../../../../src/editor/extension/course/player/learner-script.ts';
import { currentValues, waitForStep, writeAnswers } from '../../../../src/editor/extension/course/player/player.ts';
import { type OpenDesk, type PlayOptions, storedProgress } from '../../../../scripts/lesson/play-lesson.ts';
import { fillIn, fillInKnown } from '../../../../src/editor/lessons/fill-in.ts';
import { type LessonStep, noProgress, wordsOfPorts } from '../../../../src/editor/lessons/index.ts';
import type { KubernetesObject } from '../../../../src/kubernetes/api/index.ts';
import { realClock } from '../../../../src/platform/real/index.ts';
import { observeBehaviour } from './behaviour.ts';
import { mutantsOf } from './mutants.ts';
import { respellingsOf } from './respellings.ts';
import { takeSnapshot } from './snapshot.ts';
import { type Outcome, sweep, type SweepReport, unexplainedChecks } from './sweep.ts';

/** An entry of testdata/lesson-steps.yaml, which explains the fields. */
interface StepLabels {
  readonly free?: readonly string[];
  readonly seconds?: number;
  readonly kinds?: readonly string[];
  readonly undo?: readonly string[];
  readonly skip?: string;
}

/** By `lesson/step`. */
export const stepLabels: Readonly<Record<string, StepLabels>> = parse(
  readFileSync(new URL('testdata/lesson-steps.yaml', import.meta.url), 'utf8'),
);

/** No task prescribes the name of an app container. */
const alwaysFree = ['\\.containers\\.\\d\\.name changed', '^respelled'];

/** What the scripted learner does to solve a step. */
export const actionsOf = ({ commands }: LessonStep, { first, instead, more }: StepScript): readonly Action[] => [
  ...first,
  ...(instead ?? commands),
  ...more,
];

/** True if an action writes a manifest. */
export const editsYaml = (action: Action): action is FileAction => 'file' in action && /\.ya?ml$/.test(action.file);

/** The `beforeStep` of a play that sweeps. only: matches `lesson/step`, a space and the id of a mutant. */
export function sweepSteps(
  onReport: (step: string, report: SweepReport) => void,
  only = /./,
): NonNullable<PlayOptions['beforeStep']> {
  return async (desk, script, lab) => {
    const step = desk.lesson.steps.find(({ id }) => id === desk.sessions[0].state.step.id);
    const key = `${desk.lesson.id}/${step?.id}`;
    const labels = stepLabels[key];
    if (step === undefined || labels === undefined || labels.skip !== undefined) return;
    const report = await sweepStep(desk, lab, script, actionsOf(step, script), labels, (id) =>
      only.test(`${key} ${id}`),
    );
    if (report !== undefined) onReport(key, report);
  };
}

async function sweepStep(
  desk: OpenDesk,
  { session: cluster }: Lab,
  script: StepScript,
  actions: readonly Action[],
  { free = [], seconds = 10, kinds = [], undo = [] }: StepLabels,
  isChosen: (mutantId: string) => boolean,
): Promise<SweepReport | undefined> {
  const edits = actions.filter(editsYaml);
  const lastEdit = edits.at(-1);
  assert(lastEdit !== undefined, 'the step edits no manifest');
  const file = path.join(desk.folder, lastEdit.file);
  const originals = edits.map((edit) => ({
    ...edit,
    edit: undefined,
    text: readFileSync(path.join(desk.folder, edit.file), 'utf8'),
  }));
  const given = readManifests(file);
  await perform(desk, edits);
  const solution = readManifests(file);
  await perform(desk, originals);
  const mutants = [...mutantsOf(solution, given), ...(given.length === 0 ? respellingsOf(solution) : [])].filter(
    ({ id }) => isChosen(id),
  );
  if (mutants.length === 0) return undefined;

  const stored = (await storedProgress(desk)).map((progress) => ({ ...progress, baseline: undefined }));
  desk.restartSessions([]);
  await realClock.sleep(35_000); // the pods of earlier steps finish terminating
  await cluster.refreshDiscovery();
  const restore = await takeSnapshot(cluster, [...solution.flatMap(({ kind }) => kind ?? []), ...kinds]);
  const attempt = async (objects: readonly KubernetesObject[]): Promise<Outcome | 'invalid'> => {
    desk.restartSessions(stored.slice(0, 1));
    await beginStep(desk, script);
    const at = actions.indexOf(lastEdit);
    await perform(desk, actions.slice(0, at));
    writeManifests(file, objects);
    const outcome = (await perform(desk, actions.slice(at + 1), true)) ? await awaitOutcome(desk, seconds) : 'invalid';
    desk.restartSessions([]);
    for (const run of undo) await desk.terminal.run({ run });
    await perform(desk, originals);
    await restore();
    return outcome;
  };
  try {
    return await sweep({ solution, mutants, free: [...free, ...alwaysFree], attempt });
  } finally {
    desk.restartSessions(stored);
  }
}

const isDone = ({ sessions: [{ state }] }: OpenDesk): boolean => state.progress.doneSteps.includes(state.step.id);

/** Answers the step's questions, so that only its checks decide. */
async function beginStep(desk: OpenDesk, { values }: StepScript): Promise<void> {
  const [session] = desk.sessions;
  desk.terminal.clear();
  await waitForStep(desk);
  for (const [id, value] of values) session.write(id, value);
  for (const { id, options } of session.state.step.questions)
    session.choose(id, options.find(({ isRight }) => isRight)?.id ?? '');
  assert(!isDone(desk), 'the last mutant was not undone');
}

async function awaitOutcome(desk: OpenDesk, seconds: number): Promise<Outcome> {
  const [session] = desk.sessions;
  await realClock.sleep(seconds * 1000);
  writeAnswers(desk);
  await session.evaluated();
  return {
    passed: isDone(desk),
    unexplained: unexplainedChecks(session.state.step, session.state.results),
    behaviour: await observeBehaviour(desk.client, desk.lesson.namespace),
  };
}

/** Unlike the scripted learner, it goes on after a failure. With mustApply, false means that a manifest was refused. */
async function perform(desk: OpenDesk, actions: readonly Action[], mustApply = false): Promise<boolean> {
  for (const action of actions) {
    if ('file' in action) {
      const ports = wordsOfPorts(desk.lesson, desk.sessions[0]?.state.progress ?? noProgress);
      writeFileSync(
        path.join(desk.folder, action.file),
        fillInKnown(textAfter(action, desk.source, desk.folder), ports),
      );
    }
    if ('passed' in action) await realClock.sleep(5000);
    if (!('run' in action)) continue;
    for (let tries = 0; tries < 4; tries++) {
      const run = fillIn(action.run, currentValues(desk));
      if (run.includes('…')) break;
      const { output, hasFailed } = await desk.terminal.run({ ...action, run });
      await desk.settled();
      if (mustApply && hasFailed && /^(kubectl apply|helm upgrade|docker compose .* up) /.test(run)) return false;
      if (output.includes(action.until ?? '')) break;
      await realClock.sleep(2000);
    }
  }
  return true;
}

/** Each action of a Helm template becomes one word. */
export function readManifests(file: string): readonly KubernetesObject[] {
  const text = readFileSync(file, 'utf8').replaceAll(
    /\{\{.*?\}\}/g,
    (action) => `_${Buffer.from(action).toString('hex')}_`,
  );
  return [...parseAllDocuments(text)].flatMap((document) =>
    document.errors.length > 0 ? [] : (document.toJS() ?? []),
  );
}

/** The reverse of `readManifests`. */
export function writeManifests(file: string, objects: readonly KubernetesObject[]): void {
  const text = objects.map((object) => stringify(object, { version: '1.1', lineWidth: 0 })).join('---\n');
  writeFileSync(
    file,
    text.replaceAll(/_(7b7b[\da-f]+)_/g, (_, hex: string) => Buffer.from(hex, 'hex').toString()),
  );
}
