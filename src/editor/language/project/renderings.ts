import { createMutex } from '../../../base/index.ts';
import type { Origin } from '../../../formats/index.ts';
import type { ProjectSource } from '../../../formats/messages/index.ts';
import { comparablePath, isSamePath } from '../../../project/index.ts';
import type { DownloadParams, SourcesParams } from '../project-requests.ts';
import type { PlainRendering, RenderedField } from '../tool-files/node/run-project-job.ts';
import type { ToolJob, ToolResult } from '../tool-files/node/run-tool.ts';

/** Texts by absolute path. */
export type SourceTexts = ReadonlyMap<string, string>;

/** A source as it was rendered at one moment. */
export interface Rendering extends PlainRendering {
  /** The files of the notes and the failure. */
  readonly sourceTexts: SourceTexts;
  /** One origin for each field, and their files. */
  trace(fields: readonly RenderedField[]): Promise<TracedFields>;
}

export interface TracedFields {
  readonly origins: readonly (Origin | undefined)[];
  readonly sourceTexts: SourceTexts;
}

/** What lets one rendering download. */
export interface Download extends Pick<DownloadParams, 'variables'> {
  readonly signal: AbortSignal;
}

type RunJob = (job: ToolJob, signal?: AbortSignal) => Promise<ToolResult>;

/** A source as a key. */
export const keyOfSource = (source: ProjectSource): string => JSON.stringify(source);

/** Has the tools' thread find and render sources, and remembers the last rendering of each. */
export class Renderings {
  private readonly run: RunJob;
  private readonly runDownload: RunJob;
  private readonly openTexts: () => SourceTexts;
  private readonly mutex = createMutex();
  /** Those that have not begun. Callers share them, so that renderings never pile up behind the keys. */
  private readonly waiting = new Map<string, Promise<Rendering>>();
  private readonly latest = new Map<string, Promise<Rendering>>();
  /** What each rendering has read, once it has succeeded. */
  private readonly inputs = new WeakMap<Promise<Rendering>, ReadonlySet<string>>();
  private readonly downloaded = new Map<string, Rendering>();
  private isDiskChanged = true;
  /** Listing these has failed, or has used up the thread's time. */
  private readonly hugeRoots = new Set<string>();
  /** The same for the neighbourhoods of these. Only a command tries again. */
  private readonly hopelessPaths = new Set<string>();
  private count = 0;

  /** runDownload: another thread, so that a slow server delays no check. */
  constructor(run: RunJob, openTexts: () => SourceTexts, runDownload: RunJob = run) {
    this.run = run;
    this.runDownload = runDownload;
    this.openTexts = openTexts;
  }

  /** Call it when an open file has changed. */
  outdate(path: string): void {
    for (const [key, rendering] of this.latest)
      if (this.inputs.get(rendering)?.has(comparablePath(path)) !== false) this.latest.delete(key);
    for (const [key, { inputs }] of this.downloaded)
      if (inputs.some((input) => isSamePath(input, path))) this.downloaded.delete(key);
  }

  /** Call it when files on the disk may have changed. */
  outdateDisk(): void {
    this.latest.clear();
    this.downloaded.clear();
    this.isDiskChanged = true;
    this.hopelessPaths.clear();
    this.hugeRoots.clear();
  }

  /** Without a root that can be listed, it searches the path's neighbourhood. Null if that fails too. */
  sourcesOf(params: SourcesParams): Promise<readonly ProjectSource[] | null> {
    const { path, root, isForCommand } = params;
    const search = async (isNearby: boolean): Promise<readonly ProjectSource[] | undefined> => {
      const rereads = this.isDiskChanged;
      this.isDiskChanged = false;
      return (await this.run({ ...params, tool: 'sources', rereads, isNearby, texts: this.openTexts() })).sources;
    };
    return this.mutex(async () => {
      if (root !== undefined && !this.hugeRoots.has(root)) {
        const sources = await search(false);
        if (sources !== undefined) return sources;
        this.hugeRoots.add(root);
      }
      if (isForCommand) this.hopelessPaths.delete(path);
      const nearby = this.hopelessPaths.has(path) ? undefined : await search(true);
      if (nearby === undefined) this.hopelessPaths.add(path);
      return nearby ?? null;
    });
  }

  /** The last rendering, unless a change is known. Files that no watcher reports may be newer. */
  last(source: ProjectSource): Promise<Rendering> {
    return this.latest.get(keyOfSource(source)) ?? this.render(source);
  }

  /** Reads all files anew. */
  render(source: ProjectSource): Promise<Rendering> {
    const key = keyOfSource(source);
    const rendering: Promise<Rendering> =
      this.waiting.get(key) ??
      this.mutex(async () => {
        this.waiting.delete(key);
        const result = await this.renderNow(source, this.openTexts());
        if (result.failure === undefined) this.inputs.set(rendering, new Set(result.inputs.map(comparablePath)));
        return result;
      });
    this.waiting.set(key, rendering);
    this.latest.set(key, rendering);
    return rendering;
  }

  /** Renders with texts that win over open and saved files. */
  renderWith(source: ProjectSource, texts: SourceTexts): Promise<Rendering> {
    return this.mutex(() => this.renderNow(source, new Map([...this.openTexts(), ...texts])));
  }

  /** Renders with remote bases and files. */
  async download(source: ProjectSource, download: Download): Promise<Rendering> {
    const rendering = await this.renderNow(source, this.openTexts(), download);
    this.downloaded.set(keyOfSource(source), rendering);
    return rendering;
  }

  /** The result of the last `download`, unless a change is known. */
  lastDownloaded(source: ProjectSource): Rendering | undefined {
    return this.downloaded.get(keyOfSource(source));
  }

  private async renderNow(source: ProjectSource, texts: SourceTexts, download?: Download): Promise<Rendering> {
    const run = download === undefined ? this.run : this.runDownload;
    const key = ++this.count;
    const job = { tool: 'render', source, key, texts, variables: download?.variables } as const;
    const { rendering, sourceTexts = new Map(), failure } = await run(job, download?.signal);
    const aborted = { message: failure?.message ?? '', isUnsupported: true };
    return {
      ...(rendering ?? { text: '', failure: aborted, inputs: [], resourceFiles: [], starts: [], notes: [] }),
      sourceTexts,
      trace: async (fields) => {
        const result = fields.length === 0 ? {} : await run({ tool: 'origins', source, key, fields, texts });
        return { origins: result.origins ?? [], sourceTexts: result.sourceTexts ?? new Map() };
      },
    };
  }
}
