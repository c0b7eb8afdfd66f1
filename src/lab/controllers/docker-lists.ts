import { OnDemandObjects } from './on-demand-objects.ts';
import { ShownObjects } from './shown-objects.ts';

/** An empty list for each resource that shows a part of Docker. */
export const createDockerLists = () => ({
  dockerengines: new ShownObjects(),
  dockercontainers: new ShownObjects(),
  dockerimages: new ShownObjects(),
  dockernetworks: new ShownObjects(),
  dockeroverviews: new OnDemandObjects(),
  dockervolumes: new ShownObjects(),
});
export type DockerLists = ReturnType<typeof createDockerLists>;
