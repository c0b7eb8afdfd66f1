import { serverText } from '../../base/index.ts';

/** A repository lacks the branch, tag or commit that an Application names. */
export class UnknownRevisionError extends Error {
  constructor(target: string) {
    super(
      serverText(
        "Unable to resolve '{0}' to a commit SHA. Name a branch, a tag or a commit that is pushed, and refresh.",
        target,
      ),
    );
  }
}
