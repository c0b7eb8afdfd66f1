interface Condition {
  readonly status?: string;
  readonly reason?: string;
  readonly message?: string;
}

/** True if a condition already says what is wanted. Its times don't matter. */
export function saysAlready(old: Condition | undefined, wanted: Condition): boolean {
  return (
    old !== undefined && old.status === wanted.status && old.reason === wanted.reason && old.message === wanted.message
  );
}
