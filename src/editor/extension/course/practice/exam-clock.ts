import type { Disposable } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { minutesLeftOf } from '../../../practice/index.ts';
import type { PracticeStore } from '../library/practice-store.ts';

/** A timer for the whole exam would stand still while the laptop sleeps. */
const tickMs = 1000;

/** While an exam runs, tells the store's listeners of each new minute. Calls onEnd once for each exam. */
export function followExamClock(
  store: PracticeStore,
  clock: Pick<Clock, 'nowMs' | 'schedule'>,
  onEnd: () => void,
): Disposable {
  let timer: Disposable | undefined;
  let shownMinutes: number | undefined;
  const tick = () => {
    timer = undefined;
    const { exam } = store.get();
    const minutes = exam && minutesLeftOf(exam, clock.nowMs());
    if (exam !== undefined) wind();
    if (minutes === shownMinutes) return;
    shownMinutes = minutes;
    if (minutes === 0) onEnd();
    else store.update({});
  };
  const wind = () => void (timer ??= clock.schedule(tickMs, tick));
  const listener = store.onDidChange(wind);
  wind();
  return {
    dispose() {
      listener.dispose();
      timer?.dispose();
    },
  };
}
