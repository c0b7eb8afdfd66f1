import { familiarName, type ImageReference, parseImageReference } from '../../../formats/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import type { ApiCall, Routes } from './api-call.ts';

/** The images that are loaded into the nodes. Docker has no such routes: the terminal's minikube and kind use them. */
export const nodeImageRoutes: Routes = {
  'GET /drydock/node-images': ({ images }) =>
    [...images.byId.values()].flatMap(({ namesOnNodes = [] }) => namesOnNodes),
  async 'POST /drydock/node-images/*'(engine, _call, name) {
    await loadIntoNodes(engine, parseImageReference(name));
    await engine.collectGarbage();
  },
  async 'DELETE /drydock/node-images/*'({ images, collectGarbage }, _call, text) {
    const { name } = parseImageReference(text);
    if (images.findOnNodes(name) === undefined) refuse(404, `${familiarName(name)} was not loaded into the nodes`);
    await images.setOnNodes(name, undefined);
    await collectGarbage();
  },
};

/** Call it with the names that a request has given to images. After `minikube docker-env`, the nodes get them too. */
export async function loadIfRequested(
  engine: Engine,
  call: ApiCall,
  references: readonly ImageReference[],
): Promise<void> {
  if (call.request.headers['x-drydock-load-into-nodes'] === undefined) return;
  for (const reference of references) await loadIntoNodes(engine, reference);
}

async function loadIntoNodes({ images, around }: Engine, { name }: ImageReference): Promise<void> {
  const { id } = images.get(name);
  await images.setOnNodes(name, id);
  around.onImageLoaded?.();
}
