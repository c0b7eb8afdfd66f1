import type { ComponentChildren, JSX } from 'preact';
import { translate } from '../../shared/translate.ts';
import { type LegendEntry, LegendShape } from './legend.tsx';

/** The legend and the buttons below a picture. */
export interface FooterProps {
  readonly legend: readonly LegendEntry[];
  readonly isText: boolean;
  /** Stands beside the legend if there is room. */
  readonly hint: string;
  /** The button between the overview and all objects. */
  readonly other: { readonly text: string; run(): void } | undefined;
  toggleText(): void;
  save(): void;
}

/** Draws it. */
export function Footer({ legend, isText, hint, other, toggleText, save }: FooterProps): JSX.Element {
  return (
    <footer class="ob-foot">
      <span class="ob-legend" aria-hidden="true">
        {!isText &&
          legend.map((entry) => (
            <svg key={entry.text} class="ob-picture" width={entry.width} height={16} aria-hidden="true">
              <LegendShape entry={entry} />
            </svg>
          ))}
        {!isText && <span class="ob-hint">{hint}</span>}
      </span>
      {other && (
        <button type="button" class="tab ob-other" onClick={other.run}>
          {other.text}
        </button>
      )}
      <button type="button" class="tab" aria-pressed={isText} onClick={toggleText}>
        {translate('As text')}
      </button>
      <button type="button" class="tab" onClick={save}>
        {translate('Save as SVG')}
      </button>
    </footer>
  );
}

const tipWidthMax = 340;

/** A note beside the pointer, which is at x and y in the window. */
export function Tooltip({
  x,
  y,
  children,
}: {
  readonly x: number;
  readonly y: number;
  readonly children: ComponentChildren;
}): JSX.Element {
  const left = Math.max(4, Math.min(x - 40, innerWidth - tipWidthMax - 4));
  const place = y < innerHeight / 2 ? { top: `${y + 16}px` } : { bottom: `${innerHeight - y + 12}px` };
  return (
    <div class="ob-tip" role="tooltip" style={{ left: `${left}px`, maxWidth: `${tipWidthMax}px`, ...place }}>
      {children}
    </div>
  );
}
