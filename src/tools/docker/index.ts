// The runner of workflows is a client of the engine too, and gives this docker to its steps.
// Differences from the original, beyond those in the manual:
// - A service that several included Compose files define is merged. Older versions of Compose report a conflict.
// - Only local files can be included or extended, not Git or OCI addresses. A project may read 1,000 Compose files and
//   16 MiB.
// - A service with `provider`, or with a mount of type `image` or `npipe`, is refused.
export {
  type DockerMachine,
  EngineClient,
  ifFound,
  loadIntoNodesVariable,
  readAnswer,
  readJsonAnswer,
  streamLines,
} from './engine-client.ts';
export { type ListedContext, listContext } from './input/pack-context.ts';
export { type ListedEntry, packEntries, readEntries } from './input/pack-files.ts';
export { findEngine, findLabAccess, type LabAccess } from './lab-engine.ts';
export { createDockerMachine } from './node/docker-machine.ts';
export { outputFrames } from './output/container-streams.ts';
export { runPodman } from './podman/run-podman.ts';
export { runDocker } from './run-docker.ts';

// The editor checks Compose files.
export { checkComposeFile } from './compose/check-file.ts';
export type { Form } from './compose/check-form.ts';
export { writtenFileForm } from './compose/compose-schema.ts';

// A project's images are built as its Compose file says.
export { type ComposeBuild, readComposeBuilds } from './compose/compose-builds.ts';

// Helm uses the lab's registry, and its logins.
export { dockerVariables } from './installed-docker.ts';
export { changeClientSettings, loginKey } from './saved-logins.ts';
