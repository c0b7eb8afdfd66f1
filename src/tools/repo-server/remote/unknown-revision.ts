/** A repository lacks the branch, tag or commit that an Application names. */
export class UnknownRevisionError extends Error {
  constructor(target: string) {
    super(
      `Unable to resolve '${target}' to a commit SHA. Name a branch, a tag or a commit that is pushed, and refresh.`,
    );
  }
}
