import { inEnglish, message, type Message, say, type ServerTranslator, type Translate } from '../../base/index.ts';

/** How a workflow, a job or a step has ended, in GitHub's words. */
export type WorkflowResult = 'success' | 'failure' | 'cancelled' | 'skipped';

/** A part of a run. Without `step` it is a whole job, and without `job` the whole workflow. */
export interface RunPart {
  /** The job's id, and for a matrix also the number of the combination. */
  readonly job?: string;
  /** From 0. */
  readonly step?: number;
}

/** A job or a step as the file names it. Lines count from 1. */
export interface NamedPart {
  readonly name: string;
  readonly line: number;
}

/** Something to know about a run, with its place. `file` is relative to the repository; default: the workflow's. */
export interface Annotation {
  readonly level: 'error' | 'warning' | 'notice';
  readonly message: string;
  readonly file?: string;
  readonly line?: number;
}

/** What `drydock workflow run --json` prints, one on each line. Secrets are masked in all of them. */
export type WorkflowEvent = RunPart & {
  /** Set if a step's program printed it, and not the runner. */
  readonly source?: 'program';
} & (
    | ({ readonly type: 'job'; readonly steps: readonly NamedPart[] } & NamedPart)
    | { readonly type: 'start'; readonly name: string }
    | { readonly type: 'log'; readonly text: string; readonly style?: 'command' | 'group' }
    | ({ readonly type: 'annotation' } & Annotation)
    | { readonly type: 'end'; readonly name: string; readonly result: WorkflowResult; readonly durationMs: number }
  );

/** The same event with Drydock's hints translated. Names, commands and titles are the user's. */
export function translateEvent(event: WorkflowEvent, translate: ServerTranslator): WorkflowEvent {
  const source = event.source ?? 'workflow';
  if (event.type === 'annotation') return { ...event, message: translate(event.message, source) };
  return event.type === 'log' && event.style === undefined ? { ...event, text: translate(event.text, source) } : event;
}

/** How a run looks in a terminal. `file` is the workflow's. */
export interface LogLook {
  readonly file: string;
  readonly hasColors: boolean;
  /** Translates the lines that begin and end a workflow or a job. */
  readonly t?: Translate;
}

const colors = {
  bold: 1,
  command: 36,
  error: 31,
  failure: 31,
  success: 32,
  warning: 33,
  cancelled: 33,
  notice: 36,
  skipped: 2,
};
const marks = { success: '✓', failure: '✗', cancelled: '✗', skipped: '-' };
const workflowEnds = (name: string): Record<WorkflowResult, Message> => ({
  success: message('Workflow {0} succeeded', name),
  failure: message('Workflow {0} failed', name),
  cancelled: message('Workflow {0} was cancelled', name),
  skipped: message('Workflow {0} was skipped', name),
});
const jobEnds = (name: string): Record<WorkflowResult, Message> => ({
  success: message('Job {0} succeeded', name),
  failure: message('Job {0} failed', name),
  cancelled: message('Job {0} was cancelled', name),
  skipped: message('Job {0} was skipped', name),
});

/** The lines that show an event, each with its line break. The command and the editor show the same. */
export function eventText(event: WorkflowEvent, { file, hasColors, t = inEnglish }: LogLook): string {
  const isStep = event.step !== undefined;
  const lines = (depth: number, text: string, color?: keyof typeof colors) =>
    text
      .split('\n')
      .map((line) => `${'  '.repeat(depth)}${hasColors && color ? `\x1b[${colors[color]}m${line}\x1b[0m` : line}\n`)
      .join('');
  const depth = isStep ? 2 : event.job === undefined ? 0 : 1;
  switch (event.type) {
    case 'job':
      return `\n${lines(0, t('Job {0}', event.name), 'bold')}`;
    case 'start':
      return isStep
        ? lines(1, `▶ ${event.name}`, 'bold')
        : lines(0, t('Drydock runs "{0}" in the lab, not on GitHub.', event.name));
    case 'log':
      if (event.style === 'command') return lines(depth, `$ ${event.text}`, 'command');
      return event.style === 'group' ? lines(depth, `▾ ${event.text}`, 'bold') : lines(depth, event.text);
    case 'annotation': {
      const place = event.line === undefined ? '' : `${event.file ?? file}:${event.line}: `;
      return lines(depth, `${place}${event.level}: ${event.message}`, event.level);
    }
    case 'end': {
      const { name, result, durationMs } = event;
      const time = result === 'skipped' ? '' : ` (${(durationMs / 1000).toFixed(1)}s)`;
      if (isStep) return lines(1, `${marks[result]} ${name}${result === 'skipped' ? ' (skipped)' : time}`, result);
      const outcome = say((depth === 0 ? workflowEnds(name) : jobEnds(name))[result], t);
      const words = `${marks[result]} ${outcome}${time}`;
      return (depth === 0 ? '\n' : '') + lines(0, words, result);
    }
  }
}
