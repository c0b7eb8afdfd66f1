import { lazyLoad } from '../../base/index.ts';
import {
  type AppliedSource,
  appliedSourceOf,
  type ObjectName,
  type ProjectSource,
} from '../../formats/messages/index.ts';
import { type Kubectl, readAppliedSources } from '../kubectl/index.ts';
import type { Rendering } from '../../project/index.ts';
import { mountedSource } from '../shared/index.ts';

/** A source as it is now, which may differ from what was applied. Its paths are those of the tool's files. */
export interface AppliedRendering {
  readonly source: ProjectSource;
  readonly rendering: Rendering;
}

/** Renders the sources of the lab's objects, and traces them, each at most once and only when asked. It downloads nothing. */
export interface AppliedRenderings {
  /** Undefined if the lab knows no source of the object, or if the tool can't reach its files. */
  of(object: ObjectName): Promise<AppliedRendering | undefined>;
  /** All sources that the lab knows, oldest first. */
  sources(): Promise<readonly AppliedSource[]>;
  /** Renders one of them. */
  ofSource(applied: ProjectSource): Promise<AppliedRendering | undefined>;
}

/** Reads nothing yet. */
export function createAppliedRenderings(kubectl: Pick<Kubectl, 'machine' | 'config'>): AppliedRenderings {
  const { files } = kubectl.machine;
  const readSources = lazyLoad(() => readAppliedSources(kubectl));
  const rendered = new Map<string, Promise<AppliedRendering | undefined>>();

  async function render(applied: ProjectSource): Promise<AppliedRendering | undefined> {
    const source = await mountedSource(files, applied);
    if (source === undefined) return undefined;
    const { renderSource } = await import('../../project/index.ts');
    const rendering = await renderSource({ files }, source);
    if ('failure' in rendering) return { source, rendering };
    return { source, rendering: { ...rendering, trace: lazyLoad(rendering.trace) } };
  }

  async function ofSource(applied: ProjectSource): Promise<AppliedRendering | undefined> {
    const key = JSON.stringify(applied);
    if (!rendered.has(key)) rendered.set(key, render(applied));
    return rendered.get(key);
  }

  return {
    async of(object) {
      const applied = appliedSourceOf(await readSources(), object);
      return applied && ofSource(applied);
    },
    ofSource,
    sources: readSources,
  };
}
