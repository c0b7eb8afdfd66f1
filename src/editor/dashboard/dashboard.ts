/** The part of Grafana's dashboard JSON that is drawn. */
export interface Dashboard {
  readonly title: string;
  readonly description: string;
  /** As Grafana writes them: `now-15m`, `now`, or a date. */
  readonly from: string;
  readonly to: string;
  /** For example `5s`. Empty: never. */
  readonly refresh: string;
  readonly variables: readonly Variable[];
  readonly sections: readonly Section[];
  /** What the JSON asks for and is not done, by Grafana's names. */
  readonly leftOut: readonly string[];
}

/** The panels of one row. Those before the first row are a section without a title. */
export interface Section {
  readonly title: string | undefined;
  readonly isCollapsed: boolean;
  readonly panels: readonly Panel[];
}

export type PanelKind = 'timeseries' | 'stat' | 'gauge' | 'bargauge' | 'table' | 'text';

export interface Panel {
  /** The type in the JSON. */
  readonly type: string;
  /** How it is drawn. Undefined: it is only named. */
  readonly kind: PanelKind | undefined;
  readonly title: string;
  readonly description: string;
  /** In its section, on Grafana's grid of 24 columns. */
  readonly place: { readonly x: number; readonly y: number; readonly w: number; readonly h: number };
  readonly targets: readonly Target[];
  /** If none of its queries is for a Prometheus: the type of their data source. */
  readonly otherSource: string | undefined;
  readonly look: Look;
  readonly overrides: readonly Override[];
  /** How a series becomes one number, e.g. `lastNotNull`. */
  readonly calculation: string;
  readonly columns: Columns;
  /** The text of a text panel. */
  readonly content: string;
  readonly leftOut: readonly string[];
}

/** One query of a panel. */
export interface Target {
  readonly refId: string;
  readonly expr: string;
  readonly legendFormat: string;
  readonly isInstant: boolean;
  /** The smallest step, e.g. `30s`. May be empty. */
  readonly interval: string;
}

/** How values are shown. Grafana: FieldConfig. */
export interface Look {
  readonly unit?: string;
  readonly decimals?: number;
  readonly min?: number;
  readonly max?: number;
  readonly displayName?: string;
  readonly noValue?: string;
  /** The one colour of a series, by Grafana's name or as in CSS. */
  readonly colour?: string;
  /** From low to high. inPercent: of the way from min to max. */
  readonly thresholds?: { readonly inPercent: boolean; readonly steps: readonly Threshold[] };
  readonly showsThresholds?: boolean;
  readonly mappings?: readonly Mapping[];
  readonly isStacked?: boolean;
  /** From 0 to 100. */
  readonly fillOpacity?: number;
}

export interface Threshold {
  readonly from: number;
  readonly colour: string;
}

/** Values in a range, with both ends, are shown as a text. */
export interface Mapping {
  readonly from: number;
  readonly to: number;
  readonly text: string;
  readonly colour: string;
}

/** Another look for some series or columns. */
export interface Override {
  readonly matches: (name: string, refId: string) => boolean;
  readonly look: Look;
}

/** What the transformation `organize` does to a table, by the names of columns. */
export interface Columns {
  /** An old table may have one column, `Metric`, with the name of each series, in place of the labels. */
  readonly listsSeries: boolean;
  readonly hidden: ReadonlySet<string>;
  readonly names: ReadonlyMap<string, string>;
  readonly order: ReadonlyMap<string, number>;
}

export interface Variable {
  readonly name: string;
  readonly label: string;
  /** query, custom, interval, constant or textbox. */
  readonly type: string;
  readonly query: string;
  readonly regex: string;
  readonly isMulti: boolean;
  readonly hasAll: boolean;
  /** What stands for All in a query. Empty: all options. */
  readonly allValue: string;
  readonly isHidden: boolean;
  /** What was chosen when the dashboard was saved. */
  readonly current: readonly string[];
}
