import type { TextEdit } from './problem.ts';
import type { DocumentRows } from './symbols.ts';

/**
 * The outline and Format Document. They are no capabilities of the server, because those would count for all YAML files.
 * Their results have offsets into the text of the open file.
 */
export const structureRequests = {
  /** ManifestFilesParams, a notification of the server. */
  manifestFiles: 'drydock/manifestFiles',
  /** OutlineParams → OutlineResult */
  outline: 'drydock/outline',
  /** FileParams → FormatResult */
  format: 'drydock/format',
} as const;

/** All open files that have a manifest. */
export interface ManifestFilesParams {
  readonly uris: readonly string[];
}

export interface OutlineParams {
  readonly uri: string;
  readonly rowsMax: number;
}

export type OutlineResult = readonly DocumentRows[];

export type FormatResult = readonly TextEdit[];
