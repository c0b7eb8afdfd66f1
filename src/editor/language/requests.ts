import type { ProjectSource } from '../../formats/messages/index.ts';
import type { FieldChange, FieldPath } from '../../why/index.ts';
import type { DrawnManifest } from '../graph/index.ts';
import type { Manifest } from './documents/list-manifests.ts';
import type { LiveObject } from './links/neighbourhood.ts';

/** The extension's own requests to the language server. With them, the extension host needs no YAML parser. */
export const requests = {
  /** ManifestsParams → ManifestsResult */
  manifests: 'drydock/manifests',
  /** PictureParams → PictureResult */
  picture: 'drydock/picture',
  /** ExplainParams → ExplainResult */
  explain: 'drydock/explain',
  /** ChangeParams → ChangeResult */
  change: 'drydock/change',
  /** StringifyParams → string */
  stringify: 'drydock/stringify',
  /** FileParams → RenderedResult */
  rendered: 'drydock/rendered',
  /** KindsParams, a notification: kinds that the cluster serves beyond the built-in ones. */
  customKinds: 'drydock/customKinds',
  /** A notification: the cluster has started, stopped or changed. */
  clusterChanged: 'drydock/clusterChanged',
  /** A notification: files that no watcher reports may have changed, so kustomize and Compose run again. */
  rerunTools: 'drydock/rerunTools',
} as const;

/** The language server's requests to the extension, which has the cluster's credentials and the workspace's files. */
export const questions = {
  /** DryRunParams → DryRunResult */
  dryRun: 'drydock/dryRun',
  /** LiveObjectsParams → LiveObjectsResult */
  liveObjects: 'drydock/liveObjects',
  /** SelectPodsParams → SelectPodsResult */
  selectPods: 'drydock/selectPods',
  /** FileParams → boolean: a lesson asks what is wrong in this file. */
  isCauseHidden: 'drydock/isCauseHidden',
  /** NeighboursParams → NeighboursResult */
  neighbours: 'drydock/neighbours',
  /** FileParams → ChartResult */
  chart: 'drydock/chart',
  /** FileParams → TargetResult */
  target: 'drydock/target',
  /** PatchesParams, a notification. */
  patches: 'drydock/patches',
} as const;

/** An error of the API server. The field is empty if the error is about the whole object. */
export interface FieldProblem {
  readonly field: string;
  readonly message: string;
  /** The list items that cause the error. Only the live object has them, so the manifest itself is right. */
  readonly foreignItems?: string;
}

export interface DryRunParams {
  readonly uri: string;
  readonly manifest: Readonly<Record<string, unknown>>;
  /** Set if the manifest was rendered. The URI then names no file. */
  readonly source?: ProjectSource;
}

/** Without problems: the cluster is not running, or does not have the kind. */
export interface DryRunResult {
  readonly problems?: readonly FieldProblem[];
}

export interface SelectPodsParams extends FileParams {
  readonly selector: string;
  readonly namespace: string | undefined;
}

/** Without names: the lab is not running. */
export interface SelectPodsResult {
  readonly names?: readonly string[];
}

export interface LiveObjectsParams {
  readonly kind: string;
}

export interface LiveObjectsResult {
  readonly objects?: readonly LiveObject[];
}

/** Asks for the manifests around the open files. */
export interface NeighboursParams {
  readonly uris: readonly string[];
  /** The paths that their kustomizations list. These are read however far away they are. */
  readonly listed: readonly string[];
}

export interface NeighboursResult {
  /** True if the workspace has more files. */
  readonly isPartial?: boolean;
  /** The texts by URI. */
  readonly texts: Readonly<Record<string, string>>;
}

export interface FileParams {
  readonly uri: string;
}

/** The Helm chart that a file belongs to: its folder's URI, the file's path there, and all its files in base64. */
export interface ChartResult {
  readonly chart?: { readonly folder: string; readonly file: string; readonly files: Readonly<Record<string, string>> };
}

/** The open files that are kustomize patches, each with its kustomization. Both are URIs. */
export interface PatchesParams {
  readonly patches: readonly (readonly [patch: string, kustomization: string])[];
}

/** The output of a chart's template, or why it has none. */
export type RenderedResult = { readonly text: string } | { readonly error: string };

/** The paths of read-only texts that show a template's output begin with this. The template has their problems. */
export const chartPreviewFolder = 'rendered';
export const isChartPreview = (uri: string): boolean => uri.startsWith(`drydock-text:/${chartPreviewFolder}/`);

/** The manifests in a text. */
export interface ManifestsParams {
  readonly text: string;
  /** False: leave out the objects themselves. */
  readonly bodies: boolean;
  /** The file that has the text. With it, a chart's template can be told from a manifest. */
  readonly uri?: string;
}

/** Asks what a picture needs of the manifests in a text. */
export interface PictureParams {
  readonly text: string;
  /** For manifests that name none. */
  readonly namespace: string;
}

export interface PictureResult {
  readonly manifests: readonly DrawnManifest[];
  /** How many more the text has. */
  readonly leftOutCount: number;
}

/** A range as lines and UTF-16 columns, both from 0. */
export interface LineRange {
  readonly start: { readonly line: number; readonly character: number };
  readonly end: { readonly line: number; readonly character: number };
}

export interface PlacedManifest extends Omit<Manifest, 'range' | 'titleRange' | 'damageOffset'> {
  readonly range: LineRange;
  readonly titleRange: LineRange;
}

export interface ManifestsResult {
  readonly manifests: readonly PlacedManifest[];
  /** Everything else that has content. Apply does not send it, and must say so. */
  readonly skipped: readonly SkippedDocument[];
}

/** A document, or an item of a List, that is no manifest. */
export interface SkippedDocument {
  /** Its first line with content, from 1. */
  readonly line: number;
  /** One sentence, in the user's language. */
  readonly reason: string;
  /** It has no apiVersion and kind, so it may be a part of the manifest above it. */
  readonly isFragment?: true;
}

/** Asks what the API server's errors about one document mean, and where their places are. */
export interface ExplainParams {
  readonly text: string;
  /** Manifest.index */
  readonly index: number;
  readonly problems: readonly FieldProblem[];
}

export interface ExplainResult {
  /** One for each problem, in order. */
  readonly problems: readonly ExplainedProblem[];
}

export interface ExplainedProblem {
  readonly range: LineRange;
  readonly message: string;
  /** The field at the start of the range. */
  readonly path?: FieldPath | undefined;
  /** Mends it with one click, if there is an obvious way. */
  readonly fix?: { readonly title: string; readonly edit: LineEdit };
}

/** A replacement of a part of a text. */
export interface LineEdit {
  readonly range: LineRange;
  readonly newText: string;
}

/** Asks how the text changes if fields of a document change. */
export interface ChangeParams {
  readonly text: string;
  /** Manifest.index */
  readonly index: number;
  readonly changes: readonly FieldChange[];
}

export interface ChangeResult {
  /** Undefined: the manifest says it already, or it looks different. */
  readonly edit?: LineEdit;
}

/** Asks for an object as YAML. */
export interface StringifyParams {
  readonly object: unknown;
}

export interface CustomKind {
  readonly apiVersion: string;
  readonly kind: string;
  /** The openAPIV3Schema of this version in the CustomResourceDefinition. */
  readonly schema?: unknown;
}

export interface KindsParams {
  readonly kinds: readonly CustomKind[];
}

/** initializationOptions of the language server. */
export interface LanguageServerOptions {
  readonly language: 'en' | 'ko';
  /** English → the user's language. */
  readonly strings: Readonly<Record<string, string>>;
}
