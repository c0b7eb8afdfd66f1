import { translate } from '../../shared/translate.ts';
import { iconButton } from './time-controls.ts';

const clockPath = 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2M8 5v3l2 2';

/** Folds the timeline away. Until the user chooses, it is folded in a short panel. */
export interface TimeFold {
  /** The button for the toolbar. */
  readonly toggle: HTMLElement;
  unfold(): void;
  dispose(): void;
}

/** Creates the button that folds and unfolds `timeLine`. `onFold` is called when the user folds it. */
export function createTimeFold(timeLine: HTMLElement, onFold: () => void): TimeFold {
  const shortPanel = matchMedia('(max-height: 559px)');
  let choice: boolean | undefined;
  const isOpen = (): boolean => choice ?? !shortPanel.matches;
  const draw = (): void => {
    timeLine.classList.toggle('collapsed', !isOpen());
    toggle.ariaPressed = String(isOpen());
  };
  const choose = (opens: boolean): void => {
    choice = opens;
    draw();
    if (!opens) onFold();
  };
  const toggle = iconButton(translate('Show the timeline'), clockPath, () => choose(!isOpen()));
  toggle.className = 'tab time-toggle';
  shortPanel.addEventListener('change', draw);
  draw();
  return {
    toggle,
    unfold: () => (isOpen() ? undefined : choose(true)),
    dispose: () => shortPanel.removeEventListener('change', draw),
  };
}
