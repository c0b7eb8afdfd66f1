import type { GoValue } from '../../../formats/template/index.ts';

/**
 * Values as templates see them. Numbers from YAML and JSON are numbers (float64). Whole numbers from `--set` are bigints
 * (int64), so call `toPlain` before `JSON.stringify`.
 */
export type Values = Record<string, GoValue>;

/** Files by their paths inside the chart, with slashes: `Chart.yaml`, `templates/service.yaml`. */
export type ChartFiles = ReadonlyMap<string, Uint8Array>;

export interface ChartFile {
  readonly name: string;
  readonly data: Uint8Array;
}

/** A loaded chart. Nothing changes it. */
export interface Chart {
  readonly metadata: Metadata;
  /** Chart.lock */
  readonly lock?: Values;
  readonly values: Values;
  /** values.schema.json */
  readonly schema?: Uint8Array;
  readonly templates: readonly ChartFile[];
  /** The other files, which templates read with `.Files`. */
  readonly files: readonly ChartFile[];
  /** The charts below `charts/`. */
  readonly subcharts: readonly Chart[];
  /** All files as they were loaded, those of subcharts too. */
  readonly raw: readonly ChartFile[];
  /** Where it lies in the top chart: empty, or for example `charts/redis/` or `charts/redis-1.0.0.tgz/`. */
  readonly folder: string;
}

/** Chart.yaml. Empty fields are left out, as in Helm's JSON. */
export interface Metadata {
  readonly name: string;
  readonly home?: string;
  readonly sources?: readonly string[];
  readonly version: string;
  readonly description?: string;
  readonly keywords?: readonly string[];
  readonly maintainers?: readonly { readonly name?: string; readonly email?: string; readonly url?: string }[];
  readonly icon?: string;
  readonly apiVersion: string;
  readonly condition?: string;
  readonly tags?: string;
  readonly appVersion?: string;
  readonly deprecated?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly kubeVersion?: string;
  readonly dependencies?: readonly Dependency[];
  readonly type?: string;
}

export interface Dependency {
  readonly name: string;
  readonly version?: string;
  readonly repository: string;
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly enabled?: boolean;
  readonly 'import-values'?: readonly GoValue[];
  readonly alias?: string;
}

/** Receives a warning. It does not stop the work. */
export type Warn = (message: string) => void;
