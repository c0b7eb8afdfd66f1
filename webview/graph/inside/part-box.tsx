import type { ComponentChildren, JSX } from 'preact';
import type { InsideNode, PartId, Rect } from '../../../src/editor/graph/index.ts';
import { textWidth } from '../../shared/text-width.ts';
import { fitLines } from '../../shared/fit-text.ts';
import { type InsideScene, isSelected, type Selection } from './inside-scene.ts';
import { kindOfPart, wordsOf } from './part-words.ts';

/** What every piece of the diagram gets. */
export interface DiagramProps {
  readonly scene: InsideScene;
  select(selection: Selection): void;
}

const lineHeight = 13;

/** Line drawings in a square of 14 units. */
const icons: Readonly<Record<ReturnType<typeof kindOfPart> | 'node', string>> = {
  client: 'M1.5 3.5 5 7l-3.5 3.5M7 11h5.5',
  api: 'M7 4.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5M7 .5v4M7 9.5v4M.5 7h4M9.5 7h4',
  etcd: 'M2 3c0-2.6 10-2.6 10 0s-10 2.6-10 0v8c0 2.6 10 2.6 10 0V3M2 7c0 2.6 10 2.6 10 0',
  controllers: 'M2 6a5.1 5.1 0 0 1 9.5-1.5M12 1.5v3.3H8.7M12 8a5.1 5.1 0 0 1-9.5 1.5M2 12.5V9.2h3.3',
  scheduler: 'M7 1v11.5M7 5.5 2 9v3.5M7 5.5 12 9v3.5',
  kubelet: 'M.8 7C3.5 2 10.5 2 13.2 7 10.5 12 3.5 12 .8 7M7 5.5a1.5 1.5 0 1 0 0 3 1.5 1.5 0 0 0 0-3',
  runtime: 'M1 3.5h12v7.5H1zM4.3 5.8v3M7 5.8v3M9.7 5.8v3',
  proxy: 'M1 4.5h11M9.5 2 12 4.5 9.5 7M13 9.5H2M4.5 7 2 9.5 4.5 12',
  node: 'M1.5 2h11v4h-11zM1.5 8h11v4h-11zM3.5 4h1M3.5 10h1',
};
const cross = 'M3 3l8 8M11 3l-8 8';

/** The icon of a part. A part that is down has a cross instead. */
export function Icon({
  of,
  x,
  y,
}: {
  readonly of: keyof typeof icons | 'cross';
  readonly x: number;
  readonly y: number;
}): JSX.Element {
  return <path class={`icon ${of}`} d={of === 'cross' ? cross : icons[of]} transform={`translate(${x} ${y})`} />;
}

/** Joins the class names that apply. */
export const classes = (...names: readonly (string | false)[]): string => names.filter(Boolean).join(' ');

interface ButtonProps extends DiagramProps {
  readonly selection: Selection;
  readonly look: string;
  readonly label: string;
  readonly isSubject?: boolean;
  readonly children: ComponentChildren;
}

/** A group of shapes that can be clicked and reached with the keyboard. */
export function ShapeButton({
  scene,
  select,
  selection,
  look,
  label,
  isSubject = false,
  children,
}: ButtonProps): JSX.Element {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    select(selection);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element
    <g
      class={classes(look, isSubject && 'is-about')}
      data-subject={isSubject || undefined}
      role="button"
      tabindex={0}
      aria-pressed={isSelected(scene, selection)}
      onClick={() => select(selection)}
      onKeyDown={onKeyDown}
    >
      <title>{label}</title>
      {children}
    </g>
  );
}

interface PartProps extends DiagramProps {
  readonly part: PartId;
  readonly rect: Rect;
  readonly node?: InsideNode;
  /** The room for title and note, if something else stands beside them. */
  readonly textWidthMax?: number;
  /** Takes the place of the note. */
  readonly below?: ((x: number, y: number) => JSX.Element) | undefined;
  readonly children?: ComponentChildren;
}

/** A component: its icon, its name, and what it does now. */
export function PartBox({ scene, select, part, rect, node, textWidthMax, below, children }: PartProps): JSX.Element {
  const { title, now, state } = wordsOf(scene, part, node);
  const pad = rect.width < 100 ? 4 : 8;
  const room = (textWidthMax ?? rect.width) - 2 * pad;
  const style = textWidth(title, 'title') <= room ? 'title' : 'smallTitle';
  const hasIcon = textWidth(title, style) + 19 <= room;
  const linesMax = Math.floor((rect.height - 20) / lineHeight);
  const lines = below === undefined && linesMax > 0 ? fitLines(now, room, linesMax) : [];
  const top = rect.y + Math.round((rect.height - 15 - (below === undefined ? lines.length * lineHeight : 18)) / 2);
  const isActive =
    scene.routes.at(-1)?.some((route) => route.includes(part)) === true ||
    (part === 'api' && scene.frame !== undefined);
  const isActor = scene.steps.at(-1)?.notes.some(([noted]) => kindOfPart(noted) === kindOfPart(part)) === true;
  const look = classes(
    'part',
    `is-${kindOfPart(part)}`,
    state,
    isActive && 'active',
    isActive && isActor && 'actor',
    isActor && scene.steps.at(-1)?.isTrouble === true && 'failed',
    scene.notes.has(part) && 'noted',
  );
  const label = `${title}${node === undefined ? '' : `, ${node.item.name}`}: ${now[0]}`;
  return (
    <ShapeButton
      scene={scene}
      select={select}
      selection={{ type: 'part', part }}
      look={look}
      label={label}
      isSubject={scene.cluster.aboutPart === part}
    >
      <rect class="shape" {...rect} rx={6} />
      {hasIcon && <Icon of={state === 'stopped' ? 'cross' : kindOfPart(part)} x={rect.x + pad} y={top} />}
      <text
        class={style}
        x={rect.x + pad + (hasIcon ? 19 : Math.min(0, (room - textWidth(title, style)) / 2))}
        y={top + 11}
      >
        {title}
      </text>
      {lines.map((line, index) => (
        <text key={index} class="note" x={rect.x + pad} y={top + 25 + index * lineHeight}>
          {line}
        </text>
      ))}
      {below?.(rect.x + pad, top + 17)}
      {children}
    </ShapeButton>
  );
}
