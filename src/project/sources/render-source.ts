import type { ProjectSource } from '../../formats/messages/index.ts';
import type { Rendering, RenderHost, RenderResult } from './rendering.ts';

/** Renders a source with the built-in kustomize or Helm. It changes nothing, and a mistake is a result. */
export async function renderSource(host: RenderHost, source: ProjectSource): Promise<Rendering> {
  // Each file is read once, so that a later trace sees the same texts.
  const contents = new Map<string, Uint8Array>();
  const read = async (file: string): Promise<Uint8Array> => {
    const path = host.files.resolve(file);
    const bytes = contents.get(path) ?? (await host.files.read(file));
    contents.set(path, bytes);
    return bytes;
  };
  const result = await renderByType({ ...host, files: { ...host.files, read } }, source);
  return { ...result, inputs: [...contents.keys()] };
}

async function renderByType(host: RenderHost, source: ProjectSource): Promise<RenderResult> {
  if (source.type === 'chart') return (await import('./render-chart.ts')).renderChartSource(host, source);
  if (source.type === 'manifests') return (await import('./render-manifests.ts')).renderManifests(host, source);
  return (await import('./render-kustomization.ts')).renderKustomization(host, source.folder);
}
