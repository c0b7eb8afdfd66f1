import type { FieldError } from '../../field-error.ts';

/** An error in a value. */
export interface Failure {
  /** The message. Failures with the same text count only once. */
  readonly text: string;
  /** Creates the field error. `root` is the path of the whole value. */
  readonly error: (root: string) => FieldError;
}

/**
 * The failures of a value, and the number of successful checks. If no alternative (anyOf, oneOf) fits, the errors come
 * from the alternative with the highest matchCount. Kubernetes: kube-openapi/pkg/validation/validate, Result.
 */
export class CheckResult {
  readonly failures: Failure[] = [];
  matchCount = 0;

  get isValid(): boolean {
    return this.failures.length === 0;
  }

  add(failure: Failure): void {
    for (const known of this.failures) if (known.text === failure.text) return;
    this.failures.push(failure);
  }

  merge(other: CheckResult): void {
    for (const failure of other.failures) this.add(failure);
    this.matchCount += other.matchCount;
  }
}
