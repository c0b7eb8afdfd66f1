import type { Disposable, Translate } from '../../../base/index.ts';
import type { NodePath } from '../links/follow-path.ts';
import type { KnownManifest, Neighbourhood } from '../links/neighbourhood.ts';

/** What a meaning needs from outside the files. */
export interface MeaningHost {
  readonly nowMs: number;
  /** The learner's zone, by its IANA name. */
  timeZone(): string;
  /** True while a lesson asks what is wrong in the file. */
  isCauseHidden(): Promise<boolean>;
  /** The names of the cluster's pods that match. No namespace means that of Apply. Undefined without a cluster. */
  selectPods(selector: string, namespace: string | undefined): Promise<readonly string[] | undefined>;
  schedule(delayMs: number, run: () => void): Disposable;
}

/** The field to explain. Its manifest may have any mistake but one of syntax. */
export interface Subject {
  readonly manifest: KnownManifest;
  readonly path: NodePath;
  /** The first call after an edit visits all documents. */
  around(): Neighbourhood;
  readonly host: MeaningHost;
  readonly translate: Translate;
}

/** Paragraphs of Markdown. None if there is nothing to say. */
export type Paragraphs = readonly string[];

const listedMax = 4;
const codeLengthMax = 100;

/** A user's string as inline code, which it cannot leave. */
export function inlineCode(value: string): string {
  const short = value.length > codeLengthMax ? `${value.slice(0, codeLengthMax)}…` : value;
  return `\`${short.replace(/[`\s]+/g, ' ').trim() || '?'}\``;
}

/** The first few different items, and how many are left out. */
export function firstFew(items: readonly string[], translate: Translate): readonly string[] {
  const all = [...new Set(items)];
  return all.length <= listedMax
    ? all
    : [...all.slice(0, listedMax), translate('… and {0} more', all.length - listedMax)];
}
