import { addTo, closestName } from '../../../base/index.ts';
import {
  type Box,
  boxOfItem,
  type DiagramOptions,
  type Frame,
  type Line,
  type ObservedCall,
  stackOf,
} from './diagram.ts';
import { singlesMax } from './fold-pods.ts';
import { isUserOrGroup, nameObject } from './kinds.ts';
import type { ObjectItem, ObjectName, PodSelector, Reference } from './object-item.ts';
import type { ObjectSet } from './object-set.ts';
import { PodIndex } from './select-pods.ts';

const referencesOfStacks = new WeakMap<Box, readonly Reference[]>();

/** Collects the boxes of one frame, and follows their fields to more boxes. */
export class FrameBuilder {
  private readonly namespace: string;
  private readonly set: ObjectSet;
  private readonly options: DiagramOptions;
  /** Also has the keys of the objects in a stack, unless they are pods. */
  private readonly byKey = new Map<string, Box>();
  private readonly boxes: Box[] = [];
  private readonly lines = new Map<string, Line>();
  private readonly implied: (readonly [Box, Reference])[] = [];
  private followedCount = 0;

  constructor(namespace: string, set: ObjectSet, options: DiagramOptions) {
    this.namespace = namespace;
    this.set = set;
    this.options = options;
  }

  /** Returns the box that has this key already, if there is one. */
  add(box: Box): Box {
    const before = this.byKey.get(box.key);
    if (before !== undefined) return before;
    this.byKey.set(box.key, box);
    this.boxes.push(box);
    if (box.form === 'stack' && box.kind !== 'Pod') for (const { key } of box.items) this.byKey.set(key, box);
    return box;
  }

  /** Adds the lines of the references of all new boxes, and the boxes that they lead to. */
  follow(): void {
    while (this.followedCount < this.boxes.length) {
      const box = this.boxes[this.followedCount++] as Box;
      if (!this.isAtHome(box)) continue;
      const references = referencesOfBox(box);
      if (box.form === 'stack') this.stackTargets(box, references);
      for (const reference of references)
        if (reference.need === 'implied') this.implied.push([box, reference]);
        else this.refer(box, reference);
    }
  }

  /** Adds the lines of owners, selectors and calls. */
  finish(): Frame {
    this.follow();
    for (const [box, reference] of this.implied) if (this.byKey.has(reference.to.key)) this.refer(box, reference);
    const pods = new PodIndex(this.boxes.filter(({ kind, items }) => kind === 'Pod' && items.length > 0));
    for (const box of this.boxes) {
      const [item] = box.items;
      if (item === undefined || !this.isAtHome(box)) continue;
      if (item.owner !== undefined) this.own(box, item.owner);
      if (item.selector !== undefined) this.select(box, item.selector, pods);
    }
    this.addCalls(this.options.calls ?? []);
    const boxes = this.boxes.toSorted((a, b) => a.order - b.order);
    return { namespace: this.namespace, boxes, lines: [...this.lines.values()] };
  }

  /** The fields of an object from another namespace are drawn in its own frame. */
  private isAtHome({ namespace = this.namespace }: ObjectName): boolean {
    return namespace === this.namespace;
  }

  /** What the objects of a stack have one each of, such as claims, becomes a stack too. */
  private stackTargets(box: Box, references: readonly Reference[]): void {
    if (references.length <= singlesMax) return;
    const common = new Set(fieldsOf(box.items[0]).map(({ field }) => field));
    const byField = new Map<string, ObjectItem[]>();
    for (const { to, field } of references) {
      const entry = this.set.get(to.key);
      const isFree = entry !== undefined && !this.byKey.has(to.key) && !this.options.pinned.has(to.key);
      if (isFree && common.has(field)) addTo(byField, field, entry.item);
    }
    for (const [field, [first, ...others]] of byField) {
      const key = `${box.key}/${field}`;
      if (first !== undefined && others.length >= singlesMax && !this.options.unfolded.has(key))
        this.add(stackOf(key, [first, ...others], box.order));
    }
  }

  private refer(holder: Box, { to, field, relation, isReversed, isRefused, need, rules }: Reference): void {
    const entry = this.set.get(to.key);
    if (entry === undefined && holder.isGone) return;
    if (need === 'ifMissing' && (entry !== undefined || !this.options.isListed(to))) return;
    if (relation === 'binds' && !this.isAtHome(to) && !this.isAtHome({ ...holder, namespace: holder.namespace ?? '' }))
      return; // a ClusterRoleBinding is drawn in the frame of each of its accounts
    const target =
      this.byKey.get(to.key) ??
      this.add(
        entry ? boxOfItem(entry.item, entry.order, entry.goneAtMs !== undefined) : this.absent(holder, to, need),
      );
    const [from, end] = isReversed ? [target, holder] : [holder, target];
    const value = target.form === 'hidden-cause' ? '' : target.name;
    this.connect({ from, to: end, relation, holder, field, value, rules }, isRefused);
  }

