import { type Listen, type Message, message } from '../../base/index.ts';
import type { Reason } from '../../kubernetes/health/index.ts';
import type { CheckResult } from './lesson-check.ts';
import { allChecksOf, type LessonStep } from './lesson.ts';
import type { Place } from './place.ts';
import type { TrialName } from './trial-names.ts';

/** What a trial is doing, or what it has found. */
export interface TrialReport {
  /** stopped: there is no verdict, because the learner has stopped it or a wait took too long. */
  readonly phase: 'running' | 'passed' | 'failed' | 'stopped';
  readonly sentences: readonly Message[];
  /** What *Why?* knew when the trial ended. It stays until the next run. */
  readonly cause?: Reason | undefined;
}

/** What a milestone has in addition to a lesson's state. */
export interface ProjectState {
  /** Where the learner's manifests are. */
  readonly folder: string;
  /** The files and objects of earlier milestones that the lab has just supplied. */
  readonly supplied: readonly string[];
  /** Why files of the learner's could not be used for that. */
  readonly fileErrors: readonly unknown[];
  readonly reports: ReadonlyMap<TrialName, TrialReport>;
}

/** The part of a milestone's scene that runs trials, one at a time. */
export interface Project {
  readonly state: ProjectState;
  readonly onChange: Listen<void>;
  /** Resolves when the trial has ended and cleaned up. Never rejects. Starts nothing while a trial runs. */
  runTrial(name: TrialName): Promise<void>;
  stopTrial(): Promise<void>;
}

/** The id of a milestone's lesson. The first is 1. */
export const milestoneId = (milestone: number): string => `project-${milestone}`;

/** Reads the field `milestone` of a lesson. Throws LessonError. */
export function parseMilestone(lesson: Place, steps: readonly LessonStep[]): number | undefined {
  const { value } = lesson.at('milestone');
  if (value === undefined && !steps.flatMap(allChecksOf).some(({ kind }) => kind === 'trial')) return undefined;
  if (typeof value === 'number' && lesson.at('id').value === milestoneId(value)) return value;
  return lesson.at('milestone').fail('only the lessons of the course’s project have a milestone or a trial');
}

/** The result of a `trial` check. */
export function evaluateTrial(report: TrialReport | undefined): CheckResult {
  if (report?.phase !== 'failed') return { passed: report?.phase === 'passed' };
  return { passed: false, missing: message('The trial has failed. Fix the cause, and run it again.') };
}
