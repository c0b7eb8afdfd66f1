/** The requests about kustomizations and charts. With them, the extension host neither parses nor renders. */
import type { InputNote, Origin, SourcePlace } from '../../formats/index.ts';
import type { ProjectSource } from '../../formats/messages/index.ts';
import type { BlamedObject, WantedFix } from '../../project/index.ts';
import type { FieldPath, LiveField } from '../../why/index.ts';
import type { ManifestHeader } from './documents/document.ts';
import type { PlacedManifest } from './requests.ts';

/** From the extension to the language server. */
export const projectRequests = {
  /** SourcesParams → ProjectSource[], or null if the search has failed */
  sourcesOf: 'drydock/sourcesOf',
  /** RenderParams → RenderResult */
  renderSource: 'drydock/renderSource',
  /** DownloadParams → RenderResult. It can be cancelled. No other request reaches a network. */
  downloadSource: 'drydock/downloadSource',
  /** OriginParams → OriginResult */
  originOf: 'drydock/originOf',
  /** LiveOriginParams → LiveOrigin, or null */
  liveOrigin: 'drydock/liveOrigin',
  /** InputsParams → JudgedInput[] */
  judgeInputs: 'drydock/judgeInputs',
  /** FixParams → ProvenFix, or null */
  proveFix: 'drydock/proveFix',
  /** A notification: `questions.target` may have another answer for any file. */
  targetsChanged: 'drydock/targetsChanged',
} as const;

/** Asks which sources use a file, or lie in a folder. Both paths are absolute. */
export interface SourcesParams {
  readonly path: string;
  /** The open folder around it. Nothing outside is searched. Without it, only the path's neighbourhood is. */
  readonly root: string | undefined;
  /** A command waits for the answer, so a neighbourhood is read anew. No watcher may report its changes. */
  readonly isForCommand?: boolean;
}

/** Asks for the objects of a source, with the unsaved texts of the open files. */
export interface RenderParams {
  readonly source: ProjectSource;
}

/** Asks for the objects of a kustomization with its remote bases and files. */
export interface DownloadParams {
  readonly source: ProjectSource;
  /** Added to the environment, as in a terminal. They name the proxy. */
  readonly variables: Readonly<Record<string, string>>;
}

/** The objects of a source, or why it has none. */
export type RenderResult = RenderedSource | { readonly failure: RenderFailure };

export interface RenderedSource {
  /** As `kubectl kustomize` or `helm template` prints it. */
  readonly text: string;
  readonly manifests: readonly RenderedManifest[];
  /** The absolute paths of the files that were read. */
  readonly inputs: readonly string[];
  /** The inputs that its kustomizations list as resources. A patch may have removed their objects. */
  readonly resourceFiles: readonly string[];
}

/** A manifest with its body. Its ranges are in the rendered text. */
export interface RenderedManifest extends PlacedManifest {
  /** Where the object begins in its base, generator or template. Undefined: it is unknown. */
  readonly origin?: Origin | undefined;
  /** The fields that are new in each rendering of a chart, because of `rand*`, `genCA` or `now`. */
  readonly chanceFields?: readonly FieldPath[] | undefined;
}

export interface RenderFailure {
  /** The tool's own words. */
  readonly message: string;
  readonly place?: SourcePlace | undefined;
  /** Set if the reason is a patch that names no object. */
  readonly unmatchedPatch?: InputNote;
  /** True if the source may be right, but needs what the editor lacks, such as a download or more time. */
  readonly isUnsupported?: boolean;
  /** True if the rendering has stopped at a remote address, which `downloadSource` would read. */
  readonly needsDownload?: boolean;
}

/** Names an object of a rendering. One that was rendered without a namespace fits any namespace. */
export interface RenderedRef {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
}

/** Asks where a field of a rendered object came from. */
export interface OriginParams {
  readonly source: ProjectSource;
  readonly object: RenderedRef;
  readonly path: readonly (string | number)[];
}

/** Both are undefined if the source does not render the field. */
export interface OriginResult {
  readonly origin?: Origin | undefined;
  /** The field as it is rendered now. If the live object has another value, the origin is not that value's. */
  readonly value?: unknown;
}

/** Asks where the field of a live object that *Why?* blames is written. */
export interface LiveOriginParams {
  readonly source: ProjectSource;
  readonly field: LiveField;
}

/** Asks for the notes about a source's inputs, and which of them explain these problems. */
export interface InputsParams {
  readonly source: ProjectSource;
  readonly problems: readonly BlamedObject[];
}

/** Asks for the edits that make a fix of *Why?* in a source. */
export interface FixParams extends WantedFix {
  /** The folder in which other sources may use the edited files. */
  readonly root: string;
}

/** The source that was chosen for a user's file, or that a rendered view or a live object came from. */
export interface TargetResult {
  readonly source?: ProjectSource | undefined;
  /** The open folder around the source, or else around the file. */
  readonly root?: string | undefined;
}

/** Names the object of a manifest. */
export const refOfHeader = ({ kind = '', name = '', namespace }: ManifestHeader): RenderedRef => ({
  kind,
  name,
  namespace,
});

/** The object of a rendering that a reference means. One in the very same namespace comes first. */
export function findRendered<T extends RenderedRef>(objects: readonly T[], wanted: RenderedRef): T | undefined {
  const named = objects.filter(({ kind, name }) => kind === wanted.kind && name === wanted.name);
  return (
    named.findLast(({ namespace }) => namespace === wanted.namespace) ?? named.findLast(({ namespace }) => !namespace)
  );
}
