import { messageOf } from '../../../base/index.ts';
import {
  type BuildEnd,
  DockerfileError,
  dockerNameOf,
  familiarName,
  type LabBuilds,
  type MissingImage,
  parseImageReference,
} from '../../../formats/index.ts';
import { Builder } from '../build/builder.ts';
import { buildAndRecord } from '../build/last-failure.ts';
import { refuse } from '../docker-error.ts';
import type { Routes } from './api-call.ts';
import { contextFolderOf, readBuildRequest } from './build-routes.ts';

/** The builds of *Run in the Lab*. Docker has no such routes. */
export const runBuildRoutes: Routes = {
  'GET /drydock/builds': ({ runBuilds, hub }, call): LabBuilds => ({
    ...runBuilds.list(),
    publicImages: hub.inCatalog(call.texts('image')),
  }),
  async 'GET /drydock/missing-images'({ hub, images }, call): Promise<readonly MissingImage[]> {
    const missing: MissingImage[] = [];
    for (const image of call.texts('image')) {
      const reference = parseImageReference(image);
      const isAtHand = images.find(image) ?? images.findOnNodes(reference.name) ?? (await hub.has(image));
      if (!isAtHand) missing.push({ image, cause: hub.explainMissing(reference) });
    }
    return missing;
  },
  // Takes the parameters of POST /build too.
  async 'POST /drydock/builds'(engine, call) {
    const request = await readBuildRequest(engine, call);
    const wanted = {
      name: familiarName(request.tags[0]?.name ?? refuse(400, 'a build needs a tag')),
      image: dockerNameOf(call.text('image')),
      project: call.text('project'),
      fingerprint: call.text('fingerprint'),
    };
    let builtImage = wanted.name;
    const builder = new Builder(engine, {
      ...request,
      recordRun({ id }, stageIds) {
        const reference = engine.runBuilds.record(wanted, id, stageIds);
        builtImage = familiarName(reference.name);
        return reference;
      },
    });
    const end = await buildAndRecord(engine, builder, contextFolderOf(call)).then(
      (): BuildEnd => ({ builtImage }),
      async (error: unknown): Promise<BuildEnd> => {
        await engine.runBuilds.recordFailure(wanted, builder.stageIds);
        const line = error instanceof DockerfileError ? error.line : undefined;
        return { error: messageOf(error), line: line ?? builder.instruction?.line };
      },
    );
    await call.progress(end);
  },
  'POST /drydock/builds/load': ({ runBuilds }, call) => runBuilds.load(call.texts('name')),
  'DELETE /drydock/builds': ({ runBuilds }, call) => runBuilds.remove(call.texts('name')),
};
