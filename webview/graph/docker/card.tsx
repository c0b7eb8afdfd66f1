import type { ComponentChildren, JSX } from 'preact';
import { containerGlyph, glyphOf } from '../../../src/editor/graph/index.ts';
import type { DockerScene } from './scene.ts';

/** Outlines on a grid of 14 pixels, as in the tab *Objects*. */
const glyphs = {
  image: () => 'M7 1.5 13 4.5 7 7.5 1 4.5zM1 7l6 3 6-3M1 9.5l6 3 6-3',
  container: () => containerGlyph,
  volume: () => glyphOf({ apiVersion: 'v1', kind: 'PersistentVolume' }),
  pod: () => glyphOf({ apiVersion: 'v1', kind: 'Pod' }),
} as const;

interface CardProps {
  readonly cardKey: string;
  readonly look: string;
  readonly label: string;
  readonly scene: DockerScene;
  readonly children: ComponentChildren;
}

/** A box that arrow keys reach, and that lines begin or end at. */
export function Card({ cardKey, look, label, scene, children }: CardProps): JSX.Element {
  return (
    <article
      class={`dk-card ${look}`}
      aria-label={label}
      tabindex={tabIndexOf(cardKey, scene)}
      data-key={cardKey}
      data-subject={scene.subject === cardKey ? '' : undefined}
    >
      {children}
    </article>
  );
}

/** Tab reaches only one card and its buttons. */
export const tabIndexOf = (cardKey: string, { tabStop }: DockerScene): number => (tabStop === cardKey ? 0 : -1);

/** The icon of a kind of card. */
export function Glyph({ of }: { readonly of: keyof typeof glyphs }): JSX.Element {
  return (
    <svg class="dk-glyph" viewBox={of === 'container' ? '-.5 0 12 12' : '0 0 14 14'} aria-hidden="true">
      <path d={glyphs[of]()} />
    </svg>
  );
}
