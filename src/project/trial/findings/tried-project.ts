import { lazyLoad } from '../../../base/index.ts';
import type { Trace, TracedObject } from '../../../formats/index.ts';
import { isSameObject, type ObjectName, type ProjectSource } from '../../../formats/messages/index.ts';
import { withDownloads } from '../../../tools/kubectl/index.ts';
import type { Machine } from '../../../tools/shared/index.ts';
import { indexOfLive } from '../../origins/live-origin.ts';
import { renderSource } from '../../sources/render-source.ts';
import type { RenderHost } from '../../sources/rendering.ts';
import type { WrittenObject } from '../written-objects.ts';

/** The objects that a trial runs, and their sources. Each source is traced at most once, and only when asked. */
export class TriedProject {
  readonly machine: Machine;
  readonly renderHost: RenderHost;
  readonly objects: readonly WrittenObject[];
  private readonly traces = new Map<ProjectSource, Promise<Trace | undefined>>();

  constructor(machine: Machine, objects: readonly WrittenObject[]) {
    const { openRemote } = withDownloads(machine);
    this.machine = machine;
    this.renderHost = { files: machine.files, ...(openRemote && { openRemote: lazyLoad(openRemote) }) };
    this.objects = objects;
  }

  find(name: ObjectName): WrittenObject | undefined {
    return this.objects.find(({ ref }) => isSameObject(ref, name));
  }

  /** Undefined if the object is not the project's, or if its source no longer renders it. */
  async trace(
    name: ObjectName,
  ): Promise<{ readonly written: WrittenObject; readonly traced: TracedObject } | undefined> {
    const written = this.find(name);
    if (written === undefined) return undefined;
    const { source } = written;
    const tracing =
      this.traces.get(source) ??
      renderSource(this.renderHost, source).then((rendering) =>
        'failure' in rendering ? undefined : rendering.trace(),
      );
    this.traces.set(source, tracing);
    const { objects = [] } = (await tracing) ?? {};
    const rendered = objects.map(({ object }) => object);
    const traced = objects[indexOfLive(rendered, written.object)];
    return traced && { written, traced };
  }
}
