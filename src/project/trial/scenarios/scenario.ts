import type { Message } from '../../../base/index.ts';
import type { ScenarioKey, ScenarioRecord, Weakness } from '../../../formats/messages/index.ts';
import type { Target } from './choose-targets.ts';
import { TrafficRun } from './traffic-run.ts';
import type { TrialApp } from './trial-app.ts';

/** One way to disturb an app. It begins with a calm app under traffic, and may be run several times. */
export interface Scenario {
  readonly key: ScenarioKey;
  /** A rejection ends the trial as "could not be tried". Use a MessageError to say why. */
  run(run: ScenarioRun): Promise<ScenarioOutcome>;
}

/** What one run of a scenario works with. */
export class ScenarioRun extends TrafficRun {
  /** Set it when a service without a second replica begins to move. */
  expectedSinceMs: number | undefined;
  private readonly key: ScenarioKey;
  private readonly undos: (() => Promise<unknown>)[] = [];
  private finishing: Promise<ScenarioRecord> | undefined;

  constructor(app: TrialApp, targets: readonly Target[], key: ScenarioKey) {
    super(app, targets);
    this.key = key;
    this.expectedSinceMs = key.kind === 'outage' || key.kind === 'data' ? 0 : undefined;
  }

  override read(): ScenarioRecord {
    return { key: this.key, ...super.read(), expectedSinceMs: this.expectedSinceMs };
  }

  /** Ends the traffic, and resolves with the whole record. Judge by this one. */
  finish(): Promise<ScenarioRecord> {
    this.finishing ??= this.complete().then(() => this.read());
    return this.finishing;
  }

  /** Registers what undoes a change. It runs after the weaknesses are explained. Broken pods are replaced anyway. */
  onCleanUp(undo: () => Promise<unknown>): void {
    this.undos.push(undo);
  }

  /** Undoes the scenario's changes, the last one first. */
  async cleanUp(): Promise<void> {
    if (this.undos.length > 0) this.app.isUndisturbed = false;
    for (const undo of this.undos.splice(0).reverse()) await undo();
  }
}

/** What one run of a scenario has measured. */
export interface ScenarioOutcome {
  readonly weaknesses: readonly Weakness[];
  /** Weaknesses that a busy computer could have caused too. They count only if they recur in each repetition. */
  readonly doubts?: readonly Weakness[];
  readonly notes: readonly Message[];
  /** Set if the lack of a weakness shows nothing. The notes say why. */
  readonly isUntried?: boolean;
}
