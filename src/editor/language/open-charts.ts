/** Knows which open files belong to a Helm chart, and answers for them. `chart/` is loaded for the first one. */
import { decodeBase64, type Disposable, encodeText, type Translate } from '../../base/index.ts';
import type { ChartFeatures, openChart } from './chart/main.ts';
import { complete, type Completion } from './completion/completion.ts';
import { findProblems } from './checks/diagnostics.ts';
import { parseManifestFile } from './documents/document.ts';
import { mayBeOfChart } from './documents/purpose.ts';
import { hover, type Hover } from './hover.ts';
import type { Problem, TextRange } from './problem.ts';
import { type ChartResult, isChartPreview, type RenderedResult } from './requests.ts';
import type { SchemaSource } from './schema/schema.ts';

/** What the charts need from the language server. Files are named by their URIs. */
export interface ChartSurroundings {
  /** Reads the chart of a file from the disk. */
  ask(uri: string): Promise<ChartResult>;
  load(): typeof openChart;
  textOf(uri: string): string | undefined;
  schema(): SchemaSource;
  translate: Translate;
  schedule(delayMs: number, run: () => void): Disposable;
  /** The file's problems have changed. */
  show(uri: string): void;
  /** The file has turned out to belong to no chart. */
  release(uri: string): void;
}

/** A chart as it is on the disk, and with the texts of its open files. */
interface OpenChart {
  readonly saved: ReadonlyMap<string, Uint8Array>;
  features?: ChartFeatures | undefined;
  timer?: Disposable;
}

/** A chart is rendered when the user has not typed for so long. */
const pauseMs = 200;

/** The open files of all charts. */
export class OpenCharts {
  private readonly around: ChartSurroundings;
  /** The open files that belong to a chart, or may: those have no place yet. */
  private readonly members = new Map<string, { readonly folder: string; readonly file: string } | undefined>();
  private readonly charts = new Map<string, OpenChart>();

  constructor(around: ChartSurroundings) {
    this.around = around;
  }

  /** True if a file must not be checked as a manifest. */
  has(uri: string): boolean {
    return this.members.has(uri) || isChartPreview(uri);
  }

  /** True if a file belongs to a chart. It does not have to be open. */
  async includes(uri: string): Promise<boolean> {
    if (this.members.get(uri) !== undefined) return true;
    return mayBeOfChart(uri) && (await this.around.ask(uri).catch((): ChartResult => ({}))).chart !== undefined;
  }

  /** Resolves when an open file's chart is known. Before that, the file has no suggestions, hovers or definitions. */
  async untilRead(uri: string): Promise<void> {
    if (this.members.has(uri) && this.members.get(uri) === undefined) await this.read(uri);
  }

  /** Call it when a file is opened, and when files on the disk have changed. */
  async read(uri: string): Promise<void> {
    if (!mayBeOfChart(uri)) return;
    if (!this.members.has(uri)) this.members.set(uri, undefined);
    const { chart } = await this.around.ask(uri).catch((): ChartResult => ({}));
    if (!this.members.has(uri)) return; // it was closed
    if (chart === undefined) {
      this.close(uri);
      return this.around.release(uri);
    }
    const saved = Object.entries(chart.files).map(
      ([file, data]) => [file, decodeBase64(data) ?? new Uint8Array()] as const,
    );
    this.charts.get(chart.folder)?.timer?.dispose();
    this.charts.set(chart.folder, { saved: new Map(saved) });
    this.members.set(uri, { folder: chart.folder, file: chart.file });
    this.changed(uri);
  }

  /** Call it when the text of a file has changed. */
  changed(uri: string): void {
    this.outdate(this.members.get(uri)?.folder ?? '');
  }

  close(uri: string): void {
    const folder = this.members.get(uri)?.folder ?? '';
    this.members.delete(uri);
    this.outdate(folder);
    if (this.filesOf(folder).length === 0) this.charts.delete(folder);
  }

