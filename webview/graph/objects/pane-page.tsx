import type { JSX } from 'preact';
import { type Line, type PlacedBox, selectedPodsOf } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { hiddenCauseText } from '../state-words.ts';
import { Details } from './details.tsx';
import { type LegendEntry, LegendShape } from './legend.tsx';
import { Picture, type PictureProps } from './picture.tsx';
import { TextForm } from './text-form.tsx';
import { proofOf, sentenceOf } from './words.ts';

/** The line under the pointer, and where the pointer is in the window. */
export interface Tip {
  readonly line: Line;
  readonly x: number;
  readonly y: number;
}

interface PageProps {
  readonly picture: PictureProps;
  readonly legend: readonly LegendEntry[];
  readonly isText: boolean;
  readonly opened: PlacedBox | undefined;
  readonly tip: Tip | undefined;
  toggleText(): void;
  toggleStack(key: string): void;
  close(): void;
  save(): void;
}

/** From top to bottom: notices, the picture or its text form, the chosen box, and the legend with two buttons. */
export function PanePage({ picture, legend, isText, opened, tip, ...actions }: PageProps): JSX.Element {
  const { layout, source } = picture;
  const isEmpty = layout.boxes.length === 0;
  const linesOf = ({ box }: PlacedBox): readonly Line[] =>
    layout.lines.map(({ line }) => line).filter(({ from, to }) => from === box || to === box);
  return (
    <>
      <div class="ob-notices" role="status">
        {source.notices.map((text) => (
          <p key={text}>{text}</p>
        ))}
        <SelectorNotice {...picture} />
      </div>
      {layout.frames.some(({ frame, isFolded }) => frame.hidesLines && !isFolded && frame.boxes.length > 0) && (
        <p class="ob-hiding">{hiddenCauseText()}</p>
      )}
      <div class="ob-scroller">
        {isText ? (
          <TextForm layout={layout} wording={source} />
        ) : (
          // biome-ignore lint/a11y/useSemanticElements: it is a picture with buttons in it
          <svg
            class="ob-picture"
            width={layout.width}
            height={layout.height}
            role="group"
            aria-label={translate('Objects')}
          >
            <Picture {...picture} />
          </svg>
        )}
        {isEmpty && <p class="ob-empty">{source.emptyText}</p>}
      </div>
      {opened && <Details box={opened.box} lines={linesOf(opened)} source={source} {...actions} />}
      <footer class="ob-foot" hidden={isEmpty}>
        <span class="ob-legend" aria-hidden="true">
          {!isText &&
            legend.map((entry) => (
              <svg key={entry.text} class="ob-picture" width={entry.width} height={16} aria-hidden="true">
                <LegendShape entry={entry} />
              </svg>
            ))}
          {!isText && legend.length > 0 && (
            <span class="ob-hint">{translate('Point at a line to see the field that makes it.')}</span>
          )}
        </span>
        <button type="button" class="tab" aria-pressed={isText} onClick={actions.toggleText}>
          {translate('As text')}
        </button>
        <button type="button" class="tab" onClick={actions.save}>
          {translate('Save as SVG')}
        </button>
      </footer>
      {tip && <LineTip {...tip} />}
    </>
  );
}

/** The user's latest `-l`, and how many pods it finds. */
function SelectorNotice({ layout, source: { typedSelector } }: PictureProps): JSX.Element | null {
  const labelled = layout.boxes.filter(({ box, frame }) => box.labels && frame === (typedSelector?.namespace ?? frame));
  if (typedSelector === undefined || labelled.length === 0) return null;
  const { text, requirements } = typedSelector;
  const all = labelled.flatMap(({ box }) => selectedPodsOf(box, []));
  const selected = labelled.flatMap(({ box }) => selectedPodsOf(box, requirements));
  return (
    <p>
      <code>-l {text.includes(' ') ? `"${text}"` : text}</code>{' '}
      {translate('Matching pods in this picture: {0} of {1}', selected.length, all.length)}
    </p>
  );
}

const tipWidthMax = 340;

function LineTip({ line, x, y }: Tip): JSX.Element {
  const proof = proofOf(line);
  const left = Math.max(4, Math.min(x - 40, innerWidth - tipWidthMax - 4));
  const place = y < innerHeight / 2 ? { top: `${y + 16}px` } : { bottom: `${innerHeight - y + 12}px` };
  return (
    <div class="ob-tip" role="tooltip" style={{ left: `${left}px`, maxWidth: `${tipWidthMax}px`, ...place }}>
      <p>{sentenceOf(line)}</p>
      {proof && <small>{translate('Written in {0}:', proof.label)}</small>}
      {proof && <code>{proof.code}</code>}
    </div>
  );
}
