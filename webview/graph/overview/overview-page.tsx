import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { addTo } from '../../../src/base/index.ts';
import type { OverviewEdge, OverviewLayout, PlacedNode } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { nextBox } from '../objects/next-box.ts';
import { Tooltip } from '../objects/pane-parts.tsx';
import { OverviewPicture, type OverviewPictureProps } from './overview-picture.tsx';
import { type OverviewWording, sentenceOfEdge, summaryOfNode } from './overview-words.ts';

interface OverviewProps extends Pick<OverviewPictureProps, 'layout' | 'wording' | 'range'> {
  readonly isText: boolean;
  /** The key of the box that gets the focus when the overview appears. */
  readonly returnsTo: string | undefined;
  unfold(key: string): void;
}

interface Pointed {
  readonly key: string;
  /** For a line: its sentence, and where the pointer is in the window. */
  readonly tip?: { readonly text: string; readonly x: number; readonly y: number };
}

/** The overview or its text form. A click or Enter on a box unfolds it. */
export function OverviewPage({ isText, returnsTo, unfold, ...picture }: OverviewProps): JSX.Element {
  const { layout } = picture;
  const root = useRef<HTMLDivElement>(null);
  const [pointed, setPointed] = useState<Pointed>();
  const [focus, setFocus] = useState(returnsTo === undefined ? undefined : { key: returnsTo });
  const placedOf = (key: string | undefined): PlacedNode | undefined =>
    layout.nodes.find(({ node }) => node.key === key);
  useLayoutEffect(() => {
    if (focus !== undefined)
      root.current?.querySelector<HTMLElement>(`[data-node="${CSS.escape(focus.key)}"]`)?.focus();
  }, [focus]);

  const activate = ({ target }: Event): void => {
    const node = placedOf(keyAt(target, 'node'))?.node;
    if (node !== undefined && node.type !== 'outside') unfold(node.key);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const from = event.target instanceof SVGElement ? placedOf(keyAt(event.target, 'node')) : undefined;
    const next = from && nextBox(layout.nodes, from, event.key)?.node;
    if (from === undefined || (next === undefined && event.key !== 'Enter' && event.key !== ' ')) return;
    event.preventDefault();
    if (next === undefined) return activate(event);
    setFocus({ key: next.key });
    setPointed({ key: next.key });
  };
  const onPointer = ({ target, clientX: x, clientY: y }: PointerEvent): void => {
    const edge = layout.edges.find((placed) => placed.edge.key === keyAt(target, 'edge'))?.edge;
    const key = edge?.key ?? keyAt(target, 'node');
    if (key !== pointed?.key)
      setPointed(key === undefined ? undefined : { key, ...(edge && { tip: { text: sentenceOfEdge(edge), x, y } }) });
  };
  const tabStop = (placedOf(focus?.key) ?? layout.nodes[0])?.node.key;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it handles the events of the buttons in it
    <div
      class="ob-scroller"
      key="overview"
      ref={root}
      onClick={activate}
      onKeyDown={onKeyDown}
      onPointerMove={onPointer}
      onPointerLeave={onPointer}
    >
      {isText ? (
        <OverviewText {...picture} />
      ) : (
        // biome-ignore lint/a11y/useSemanticElements: it is a picture with buttons in it
        <svg
          class="ob-picture ov-picture"
          width={layout.width}
          height={layout.height}
          role="group"
          aria-label={translate('Overview')}
        >
          <OverviewPicture {...picture} pointed={pointed?.key} tabStop={tabStop} />
        </svg>
      )}
      {pointed?.tip && (
        <Tooltip {...pointed.tip}>
          <p>{pointed.tip.text}</p>
        </Tooltip>
      )}
    </div>
  );
}

const keyAt = (target: EventTarget | null, name: 'node' | 'edge'): string | undefined =>
  (target as Element | null)?.closest<HTMLElement>(`[data-${name}]`)?.dataset[name];

/** Each box, and below it a sentence for each line that begins there. */
function OverviewText({
  layout,
  wording,
}: {
  readonly layout: OverviewLayout;
  readonly wording: OverviewWording;
}): JSX.Element {
  const edgesFrom = new Map<string, OverviewEdge[]>();
  for (const { edge } of layout.edges) addTo(edgesFrom, edge.from.key, edge);
  return (
    <section class="ob-text">
      <h2>{translate('Overview')}</h2>
      <ul>
        {layout.nodes.map(({ node }) => (
          <li key={node.key}>
            {node.type === 'outside' ? (
              summaryOfNode(node, wording)
            ) : (
              <button type="button" class="link" data-node={node.key}>
                {summaryOfNode(node, wording)}
              </button>
            )}
            <ul>
              {edgesFrom.get(node.key)?.map((edge) => (
                <li key={edge.key}>{sentenceOfEdge(edge)}</li>
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </section>
  );
}