  private absent(holder: Box, to: ObjectName, need: Reference['need']): Box {
    const { isPreview, isListed, isCauseHidden } = this.options;
    const box = { ...to, items: [], order: holder.order };
    if (isUserOrGroup(to)) return { ...box, form: 'person' };
    if (need === 'optional') return { ...box, form: isListed(to) ? 'optional' : 'unknown' };
    if (isCauseHidden(this.namespace)) return isListed(to) ? { ...box, ...hiddenCause } : { ...box, form: 'unknown' };
    const others = [...(this.set.spaces.get(to.namespace ?? '')?.objects.values() ?? [])]
      .filter(({ item, goneAtMs }) => item.kind === to.kind && goneAtMs === undefined)
      .map(({ item }) => item.name);
    const text = closestName(to.name, others);
    const near = text === undefined ? undefined : { text, key: nameObject(to.kind, to.namespace, text).key };
    return { ...box, form: isListed(to) || (isPreview && near !== undefined) ? 'missing' : 'unknown', near };
  }

  private own(box: Box, owner: NonNullable<ObjectItem['owner']>): void {
    const entry = this.set.ofUid(owner.uid);
    const { key, apiVersion, kind, namespace, name } = entry?.item ?? owner;
    const form = this.options.isListed(owner) ? 'optional' : 'unknown';
    const from =
      this.byKey.get(key) ??
      this.add(
        entry
          ? boxOfItem(entry.item, entry.order, entry.goneAtMs !== undefined)
          : { key, apiVersion, kind, namespace, name, form, items: [], order: box.order },
      );
    const field = 'metadata.ownerReferences';
    this.connect({ from, to: box, relation: 'owns', holder: box, field, value: `${kind} ${name}` });
  }

  private select(holder: Box, selector: PodSelector, pods: PodIndex): void {
    const { isPreview, isListed, isCauseHidden } = this.options;
    const { field, relation, text: value, takesUnready } = selector;
    const found = pods.select(selector);
    for (const to of found) {
      const isReady = to.counts?.has('ready') ?? to.items[0]?.run?.state === 'ready';
      const isIdle = relation === 'selects' && !isPreview && !isReady && !(takesUnready && to.form !== 'planned');
      this.connect({ from: holder, to, relation, holder, field, value }, isIdle);
    }
    if (found.length > 0 || value === '' || holder.isGone) return;
    const pod = { ...nameObject('Pod', holder.namespace, value), key: `selected/${holder.key}` };
    const isHidden = isCauseHidden(this.namespace);
    const near = isHidden ? undefined : pods.nearest(selector, !isPreview);
    const form = isListed(pod) || (isPreview && near !== undefined) ? 'missing' : 'unknown';
    // It stands last, so that a typo does not push the app down.
    const box = { ...pod, form, items: [], order: Number.MAX_SAFE_INTEGER, isSelector: true, near } as const;
    const to = this.add(isHidden && form === 'missing' ? { ...box, ...hiddenCause } : box);
    this.connect({ from: holder, to, relation, holder, field, value });
  }

  /** A Service of another namespace is drawn in the frame of its caller too. */
  private addCalls(calls: readonly ObservedCall[]): void {
    if (calls.length === 0) return;
    const stacks = this.boxes.filter(({ form, items }) => form === 'stack' && items[0]?.owner === undefined);
    const stacked = new Map(stacks.flatMap((box) => box.items.map(({ key }) => [key, box] as const)));
    const boxOf = ({ key }: ObjectItem): Box | undefined => this.byKey.get(key) ?? stacked.get(key);
    for (const { fromUid, toUid, state, missingPort = '' } of calls) {
      const caller = this.set.ofUid(fromUid)?.item;
      const from = caller?.namespace === this.namespace ? boxOf(caller) : undefined;
      const callee = from && this.set.ofUid(toUid);
      if (from === undefined || callee === undefined) continue;
      const { item, order, goneAtMs } = callee;
      const to = this.isAtHome(item) ? boxOf(item) : this.add(boxOfItem(item, order, goneAtMs !== undefined));
      if (to === undefined || to === from) continue;
      const key = `${from.key} calls ${to.key}`;
      if (this.lines.get(key)?.state !== 'broken')
        this.lines.set(key, {
          key,
          from,
          to,
          relation: 'calls',
          holder: from,
          field: '',
          value: String(missingPort),
          state,
        });
    }
  }

  private connect(line: Omit<Line, 'key' | 'state'>, isIdle = false): void {
    const { from, to, relation, holder } = line;
    const { form } = holder === from ? to : from;
    const key = `${from.key} ${relation} ${to.key}`;
    const isBroken = form === 'missing' || form === 'hidden-cause';
    const state = isBroken ? 'broken' : isIdle || form === 'optional' || from.isGone || to.isGone ? 'idle' : 'fine';
    if (from !== to) this.lines.set(key, { ...line, key, state });
  }
}

/** Says that something is wrong, but not what. */
const hiddenCause = { form: 'hidden-cause', apiVersion: '', kind: '', name: '?' } as const;

const fieldsOf = (item: ObjectItem | undefined): readonly Reference[] =>
  (item?.kind === 'Pod' ? item.pod?.references : item?.references) ?? [];

function referencesOfBox(box: Box): readonly Reference[] {
  if (box.form !== 'stack') return fieldsOf(box.items[0]);
  const references = referencesOfStacks.get(box) ?? [
    ...new Map(box.items.flatMap(fieldsOf).map((each) => [each.to.key, each])).values(),
  ];
  referencesOfStacks.set(box, references);
  return references;
}
