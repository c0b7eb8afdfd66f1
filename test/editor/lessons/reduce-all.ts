import type { Lesson } from '../../../src/editor/lessons/index.ts';
import { reduce, type SessionEvent, type SessionState } from '../../../src/editor/lessons/session/session-state.ts';

/** The state after some events. An event's progress gets the terminal's lines so far, as it has in a session. */
export function reduceAll(lesson: Lesson, start: SessionState, events: readonly SessionEvent[]): SessionState {
  return events.reduce((state, event) => {
    const { terminalLines } = state.progress;
    return reduce(
      lesson,
      state,
      'progress' in event ? { ...event, progress: { ...event.progress, terminalLines } } : event,
    );
  }, start);
}
