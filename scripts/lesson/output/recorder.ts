import { messageOf } from '../../../src/base/index.ts';
import {
  commandsInBook,
  type RecordedCommand,
  type RecordedLine,
  type Recording,
} from '../../../src/editor/book/index.ts';
import type { StepScript } from '../../../src/editor/extension/course/player/learner-script.ts';
import {
  type CommandRun,
  currentValues,
  type Desk,
  isRepeatable,
  settleMs,
  waitForStep,
  writtenStep,
} from '../../../src/editor/extension/course/player/player.ts';
import { fillIn, type Lesson, type LessonCommand, type LessonStep } from '../../../src/editor/lessons/index.ts';
import { diffOutput, maskLine } from './compare.ts';
import { findChangedSteps } from './recording-file.ts';
import { redact } from './redact.ts';
import { hashRule, noRule, type OutputRules } from './rules.ts';
import { toScreenLines } from './screen-lines.ts';
import { type TrimmedOutput, trimOutput } from './trim.ts';

/** Commands that only read, besides those that the player itself repeats. */
const onlyReads =
  /^(?:drydock ssh \S+ )?(?:(?:docker(?: compose -f \S+)?|crictl) (?:ps|logs)|systemctl status|journalctl)\b/;
/** The end of a wait for output. The play goes on, and reports the lines at its end. */
const notPrinted = 'the expected output does not come';

interface RecorderOptions {
  readonly lesson: Lesson;
  readonly rules: OutputRules;
  /** The lesson's recording before this play. */
  readonly stored: Recording | undefined;
  /** True if the play makes a new recording, so that it does not wait for the stored output. */
  readonly records: boolean;
  /** See `redact`. */
  readonly folders: ReadonlyMap<string, string>;
}

/** The open step, and how often the script has run each of its commands. */
interface OpenStep {
  readonly desk: Desk;
  readonly step: LessonStep;
  readonly followsDetour: boolean;
  readonly runCounts: Map<LessonCommand, number>;
  /** Commands that keep running. Their output is taken when the step is done. */
  readonly running: Map<LessonCommand, CommandRun>;
}

/** Collects the output of one play, and compares it with the lesson's recording. */
export class OutputRecorder {
  /** Where the stored recording differs from this play. */
  readonly stale: string[];
  /** The texts of output.yaml that were not printed. */
  readonly missing: string[] = [];
  private readonly options: RecorderOptions;
  private readonly changedSteps: readonly string[];
  private readonly outputs = new Map<LessonCommand, readonly RecordedLine[]>();
  private readonly prompts = new Map<LessonCommand, string | undefined>();
  private readonly values = new Map<string, string>();
  /** The latest prompt of the program that reads lines. */
  private prompt: string | undefined;

  constructor(options: RecorderOptions) {
    this.options = options;
    this.changedSteps = findChangedSteps(options.lesson, options.rules, options.stored);
    this.stale = this.changedSteps.map((id) => `step ${id}: a command, a rule or a translation has changed`);
  }

  /** The play so far. */
  get recording(): Recording {
    const { lesson, rules, folders } = this.options;
    const toRecorded = (command: LessonCommand): RecordedCommand => ({
      run: command.run,
      prompt: this.prompts.get(command),
      rule: hashRule(rules.get(command) ?? noRule),
      lines: this.outputs.get(command) ?? [],
    });
    const steps = lesson.steps.map((step) => [step.id, commandsInBook(lesson, step).map(toRecorded)] as const);
    return {
      values: new Map([...this.values].sort().map(([name, value]) => [name, redact(value, folders)])),
      steps: new Map(steps.filter(([, commands]) => commands.length > 0)),
    };
  }

  /** Lets `play` take a step at a desk that records. */
  async recordStep(desk: Desk, script: StepScript, play: (desk: Desk) => Promise<void>): Promise<void> {
    await waitForStep(desk);
    const step = writtenStep(desk);
    const followsDetour = script.wrong.length + script.also.length > 0;
    const open: OpenStep = { desk, step, followsDetour, runCounts: new Map(), running: new Map() };
    const playsSolution = script.wrong.at(-1)?.solve === undefined;
    await play(playsSolution ? { ...desk, onRun: (run) => this.noteRun(open, run) } : desk);
    if (open.running.size > 0 && desk.pauseMs) await desk.waiter.sleep(desk.pauseMs);
    for (const [command, run] of open.running) await this.takeOutput(open, command, run);
    for (const [command, count] of open.runCounts) {
      const { run } = this.options.rules.get(command) ?? noRule;
      if (count < run) this.missing.push(`step ${step.id}: the script does not run "${command.run}" ${run} times`);
    }

    // The next step is open already, and its objects may still change.
    const ids = [...step.asks, ...step.objects].map(({ id }) => id);
    this.keepValues(currentValues(desk), (name) => ids.includes(name.split('.')[0] ?? ''));
    for (const { id } of playsSolution ? step.asks : []) {
      const stored = this.options.stored?.values.get(id) ?? '';
      const value = this.recording.values.get(id) ?? '';
      if (value === script.values.get(id) && maskLine(stored) !== maskLine(value))
        this.stale.push(`step ${step.id}: {{${id}}} was "${stored}", and is "${value}"`);
    }
  }

