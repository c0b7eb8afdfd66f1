import type { ComponentChild } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { FindingView, FixView, TrialPanelMessage } from '../../src/editor/protocol/index.ts';
import { say, translate } from '../shared/translate.ts';

/** Sends a message to the extension. */
export type Post = (message: TrialPanelMessage) => void;

interface FindingProps {
  readonly view: FindingView;
  readonly scenario: number;
  readonly finding: number;
  /** A trial is running. */
  readonly isBusy: boolean;
  readonly post: Post;
}

/** From this width of the page, an edit has room beside its finding. */
export const widePixelsMin = 820;

/** A measurement, its cause, its line and its lesson, and the button that tries again. */
export function Finding({ view, scenario, finding, isBusy, post }: FindingProps): ComponentChild {
  const { measurement, sentence, advice, place, lessonTitle, fix } = view;
  const repeat = (): void => {
    if (!isBusy) post(fix === undefined ? { type: 'tryAgain', scenario } : { type: 'fix', scenario, finding });
  };
  const id = `finding-${scenario}-${finding}`;
  return (
    <div class="finding">
      <div>
        <p>
          <strong id={id}>{say(measurement)}</strong> {sentence && say(sentence)}
        </p>
        <p>
          {place !== undefined && (
            <button type="button" class="link place" onClick={() => post({ type: 'openPlace', scenario, finding })}>
              {place}
            </button>
          )}{' '}
          {advice === undefined ? translate('The trial has found no cause for this.') : say(advice)}
        </p>
        <div class="buttons">
          <button type="button" class="button primary" aria-disabled={isBusy} aria-describedby={id} onClick={repeat}>
            {fix === undefined ? translate('Try Again') : translate('Fix and Try Again')}
          </button>
          {isBusy && <span class="muted">{translate('Wait for the end of the trial, or stop it.')}</span>}
          {lessonTitle !== undefined && (
            <button
              type="button"
              class="link lesson"
              title={lessonTitle}
              onClick={() => post({ type: 'learn', scenario, finding })}
            >
              {translate('Lesson · {0}', lessonTitle)}
            </button>
          )}
        </div>
      </div>
      {fix !== undefined && <Edit fix={fix} />}
    </div>
  );
}

function Edit({ fix: { title, hunks, sideEffects } }: { readonly fix: FixView }): ComponentChild {
  const [isOpen, setOpen] = useState(innerWidth >= widePixelsMin);
  useEffect(() => {
    const wide = matchMedia(`(min-width: ${widePixelsMin}px)`);
    const follow = (): void => setOpen(wide.matches);
    wide.addEventListener('change', follow);
    return () => wide.removeEventListener('change', follow);
  }, []);
  return (
    <div class="edit">
      <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{translate('The fix: {0}', say(title))}</summary>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must reach it to scroll */}
        <pre tabIndex={0}>
          {hunks.map(({ place, lines }) => [
            <div key={place} class="hunk">
              {place}
            </div>,
            withoutIndent(lines).map((line, index) =>
              line.startsWith('+') ? <ins key={index}>{line}</ins> : <del key={index}>{line}</del>,
            ),
          ])}
        </pre>
      </details>
      {sideEffects.map((each, index) => (
        <p key={index} class="side-effect">
          {say(each)}
        </p>
      ))}
    </div>
  );
}

/** Keeps each line's sign, and drops the indent that all have. */
function withoutIndent(lines: readonly string[]): readonly string[] {
  const indents = lines.map((line) => line.slice(1).search(/\S/)).filter((indent) => indent >= 0);
  return lines.map((line) => `${line[0]} ${line.slice(1 + Math.min(...indents))}`);
}
