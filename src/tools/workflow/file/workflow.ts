/** A workflow file after it has been checked. Values that are `unknown` may be expressions. */

export interface Workflow {
  readonly name: string | undefined;
  /** The events of `on`, with their settings. */
  readonly events: Readonly<Record<string, Trigger | null>>;
  readonly env?: unknown;
  readonly defaults?: Defaults;
  /** Each job comes after those that it needs. */
  readonly jobs: readonly Job[];
}

export interface Trigger {
  readonly inputs?: Readonly<Record<string, DeclaredInput | null>>;
}

export interface DeclaredInput {
  readonly type?: string;
  readonly required?: boolean;
  readonly default?: unknown;
}

export interface Defaults {
  readonly run?: Pick<Step, 'shell' | 'working-directory'>;
}

/** What jobs and steps have in common. */
interface Part {
  /** From 1. */
  readonly line: number;
  readonly name?: unknown;
  readonly if?: unknown;
  readonly env?: unknown;
  readonly 'continue-on-error'?: unknown;
  readonly 'timeout-minutes'?: unknown;
}

export interface Job extends Part {
  readonly id: string;
  readonly needs: readonly string[];
  readonly 'runs-on'?: unknown;
  readonly container?: unknown;
  readonly services?: unknown;
  readonly environment?: unknown;
  /** A reusable workflow. */
  readonly uses?: unknown;
  readonly strategy?: { readonly matrix?: unknown; readonly 'fail-fast'?: unknown };
  readonly outputs?: unknown;
  readonly defaults?: Defaults;
  readonly steps: readonly Step[];
}

export interface Step extends Part {
  readonly id?: string;
  readonly uses?: string;
  readonly with?: unknown;
  readonly run?: unknown;
  readonly shell?: unknown;
  readonly 'working-directory'?: unknown;
}