  /** isRendered: the file's target has been rendered with its own values, and its objects are checked. */
  problems(uri: string, isRendered = false): readonly Problem[] {
    const { schema, translate } = this.around;
    const { features, file = '' } = this.find(uri) ?? {};
    const check = (text: string) => findProblems(parseManifestFile(text), schema(), translate);
    return features?.problems(file, isRendered ? undefined : check) ?? [];
  }

  /** Inside `{{ }}` what a template can name. Outside, the fields of the file, if `isInActionOnly` is false. */
  complete(uri: string, offset: number, isInActionOnly: boolean): readonly Completion[] {
    const { word, documents } = this.at(uri, offset);
    if (word === undefined) {
      if (isInActionOnly) return [];
      const { features, file = '' } = this.find(uri) ?? {};
      const { schema, translate } = this.around;
      return features?.completeSettings(file, offset) ?? complete(documents, offset, schema(), translate);
    }
    return [...word.choices]
      .filter(([name]) => word.kind === 'template' || /^\$?[a-z_]\w*$/i.test(name))
      .map(([label, { detail, markdown }]) => ({
        label,
        kind: word.kind === 'field' ? 'field' : 'function',
        detail,
        markdown,
        replace: word.range,
        insert: label.replace(/[$\\]/g, '\\$&'),
        sort: label,
      }));
  }

  async hover(uri: string, offset: number): Promise<Hover | undefined> {
    const { word, documents } = this.at(uri, offset);
    if (word === undefined) return hover(documents, offset, this.around.schema(), this.around.translate);
    const markdown = word.choices.get(word.text)?.markdown;
    return markdown ? { range: word.range, markdown } : undefined;
  }

  /** Where the value or the named template at an offset is written, with the text of that file. */
  definition(
    uri: string,
    offset: number,
  ): { readonly uri: string; readonly text: string; readonly range: TextRange } | undefined {
    const { word } = this.at(uri, offset);
    const [place, found] = [word?.choices.get(word.text)?.place, this.find(uri)];
    if (place === undefined || found === undefined || place.file.includes('.tgz/')) return undefined;
    const path = place.file.split('/').map(encodeURIComponent).join('/');
    return { uri: `${found.folder}/${path}`, text: found.features.textOf(place.file), range: place.range };
  }

  /** The output of an open template. Undefined if it belongs to no chart. */
  async rendered(uri: string): Promise<RenderedResult | undefined> {
    if (this.members.get(uri) === undefined && this.around.textOf(uri) !== undefined) await this.read(uri);
    const found = this.find(uri);
    return found?.features.rendered(found.file);
  }

  private at(uri: string, offset: number) {
    const { features, file = '' } = this.find(uri) ?? {};
    const isManifest = /(^|\/)templates\/.*\.ya?ml$/.test(file);
    const word = features?.wordAt(file, offset);
    return { word, documents: features && isManifest && !word ? parseManifestFile(features.asYaml(file)) : [] };
  }

  private find(uri: string) {
    const member = this.members.get(uri);
    const chart = this.charts.get(member?.folder ?? '');
    if (member === undefined || chart === undefined) return undefined;
    const open = () =>
      this.filesOf(member.folder).map(([other, file]) => [file, encodeText(this.around.textOf(other) ?? '')] as const);
    chart.features ??= this.around.load()(new Map([...chart.saved, ...open()]), this.around.translate);
    return { ...member, features: chart.features };
  }

  private filesOf(folder: string): readonly (readonly [uri: string, file: string])[] {
    return [...this.members].flatMap(([uri, member]) =>
      member?.folder === folder ? [[uri, member.file] as const] : [],
    );
  }

  private outdate(folder: string): void {
    const chart = this.charts.get(folder);
    if (chart === undefined) return;
    chart.features = undefined;
    chart.timer?.dispose();
    chart.timer = this.around.schedule(pauseMs, () => {
      for (const [uri] of this.filesOf(folder)) this.around.show(uri);
    });
  }
}
