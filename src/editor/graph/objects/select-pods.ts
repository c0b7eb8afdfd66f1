import { addTo, closestName, ownValue } from '../../../base/index.ts';
import { compileSelector } from '../../../kubernetes/api/index.ts';
import type { Labels } from '../graph-item.ts';
import type { Box } from './diagram.ts';
import { ownLabels } from './fold-pods.ts';
import type { ObjectItem, PodSelector } from './object-item.ts';

const labelsOf = (item: ObjectItem | undefined): Labels => item?.pod?.labels ?? {};

/** Finds the boxes of pods by their labels. */
export class PodIndex {
  private readonly pods: readonly Box[];
  private readonly byLabel = new Map<string, Box[]>();

  constructor(pods: readonly Box[]) {
    this.pods = pods;
    for (const box of pods)
      for (const [key, value] of Object.entries(labelsOf(box.items[0]))) addTo(this.byLabel, `${key}=${value}`, box);
  }

  /** The boxes with a pod that the selector chooses. */
  select({ requirements }: PodSelector): readonly Box[] {
    const selector = compileSelector(requirements);
    if (requirements.some(({ key }) => ownLabels.has(key)))
      return this.pods.filter(({ items }) => items.some((item) => selector.matches(labelsOf(item))));
    let candidates = this.pods;
    for (const { key, operator, values } of requirements) {
      const having = operator === '=' ? (this.byLabel.get(`${key}=${values[0]}`) ?? []) : candidates;
      if (having.length < candidates.length) candidates = having;
    }
    return candidates.filter(({ items }) => selector.matches(labelsOf(items[0])));
  }

  /**
   * For a selector that finds nothing: the label that pods have in place of one of its labels. It is almost the same,
   * or, with orOnly, the only value of its key.
   */
  nearest(selector: PodSelector, orOnly: boolean): Box['near'] {
    for (const wanted of selector.requirements) {
      if (wanted.operator !== '=') continue;
      const byValue = new Map<string, Box>();
      for (const box of this.select({
        ...selector,
        requirements: selector.requirements.filter((each) => each !== wanted),
      })) {
        const value = ownValue(labelsOf(box.items[0]), wanted.key);
        if (value !== undefined) byValue.set(value, box);
      }
      const only = orOnly && byValue.size === 1 ? [...byValue.keys()][0] : undefined;
      const value = closestName(wanted.values[0] ?? '', byValue.keys()) ?? only;
      if (value !== undefined) return { text: `${wanted.key}=${value}`, key: (byValue.get(value) as Box).key };
    }
    return undefined;
  }
}
