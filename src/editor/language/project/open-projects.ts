import { addTo, type Disposable, valueAtField } from '../../../base/index.ts';
import { isKustomizationFile } from '../../../formats/index.ts';
import type { ProjectSource } from '../../../formats/messages/index.ts';
import { isJsonObject } from '../../../kubernetes/api/index.ts';
import { comparablePath } from '../../../project/index.ts';
import type { Fix, Problem } from '../problem.ts';
import type { TargetResult } from '../project-requests.ts';
import type { DryRunParams } from '../requests.ts';
import { localPathOf, localUriOf, pathBeside, textsByPath } from '../tool-files/node/file-paths.ts';
import { CheckedSource, type SourceSurroundings } from './checked-source.ts';
import { inOpenFile } from './input-findings.ts';
import { untoldFindings } from './join-problems.ts';
import type { Finding } from './place-findings.ts';
import { keyOfSource, type Rendering } from './renderings.ts';

/** What the projects need from the language server. Files are named by their URIs. */
export interface ProjectSurroundings extends SourceSurroundings {
  /** All open files. */
  readonly files: ReadonlyMap<string, { readonly text: string }>;
  askTarget(uri: string): Promise<TargetResult>;
  /** Starts the cluster's checks of a rendered text, which end in `recheck`. */
  askCluster(uri: string): void;
  schedule(delayMs: number, run: () => void): Disposable;
  /** An open file's problems have changed. */
  show(uri: string): void;
  showClosed(uri: string, text: string, problems: readonly Problem[]): void;
}

/** The sources that are checked for a file. */
interface Choice {
  readonly sources: readonly ProjectSource[];
  readonly isTarget: boolean;
}

type SourceFinding = Finding & { readonly of: CheckedSource };

/** Sources are rendered when the user has not typed for so long. */
const pauseMs = 100;
/** Of a file without a target, so many kustomizations are checked. */
const candidatesMax = 4;

/** Checks the rendered objects of the open files' kustomizations and charts, and knows where their mistakes were made. */
export class OpenProjects {
  private readonly around: ProjectSurroundings;
  private readonly choices = new Map<string, Promise<Choice>>();
  /** By `keyOfSource`. */
  private readonly checked = new Map<string, CheckedSource>();
  /** These two are by `comparablePath`. */
  private findings = new Map<string, SourceFinding[]>();
  private checkedBy = new Map<string, CheckedSource[]>();
  private shownClosed = new Map<string, string>();
  /** The open files that the last renderings were about. */
  private readonly shownOpen = new Set<string>();
  private timer: Disposable | undefined;
  private sourceCount = 0;

  constructor(around: ProjectSurroundings) {
    this.around = around;
  }

  /** Call it when a file was opened, edited or closed. */
  changed(uri: string): void {
    const path = localPathOf(uri);
    if (path === undefined) return;
    this.around.renderings.outdate(path);
    if (isKustomizationFile(uri)) this.choices.clear();
    if (!this.around.files.has(uri)) this.choices.delete(uri);
    this.refreshSoon();
  }

  /** Call it when any file may have another target. */
  retarget(): void {
    this.choices.clear();
    this.refreshSoon();
  }

  /** The names of the rendered texts in the workspace. */
  renderedUris(): readonly string[] {
    return [...this.checked.values()].map(({ uri }) => uri);
  }

  /** Call it when a rendered text may have other problems. Other URIs are ignored. */
  async recheck(uri: string): Promise<void> {
    if (await this.sourceAt(uri)?.place()) this.publish();
  }

  /** True if the objects of an open file are checked as they are rendered. */
  checks(uri: string): boolean {
    return this.checkedBy.has(pathKeyOf(uri));
  }

  /** A file's own problems, and the mistakes of rendered objects that were made in it. */
  problems(uri: string, own: readonly Problem[]): readonly Problem[] {
    const kept = this.isDryRunRendered(uri) ? own.filter(({ code }) => code !== 'rejected') : own;
    return [...kept, ...this.findingsOf(uri, kept).map(({ problem }) => problem)];
  }

  /** The fixes of a finding that another rendering proves. Undefined for one of the file's own problems. */
  fixes(uri: string, problem: Problem): Promise<readonly Fix[]> | undefined {
    const isMeant = ({ problem: { range, message } }: Finding): boolean =>
      range.start === problem.range.start && message === problem.message;
    const finding = this.findingsOf(uri, []).find(isMeant);
    if (finding === undefined) return undefined;
    const fixes = [problem.fix ?? [], problem.fix?.alternative ?? []].flat();
    const verdicts = Promise.all(fixes.map((fix) => finding.of.proves(fix, finding)));
    return verdicts.then((isProven) => fixes.filter((_, index) => isProven[index]));
  }

  /** What to ask the cluster about a manifest of an open file or of a rendered text. Undefined: nothing. */
  dryRunOf(uri: string, manifest: DryRunParams['manifest']): DryRunParams | undefined {
    const checked = this.sourceAt(uri);
    if (checked === undefined) return this.isDryRunRendered(uri) ? undefined : { uri, manifest };
    // Helm deletes a hook's old object first, so that its fields may change.
    const annotations = valueAtField(manifest, ['metadata', 'annotations']);
    if (!checked.isTarget || (isJsonObject(annotations) && 'helm.sh/hook' in annotations)) return undefined;
    return { uri, manifest, source: checked.source };
  }

