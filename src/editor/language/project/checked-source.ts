import { jsonEqual, type Translate } from '../../../base/index.ts';
import type { ProjectSource } from '../../../formats/messages/index.ts';
import { applyEdits, type Fix, type Problem } from '../problem.ts';
import type { LanguageWorkspace } from '../workspace.ts';
import { placeInputFindings } from './input-findings.ts';
import { type Finding, placeProblems } from './place-findings.ts';
import type { Rendering, Renderings } from './renderings.ts';
import { targetName } from '../../../formats/messages/index.ts';

/** What the check of a source needs from the language server. */
export interface SourceSurroundings {
  readonly renderings: Renderings;
  workspace(): LanguageWorkspace;
  translate: Translate;
}

/** The objects of a longer rendering are not checked, because parsing it would delay the answers to keys. */
const charactersMax = 1024 * 1024;
/** So many problems of a rendering are traced. */
const problemsMax = 200;

/** One source: its rendered text, which the workspace checks like a file, and what that gives for the user's files. */
export class CheckedSource {
  readonly source: ProjectSource;
  /** The name of the rendered text in the workspace. */
  readonly uri: string;
  /** False while it is only one of the sources that a file could be meant for. */
  isTarget = false;
  findings: readonly Finding[] = [];
  /** The files whose objects the findings account for. */
  checkedInputs: readonly string[] = [];
  private readonly around: SourceSurroundings;
  private rendering: Rendering | undefined;
  /** What the findings were last asked for. */
  private placed: { readonly rendering: Rendering; readonly problems: readonly Problem[] } | undefined;

  constructor(source: ProjectSource, uri: string, around: SourceSurroundings) {
    this.source = source;
    this.uri = uri;
    this.around = around;
  }

  /** Takes the source's newest rendering. Returns false if it had that one already. */
  setRendering(rendering: Rendering): boolean {
    if (rendering === this.rendering) return false;
    this.rendering = rendering;
    this.around.workspace().setRendered(this.uri, isChecked(rendering) ? rendering.text : '');
    return true;
  }

  /** Brings the findings up to date with the rendered text's problems. Resolves with true if they may have changed. */
  async place(): Promise<boolean> {
    const { rendering } = this;
    const { workspace, translate } = this.around;
    if (rendering === undefined) return false;
    const problems = workspace().problems(this.uri).slice(0, problemsMax);
    if (this.placed?.rendering === rendering && jsonEqual(this.placed.problems, problems)) return false;
    const placed = { rendering, problems };
    this.placed = placed;

    const name = targetName(this.source);
    const found = await placeProblems(rendering, workspace().documents(this.uri), problems, name, translate);
    if (this.placed !== placed) return false;
    this.findings = [...found, ...placeInputFindings(rendering, name, translate)];
    this.checkedInputs = isChecked(rendering) ? rendering.inputs : [];
    return true;
  }

  /** Renders with a fix on trial. True if that solves the finding, and causes no other problem. */
  async proves(fix: Fix, { path, text, rendered }: Finding): Promise<boolean> {
    if (fix.command !== undefined) return true;
    const trial = await this.around.renderings.renderWith(this.source, new Map([[path, applyEdits(text, fix.edits)]]));
    if (!isChecked(trial)) return false;
    const workspace = this.around.workspace();
    const uri = `${this.uri}/trial`;
    workspace.setRendered(uri, trial.text);
    workspace.checkLinks(uri);
    const [before, after] = [workspace.problems(this.uri), workspace.problems(uri)];
    workspace.close(uri);

    const countIn = (all: readonly Problem[]): number =>
      all.filter(({ message }) => message === rendered?.message).length;
    // The checks go in steps, so a mended object may show the mistakes of a later step. They are in other places.
    const isThere = ({ range }: Problem): boolean => range.start === rendered?.range.start;
    return countIn(after) < countIn(before) && !after.some(isThere);
  }

  dispose(): void {
    this.rendering = undefined;
    this.placed = undefined;
    this.around.workspace().close(this.uri);
  }
}

const isChecked = ({ failure, text, starts }: Rendering): boolean =>
  failure === undefined && text.length <= charactersMax && starts.some(({ origin }) => origin !== undefined);
