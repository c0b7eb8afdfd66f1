/** The parts of the Engine API's answers that several commands read. Go writes an empty list or map as null. */

export type TextMap = Readonly<Record<string, string>>;

export interface ListedPort {
  readonly IP?: string;
  readonly PrivatePort: number;
  readonly PublicPort?: number;
  readonly Type: string;
}

export interface HostPort {
  readonly HostIp: string;
  readonly HostPort: string;
}

export interface ListedMount {
  readonly Type: string;
  readonly Name?: string;
  readonly Source: string;
  readonly Destination: string;
  readonly Driver?: string;
}

/** GET /containers/json */
export interface ListedContainer {
  readonly Id: string;
  readonly Names: readonly string[];
  readonly Image: string;
  readonly ImageID: string;
  readonly Command: string;
  /** Seconds since 1970. */
  readonly Created: number;
  readonly State: string;
  readonly Status: string;
  readonly Ports: readonly ListedPort[] | null;
  readonly Labels: TextMap | null;
  readonly Mounts: readonly ListedMount[] | null;
  readonly NetworkSettings?: { readonly Networks: object | null };
  readonly SizeRw?: number;
  readonly SizeRootFs?: number;
  /** The program for which its image is only a placeholder. Known once it has started. */
  readonly DrydockPlaceholder?: string;
}

/** GET /containers/ID/json */
export interface InspectedContainer {
  readonly Id: string;
  /** The program for which its image is only a placeholder. Known once it has started. */
  readonly DrydockPlaceholder?: string;
  readonly State: {
    readonly Status: string;
    readonly Running: boolean;
    readonly Restarting: boolean;
    readonly ExitCode: number;
    readonly Health?: { readonly Status: string };
  };
  readonly Config: { readonly Tty: boolean; readonly OpenStdin: boolean };
  readonly HostConfig: { readonly AutoRemove?: boolean };
  readonly NetworkSettings: { readonly Ports: Readonly<Record<string, readonly HostPort[] | null>> | null };
}

/** POST /containers/create */
export interface CreatedContainer {
  readonly Id: string;
  readonly Warnings: readonly string[] | null;
}

/** One line of the answer to removing images. */
export interface RemovedImage {
  readonly Untagged?: string;
  readonly Deleted?: string;
}