  /** The cluster never gets such a file as it is written. */
  private isDryRunRendered(uri: string): boolean {
    return this.checkedBy.get(pathKeyOf(uri))?.some(({ isTarget }) => isTarget) === true;
  }

  private sourceAt(uri: string): CheckedSource | undefined {
    return [...this.checked.values()].find((each) => each.uri === uri);
  }

  private findingsOf(uri: string, own: readonly Problem[]): readonly SourceFinding[] {
    // An open kustomization is built by itself, and says where that fails.
    const findings = this.findings
      .get(pathKeyOf(uri))
      ?.filter(({ problem }) => problem.code !== 'tool' || !isKustomizationFile(uri));
    return findings === undefined ? [] : untoldFindings(this.around.files.get(uri)?.text ?? '', own, findings);
  }

  private refreshSoon(): void {
    this.timer?.dispose();
    const timer = this.around.schedule(pauseMs, () => void this.refresh(() => this.timer !== timer));
    this.timer = timer;
  }

  private async refresh(isOutdated: () => boolean): Promise<void> {
    const choices = await Promise.all([...this.around.files.keys()].map((uri) => this.choiceOf(uri)));
    const wanted = new Map<string, { source: ProjectSource; rendering: Rendering; isTarget: boolean }>();
    for (const { sources, isTarget } of choices.toSorted((a, b) => Number(b.isTarget) - Number(a.isTarget))) {
      const read = new Set<string>();
      for (const source of sources) {
        if (isOutdated()) return;
        if (read.has(comparablePath(source.folder))) continue; // a base is incomplete without its overlays
        const rendering = await this.around.renderings.last(source);
        for (const input of rendering.inputs.filter(isKustomizationPath))
          read.add(comparablePath(pathBeside(input, '.')));
        if (!wanted.has(keyOfSource(source))) wanted.set(keyOfSource(source), { source, rendering, isTarget });
      }
    }
    if (isOutdated()) return;

    for (const [key, checked] of this.checked) {
      if (wanted.get(key)?.isTarget === checked.isTarget) continue;
      checked.dispose();
      this.checked.delete(key);
    }
    for (const [key, { source, rendering, isTarget }] of wanted) {
      const checked =
        this.checked.get(key) ?? new CheckedSource(source, `rendered:/${++this.sourceCount}`, this.around);
      checked.isTarget = isTarget;
      this.checked.set(key, checked);
      if (checked.setRendering(rendering)) this.around.askCluster(checked.uri);
    }
    await Promise.all([...this.checked.values()].map((checked) => checked.place()));
    this.publish();
  }

  private choiceOf(uri: string): Promise<Choice> {
    const choice = this.choices.get(uri) ?? this.choose(uri).catch((): Choice => ({ sources: [], isTarget: false }));
    this.choices.set(uri, choice);
    return choice;
  }

  /** Without a target, a chart is checked with its own values, and a base with each overlay. */
  private async choose(uri: string): Promise<Choice> {
    const path = localPathOf(uri);
    const { source, root } = path === undefined ? {} : await this.around.askTarget(uri);
    if (source !== undefined) return { sources: source.type === 'manifests' ? [] : [source], isTarget: true };
    const candidates = (path && (await this.around.renderings.sourcesOf({ path, root }))) || [];
    const [first] = candidates;
    // Values beside several charts may be meant for any of them.
    const isOneChart = first?.type === 'chart' && candidates.every(({ folder }) => folder === first.folder);
    const sources = isOneChart ? [first] : candidates.filter(({ type }) => type === 'kustomization');
    return { sources: sources.slice(0, candidatesMax), isTarget: false };
  }

  /** Has the problems of all files of the renderings sent again. */
  publish(): void {
    const texts = textsByPath(this.around.files);
    this.findings = new Map();
    this.checkedBy = new Map();
    for (const of of this.checked.values()) {
      for (const finding of of.findings.map((each) => inOpenFile(each, texts)))
        addTo(this.findings, comparablePath(finding.path), { ...finding, of });
      for (const input of of.checkedInputs) addTo(this.checkedBy, comparablePath(input), of);
    }
    this.showAll();
  }

  private showAll(): void {
    const open = new Map([...this.around.files.keys()].map((uri) => [pathKeyOf(uri), uri]));
    const involved = [...open].flatMap(([key, uri]) => (this.findings.has(key) || this.checkedBy.has(key) ? uri : []));
    for (const uri of new Set([...this.shownOpen, ...involved])) this.around.show(uri);
    this.shownOpen.clear();
    for (const uri of involved) this.shownOpen.add(uri);

    const closed = new Map<string, string>();
    for (const [key, findings] of this.findings) {
      const serious = findings.filter(({ problem }) => problem.severity === 'error' || problem.severity === 'warning');
      const [first] = serious;
      if (open.has(key) || first === undefined) continue;
      closed.set(key, localUriOf(first.path));
      const problems = untoldFindings(first.text, [], serious).map(({ problem }) => problem);
      this.around.showClosed(localUriOf(first.path), first.text, problems);
    }
    for (const [key, uri] of this.shownClosed)
      if (!closed.has(key) && !open.has(key)) this.around.showClosed(uri, '', []);
    this.shownClosed = closed;
  }
}

const pathKeyOf = (uri: string): string => comparablePath(localPathOf(uri) ?? '');
const isKustomizationPath = (path: string): boolean => isKustomizationFile(path.replaceAll('\\', '/'));
