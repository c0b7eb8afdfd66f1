import {
  apiVersionOf,
  hasReason,
  type JSONSchemaProps,
  type KubernetesObject,
} from '../../../../kubernetes/api/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { FieldPath } from '../../../../why/index.ts';
import { findDefinitions, type ServedResource } from '../connection/discovery.ts';
import type { ClusterSession } from '../connection/session.ts';
import { keepBuiltImages } from '../../../../project/apply/send/index.ts';
import { annotatedManifestOf, hasUnappliedChanges, withLiveValues } from './unapplied-changes.ts';

/** A manifest and its object. */
export interface Compared {
  readonly session: ClusterSession;
  readonly resource: ServedResource;
  /** As the watch has it. */
  readonly object: KubernetesObject;
  /** The manifest's YAML document. */
  readonly text: string;
  /** Fields of the manifest whose values mean nothing, because each rendering has other ones. */
  readonly chanceFields?: readonly FieldPath[] | undefined;
  /** Gives undefined for broken YAML. */
  readBody(): Promise<unknown>;
}

/** The pause after an object was read, because its status may change many times a second. */
const readPauseMs = 1000;

/** Follows whether one manifest has changes that are not applied. It only reads, and an edit causes no new request. */
export class ChangeCheck {
  /** The latest result. It stays until the next one is there. */
  hasChanges = false;
  private readonly clock: Pick<Clock, 'sleep'>;
  private readonly onChange: () => void;
  private latest: Compared | undefined;
  private isRunning = false;
  private pause: Promise<unknown> | undefined;
  private read: { readonly watched: KubernetesObject; readonly whole: Promise<KubernetesObject> } | undefined;

  constructor(clock: Pick<Clock, 'sleep'>, onChange: () => void) {
    this.clock = clock;
    this.onChange = onChange;
  }

  /** Compares again if the text or the object is new. One comparison runs at a time. Never rejects. */
  async update(compared: Compared): Promise<void> {
    if (compared.object === this.latest?.object && compared.text === this.latest.text) return;
    this.latest = compared;
    if (this.isRunning) return;
    this.isRunning = true;
    for (let done: Compared | undefined; done !== this.latest;) {
      done = this.latest;
      // The user may not be allowed to get the object. Then the line shows only its state.
      const hasChanges = await this.compare(done).catch((error: unknown) => {
        if (!hasReason(error, 'Forbidden')) this.read = undefined;
        return false;
      });
      if (hasChanges === this.hasChanges) continue;
      this.hasChanges = hasChanges;
      this.onChange();
    }
    this.isRunning = false;
  }

  private async compare(compared: Compared): Promise<boolean> {
    const { session, resource, object } = compared;
    // Opening a file must not fetch the values of a real cluster's Secret.
    if (session.other !== undefined && resource.group === '' && resource.kind === 'Secret') return false;
    if (this.read?.watched !== object) this.read = { watched: object, whole: this.readWhole(compared) };
    const [body, live] = await Promise.all([compared.readBody(), this.read.whole]);
    const manifest = withLiveValues(body, live, compared.chanceFields ?? []);
    return hasUnappliedChanges(keepBuiltImages(manifest, live), live, customDefaultsOf(session, resource));
  }

  /** Watches leave out managedFields, and on a real cluster also kubectl's annotation. */
  private async readWhole({ session, resource, object }: Compared): Promise<KubernetesObject> {
    if (object.apiVersion === apiVersionOf(resource) && annotatedManifestOf(object) !== undefined) return object;
    await this.pause;
    this.pause = this.clock.sleep(readPauseMs);
    const { name, namespace } = object.metadata;
    return (await session.transport.request({
      verb: 'get',
      group: resource.group,
      version: resource.version,
      resource: resource.resource,
      name,
      ...(namespace === undefined ? {} : { namespace }),
      // Without this mark, a lesson would take it for a request of the learner.
      query: session.other === undefined ? { dryRun: 'All' } : {},
    })) as KubernetesObject;
  }
}

function customDefaultsOf(session: ClusterSession, served: ServedResource): JSONSchemaProps | undefined {
  const definitions = served.group.includes('.') ? findDefinitions(session.discovery) : undefined;
  if (definitions === undefined) return undefined;
  const definition = session.objects.informer(definitions).lister.get(undefined, `${served.resource}.${served.group}`);
  const version = definition?.spec.versions.find(({ name }) => name === served.version);
  return version?.schema?.openAPIV3Schema;
}
