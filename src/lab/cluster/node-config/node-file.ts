/** A file that the lab puts on a node. A path that ends with a slash is a folder. */
export interface NodeFile {
  readonly path: string;
  readonly text: string;
  readonly mode: number;
  /** If true, the text is the target of a symbolic link. */
  readonly isLink?: boolean;
}

/** What a node's default files depend on. */
export interface NodeIdentity {
  readonly name: string;
  readonly ip: string;
  readonly isControlPlane: boolean;
}
