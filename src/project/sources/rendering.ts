import type { InputNote, Mark, SourcePlace, Trace } from '../../formats/index.ts';
import type { JsonObject } from '../../kubernetes/api/index.ts';
import type { FieldPath } from '../../why/index.ts';
import type { ChartHost } from '../../tools/helm/index.ts';
import type { ErrorField, Files, RemoteFiles } from '../../tools/shared/index.ts';

/** What a rendering may use. With only `files`, it reaches neither a network nor a cluster. */
export interface RenderHost {
  readonly files: Files;
  /** For a kustomization's remote bases. */
  readonly openRemote?: () => Promise<RemoteFiles>;
  /** A chart's clock and random numbers. Default: this machine's. To compare renderings, give both one `repeatableHost`. */
  readonly chartHost?: ChartHost;
}

/** The objects of a source. */
export interface RenderedObjects {
  /** In the tool's order, without the source's namespace. A chart's include its CRDs and all its hooks. */
  readonly objects: readonly JsonObject[];
  /** The same as YAML, as the tool prints them. */
  readonly text: string;
  /** Renders again, and records the origins. */
  trace(): Promise<Trace>;
  /** For each object, the fields that are new in each rendering. Only a chart that uses chance or time has it. */
  readonly findChanceFields?: () => Promise<readonly (readonly FieldPath[])[]>;
}

/** Why a source can't be rendered. */
export interface RenderFailure {
  /** The tool's own words. */
  readonly message: string;
  readonly place: SourcePlace;
  /** The field of the source's own kustomization that has led there. */
  readonly field?: ErrorField;
  /** Set if the reason is a patch that names no object. */
  readonly unmatchedPatch?: InputNote;
  /** True if the source may be right, but needs something that the built-in tool or the host lacks. */
  readonly isUnsupported?: boolean;
}

/** What one type of source gives. */
export type RenderResult = RenderedObjects | { readonly failure: RenderFailure };

/** The objects of a source or its failure, and the paths of the files that were read. */
export type Rendering = RenderResult & { readonly inputs: readonly string[] };

/** The start of a file, for a mistake that has no line. */
export const startOf = (file: string): SourcePlace => ({ file, line: 1, column: 1 });

/** The place of a YAML error. */
export const placeOfMark = (file: string, { line, column }: Mark): SourcePlace => ({
  file,
  line: line + 1,
  column: column + 1,
});
