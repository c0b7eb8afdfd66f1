import { messageOf } from '../../src/base/index.ts';
import { durationMs } from '../../src/editor/dashboard/index.ts';
import { translate } from '../shared/translate.ts';

const retryMs = 2000;
/** Grafana's own lower limit. */
const refreshMsMin = 5000;
/** A timer with a much longer delay would run at once. */
const refreshMsMax = 86_400_000;

/** Reads and draws a page. Resolves with a problem to show, or ''. `isLatest` is false once another load has begun. */
type Load = (isLatest: () => boolean) => Promise<string>;

/** Loads a page again and again, and sooner after a failure. */
export class Refresher {
  private readonly showProblem: (problem: string) => void;
  private timer: number | undefined;
  private generation = 0;

  constructor(showProblem: (problem: string) => void) {
    this.showProblem = showProblem;
  }

  /** Loads now, and then after each `period`, such as `5s`. An empty period loads once. */
  start(period: string, load: Load): void {
    this.stop();
    const { generation } = this;
    const isLatest = (): boolean => generation === this.generation;
    const finish = (problem: string, delayMs: number | undefined): void => {
      if (!isLatest()) return;
      this.showProblem(problem && `✕ ${problem}`);
      if (delayMs !== undefined) this.timer = setTimeout(() => this.start(period, load), delayMs);
    };
    const periodMs = durationMs(period);
    const delayMs = periodMs === undefined ? undefined : Math.min(Math.max(periodMs, refreshMsMin), refreshMsMax);
    load(isLatest).then(
      (problem) => finish(problem, delayMs),
      (error) => finish(translate('Prometheus does not answer yet: {0}', messageOf(error)), retryMs),
    );
  }

  stop(): void {
    this.generation++;
    clearTimeout(this.timer);
  }
}
