import { createHash } from 'node:crypto';
import { type ConfigMap, lessonLabel, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../../kubernetes/client/index.ts';
import type { Lesson } from '../../../lessons/index.ts';
import { recipeOfLesson } from '../../../practice/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { declaresOutsideItems, listOutsideItems, listPossibleIds, type OutsideItem } from './outside-items.ts';

/** user: it was there before the lesson. lesson: it appeared while the lesson was open. */
type Origin = 'user' | 'lesson' | 'unknown';

/** What a lab had when a lesson began, and who has made what since then. */
export interface InventoryRecord {
  /** By the id of an OutsideItem. */
  readonly origins: Readonly<Record<string, Origin>>;
  /** Declarations that match items of others. A new item there may be theirs, such as a recreated container. */
  readonly sharedDeclarations: readonly string[];
  readonly cordonedNodes: readonly string[];
  /** The data of the system's ConfigMaps that the user had changed, by name. */
  readonly settings: Readonly<Record<string, ConfigMap['data']>>;
}

const namespace = 'kube-system';
/** The system's ConfigMaps that a lesson may replace. */
export const settingsNames: readonly string[] = ['coredns', 'kube-proxy', 'kube-flannel-cfg'];
const emptyRecord: InventoryRecord = { origins: {}, sharedDeclarations: [], cordonedNodes: [], settings: {} };

/**
 * Tells a lesson's items from the user's. Its record is a ConfigMap, so that all windows share it, and a reset or a
 * restore of the cluster treats it like the objects that it describes. The caller runs one method at a time.
 */
export class SceneInventory {
  private readonly session: ClusterSession;
  private readonly client: Client;
  private readonly lesson: Lesson;
  private readonly key: { readonly namespace: string; readonly name: string };
  /** closed: the lesson was begun earlier, and nobody has watched the lab since. */
  private phase: 'new' | 'closed' | 'open';
  private wasClosed: boolean;

  constructor(session: ClusterSession, client: Client, lesson: Lesson, wasBegun: boolean) {
    this.session = session;
    this.client = client;
    this.lesson = lesson;
    this.phase = wasBegun ? 'closed' : 'new';
    this.wasClosed = wasBegun && !this.hasUniqueNames();
    const digest = createHash('sha256').update(lesson.id).digest('hex').slice(0, 10);
    this.key = { namespace, name: `drydock-lesson-${digest}` };
  }

  /** Records what exists now. Call it before the lesson creates anything. */
  async open(hasNamespace: boolean): Promise<void> {
    const stored = await this.read();
    const isBegun = stored !== undefined || hasNamespace || this.phase !== 'new';
    const items = await listOutsideItems(this.session, this.client, this.lesson);
    const before = stored ?? (isBegun ? emptyRecord : await this.readUserChanges());
    const isWatched = stored !== undefined && (this.phase === 'open' || this.hasUniqueNames());
    const originWhileClosed = isBegun ? 'unknown' : 'user';
    if (this.phase === 'new') this.phase = 'closed'; // in case the write fails
    await this.write(stored, withOrigins(before, items, isWatched ? 'lesson' : originWhileClosed));
    this.phase = 'open';
  }

  /** Records new items as the lesson's. What appears after the last call has an unknown origin at the next `open`. */
  async claimNewItems(): Promise<void> {
    if (this.phase === 'open' && declaresOutsideItems(this.lesson)) await this.open(true);
  }

  /** The existing items that are the lesson's, and those that may be. They are removed through `cleaner`. */
  async classify(hasNamespace: boolean, cleaner: Client): Promise<Record<'own' | 'unknown', readonly OutsideItem[]>> {
    const stored = await this.read();
    if (stored === undefined && this.phase === 'new' && !hasNamespace) return { own: [], unknown: [] };
    const items = await listOutsideItems(this.session, cleaner, this.lesson);
    const isWatched = stored !== undefined && (this.phase !== 'closed' || this.hasUniqueNames());
    const { origins } = withOrigins(stored ?? emptyRecord, items, isWatched ? 'lesson' : 'unknown');
    const isOwn = ({ id, holdsData }: OutsideItem): boolean =>
      origins[id] === 'lesson' && !(holdsData && this.wasClosed);
    return {
      own: items.filter(isOwn),
      unknown: items.filter((item) => origins[item.id] !== 'user' && !isOwn(item)),
    };
  }

  /** Undefined if there is none, or it is damaged. */
  async read(): Promise<InventoryRecord | undefined> {
    const stored = await unlessGone(this.client.resource(resourceRefs.ConfigMap).get(this.key));
    try {
      const record = JSON.parse(stored?.data?.['inventory'] ?? '') as InventoryRecord;
      return Object.keys(emptyRecord).every((field) => field in record) ? record : undefined;
    } catch {
      return undefined;
    }
  }

  /** Call it after the clean-up. */
  async discard(): Promise<void> {
    if ((await this.read()) !== undefined)
      await unlessGone(this.client.resource(resourceRefs.ConfigMap).delete(this.key));
    this.phase = 'new';
    this.wasClosed = false;
  }

  /** An exercise's names have a random suffix, so nobody else creates them. */
  private hasUniqueNames(): boolean {
    return recipeOfLesson(this.lesson.id) !== undefined;
  }

  private async readUserChanges(): Promise<InventoryRecord> {
    const nodes = this.lesson.usesWholeCluster ? (await this.client.resource(resourceRefs.Node).list()).items : [];
    const maps = await this.client
      .resource(resourceRefs.ConfigMap)
      .list({ namespace, labelSelector: `!${lessonLabel}` });
    // The cluster writes its defaults without managedFields.
    const changed = maps.items.filter(
      ({ metadata }) => settingsNames.includes(metadata.name) && metadata.managedFields,
    );
    const ids = await listPossibleIds(this.session, this.client, this.lesson);
    return {
      ...emptyRecord,
      origins: Object.fromEntries(ids.map((id) => [id, 'user'])),
      cordonedNodes: nodes.filter(({ spec }) => spec.unschedulable).map(({ metadata }) => metadata.name),
      settings: Object.fromEntries(changed.map(({ metadata, data }) => [metadata.name, data])),
    };
  }

  private async write(stored: InventoryRecord | undefined, record: InventoryRecord): Promise<void> {
    const inventory = JSON.stringify(record);
    const known = stored ?? (declaresOutsideItems(this.lesson) ? undefined : emptyRecord);
    if (inventory === JSON.stringify(known)) return;
    const body = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: this.key,
      data: { lesson: this.lesson.id, inventory },
    };
    await this.client
      .resource(resourceRefs.ConfigMap)
      .patch(this.key, body, { type: 'application/apply-patch+yaml', fieldManager: 'drydock', force: true });
  }
}

/** Gives an origin to the items that have none yet. */
function withOrigins(record: InventoryRecord, items: readonly OutsideItem[], origin: Origin): InventoryRecord {
  const origins = { ...record.origins };
  const shared = new Set(record.sharedDeclarations);
  for (const { id, declaration } of items) {
    origins[id] ??= origin === 'lesson' && shared.has(declaration) ? 'unknown' : origin;
    if (origins[id] !== 'lesson') shared.add(declaration);
  }
  return { ...record, origins, sharedDeclarations: [...shared] };
}