  private keepValues(values: Readonly<Record<string, string>>, isWanted: (name: string) => boolean): void {
    for (const [name, value] of Object.entries(values))
      if (isWanted(name) && value !== '…' && !this.values.has(name)) this.values.set(name, value);
  }

  private async noteRun(open: OpenStep, run: CommandRun): Promise<void> {
    const { step, runCounts, running } = open;
    // If a step has a line twice, the second is meant once the command before it has run.
    const alike = step.commands.filter((_, index) => run.indexes.includes(index));
    const isDue = (one: LessonCommand) => runCounts.has(step.commands[step.commands.indexOf(one) - 1] ?? one);
    const command = alike.findLast(isDue) ?? alike[0];
    if (command === undefined) return;
    runCounts.set(command, (runCounts.get(command) ?? 0) + 1);
    const isWanted = runCounts.get(command) === (this.options.rules.get(command) ?? noRule).run;
    if (!isWanted || !commandsInBook(this.options.lesson, step).includes(command)) return;

    // After `kubectl delete pod {{pod}}`, the name stands for another pod.
    this.keepValues(run.values, (name) => command.run.includes(`{{${name}}}`));
    const promptBefore = this.prompt;
    if (run.command.takesInput && this.options.records) await open.desk.waiter.sleep(settleMs);
    if (run.command.keepsRunning && !isDialogue(run)) running.set(command, run);
    else await this.takeOutput(open, command, run);
    // `kubectl debug` attaches too late for the first prompt.
    if (run.command.isInput) this.prompts.set(command, promptBefore ?? this.prompt);
  }

  /** A script types faster than a cluster acts. So it waits for the expected lines, where more output can come. */
  private async takeOutput(open: OpenStep, command: LessonCommand, run: CommandRun): Promise<void> {
    const { terminal, waiter, settled } = open.desk;
    const { run: line, keepsRunning, takesInput, isInput } = run.command;
    const isSafeToRepeat = isRepeatable(line, '') || onlyReads.test(line);
    const grows = isInput ? !isSafeToRepeat : keepsRunning || takesInput;
    let output = this.judge(open, command, run);
    const isExpected = () => output.missing.length === 0 && (this.options.records || output.differences.length === 0);
    let typed = run.command;
    const lookAgain = async (): Promise<boolean> => {
      // After a wrong turn, the lesson may have found the right object only now.
      const lineNow = this.options.records ? line : fillIn(command.run, currentValues(open.desk));
      if (lineNow !== typed.run) typed = { ...typed, run: lineNow };
      const result = grows ? run.result : await terminal.run(typed);
      await settled();
      output = this.judge(open, command, { ...run, result });
      return isExpected();
    };
    if (!isExpected() && (grows || isSafeToRepeat))
      await waiter
        .until(() => notPrinted, lookAgain, settleMs)
        .catch((error: unknown) => {
          if (messageOf(error) !== notPrinted) throw error;
        });

    this.outputs.set(command, output.lines);
    const where = `step ${open.step.id}: "${line}"`;
    this.missing.push(...output.missing.map((text) => `${where} does not print "${text}", which output.yaml names`));
    if (output.differences.length > 0)
      this.stale.push([`${where} prints other lines`, ...output.differences].join('\n'));
  }

  private judge({ desk, step, followsDetour }: OpenStep, command: LessonCommand, run: CommandRun): JudgedOutput {
    const { lesson, rules, stored, records } = this.options;
    const rule = fillIn(rules.get(command) ?? noRule, { ...currentValues(desk), ...Object.fromEntries(this.values) });
    const { lines, missing } = trimOutput(this.readLines(run), rule);
    const recorded = stored?.steps.get(step.id)?.[commandsInBook(lesson, step).indexOf(command)];
    const isComparable = recorded !== undefined && !this.changedSteps.includes(step.id);
    return {
      lines,
      missing: records || !rule.varies.includes('all') ? missing : [],
      differences: isComparable ? diffOutput(recorded.lines, lines, rule, followsDetour) : [],
    };
  }

  /** A program that reads lines echoes each, and ends its answer with the next prompt. Neither is output. */
  private readLines(run: CommandRun): readonly string[] {
    const raw = run.result.readRaw?.() ?? '';
    const start = run.command.isInput ? raw.indexOf('\n') + 1 : 0;
    const end = isDialogue(run) ? raw.lastIndexOf('\n') + 1 : raw.length;
    const read = (part: string) => redact(toScreenLines(part).join('\n'), this.options.folders);
    if (isDialogue(run)) this.prompt = read(raw.slice(end)) || undefined;
    const text = read(raw.slice(start, end));
    return text === '' ? [] : text.split('\n');
  }
}

interface JudgedOutput extends TrimmedOutput {
  readonly differences: readonly string[];
}

const isDialogue = ({ command }: CommandRun): boolean => command.isInput === true || command.takesInput === true;
