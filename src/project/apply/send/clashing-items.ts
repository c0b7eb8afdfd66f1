import { type ForeignItem, StatusError } from '../../../kubernetes/api/index.ts';

/** A patch was refused only because of list items that the live object has and the manifest lacks. */
export class ClashingItems extends StatusError {
  readonly items: readonly ForeignItem[];

  constructor({ status }: StatusError, items: readonly ForeignItem[]) {
    super(status);
    this.items = items;
  }
}

/** Each item costs a dry run. With more of them, the server's error stays unexplained. */
const itemsMax = 20;

/** Finds the foreign items without which the patch is accepted. Empty if it is refused for another reason too. */
export async function findClashingItems(
  foreign: readonly ForeignItem[],
  isAcceptedWithout: (items: readonly ForeignItem[]) => Promise<boolean>,
): Promise<readonly ForeignItem[]> {
  if (foreign.length === 0 || foreign.length > itemsMax || !(await isAcceptedWithout(foreign))) return [];
  let needed = foreign;
  for (const item of foreign) {
    const others = needed.filter((other) => other !== item);
    if (others.length > 0 && (await isAcceptedWithout(others))) needed = others;
  }
  return needed;
}

/** Names items for a sentence: ports {name: http, port: 83}. */
export const listItems = (items: readonly ForeignItem[]): string =>
  items.map(({ field, label }) => `${field.split('.').at(-1)} ${label}`).join(', ');
