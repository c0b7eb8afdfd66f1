import type { ComponentChildren, ComponentType } from 'preact';
import type { PictureView, TermView } from '../../src/editor/protocol/index.ts';
import type { PassageLink } from '../shared/passage-link.ts';

/** What differs between the panel and the handbook, which has no scripts. */
export interface Medium {
  readonly Picture: ComponentType<PictureView>;
  readonly Term: ComponentType<{ readonly term: TermView; readonly children: ComponentChildren }>;
  /** Opens another lesson's page. Undefined: all lessons are on this page. */
  readonly read?: (link: PassageLink) => void;
  /** Opens the lesson at a step. */
  readonly startAt?: ((stepId: string) => void) | undefined;
}

/** The id of a lesson's element, or of a step or a file in it. It is unique in the whole handbook. */
export const anchorOf = (lessonId: string, part = ''): string => encodeURI(`${lessonId}/${part}`);
