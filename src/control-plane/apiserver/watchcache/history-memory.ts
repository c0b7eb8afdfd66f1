/** A mark is made after this many bytes, which is exact enough. */
const markBytes = 128 * 1024;

/** Measures how much memory the history needs, and finds the revision after which it needs a given number of bytes. */
export class History {
  /** Revisions, and the total number of bytes up to each of them. The oldest comes first. */
  private marks: { readonly revision: number; readonly total: number }[] = [];
  private total = 0;
  private forgotten = 0;

  /** The bytes that only the history needs. */
  get bytes(): number {
    return this.total - this.forgotten;
  }

  /** Says that a change at this revision has added so many bytes to the history. */
  note(revision: number, bytes: number): void {
    this.total += bytes;
    if (this.total - (this.marks.at(-1)?.total ?? this.forgotten) >= markBytes)
      this.marks.push({ revision, total: this.total });
  }

  /** The oldest revision after which the history needs at most this many bytes, or undefined if no mark is that old. */
  revisionWithin(bytes: number): number | undefined {
    return this.marks.find(({ total }) => this.total - total <= bytes)?.revision;
  }

  /** Says that everything up to this revision was removed, including it. */
  forget(revision: number): void {
    const last = this.marks.findLastIndex((mark) => mark.revision <= revision);
    this.forgotten = this.marks[last]?.total ?? this.forgotten;
    if (last >= 0) this.marks = this.marks.slice(last + 1);
  }
}
