import type { Reason } from '../../../kubernetes/health/index.ts';
import type { LanguageService } from '../language/language-service.ts';
import { isKeptQuiet, type Riddle, withExamRiddle } from '../lessons/riddle.ts';
import type { Reasons } from '../why/reasons.ts';
import type { PracticeStore } from './practice-store.ts';

/**
 * The reasons without those about an exercise: even "something is wrong" or quiet advice would show where to look.
 * Its `hide` also tells the editor, and keeps the riddle of a running exam, whatever the lesson panel shows.
 */
export function withQuietExercises(reasons: Reasons, language: LanguageService, store: PracticeStore): Reasons {
  let ofLesson: Parameters<Reasons['hide']> = [undefined, []];
  const hide = () => {
    const [own, ...rest] = ofLesson;
    const riddle: Riddle | undefined = withExamRiddle(
      own,
      store.get().exam?.tasks.map(({ namespace }) => namespace),
    );
    reasons.hide(riddle, ...rest);
    language.hide(riddle);
  };
  const listener = store.onDidChange(hide);
  hide();
  const isTold = (reason: Reason) => !isKeptQuiet(reason, reasons.riddle);
  return {
    get current() {
      return reasons.current.filter(isTold);
    },
    get problems() {
      return reasons.problems.filter(isTold);
    },
    get riddle() {
      return reasons.riddle;
    },
    of(ref) {
      const reason = reasons.of(ref);
      return reason !== undefined && isTold(reason) ? reason : undefined;
    },
    hide(...next) {
      ofLesson = next;
      hide();
    },
    onDidChange: reasons.onDidChange,
    apply: reasons.apply,
    isRunning: reasons.isRunning,
    dispose() {
      listener.dispose();
      reasons.dispose();
    },
  };
}
