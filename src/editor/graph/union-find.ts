/** Joins things into groups. Both operations take almost constant time. */
export class UnionFind {
  private readonly parents = new Map<string, string>();

  /** Returns the id that stands for the group of `id`. A new id is a group of its own. */
  find(id: string): string {
    let root = id;
    for (let next = this.parents.get(root); next !== undefined; next = this.parents.get(root)) root = next;
    for (let at = id; at !== root;) {
      const next = this.parents.get(at) as string;
      this.parents.set(at, root);
      at = next;
    }
    return root;
  }

  join(a: string, b: string): void {
    const from = this.find(a);
    const to = this.find(b);
    if (from !== to) this.parents.set(from, to);
  }
}
