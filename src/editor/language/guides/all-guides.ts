import type { Guide, GuideTopic } from './guide.ts';
import { accessGuides } from './topics/access.ts';
import { argoCdGuides } from './topics/argo-cd.ts';
import { configurationGuides } from './topics/configuration.ts';
import { customResourcesGuides } from './topics/custom-resources.ts';
import { jobsGuides } from './topics/jobs.ts';
import { metadataGuides } from './topics/metadata.ts';
import { networkPoliciesGuides } from './topics/network-policies.ts';
import { podsGuides } from './topics/pods.ts';
import { probesGuides } from './topics/probes.ts';
import { resourcesGuides } from './topics/resources.ts';
import { schedulingGuides } from './topics/scheduling.ts';
import { securityGuides } from './topics/security.ts';
import { servicesGuides } from './topics/services.ts';
import { storageGuides } from './topics/storage.ts';
import { volumesGuides } from './topics/volumes.ts';
import { workloadsGuides } from './topics/workloads.ts';

const topics: readonly GuideTopic[] = [
  accessGuides,
  argoCdGuides,
  configurationGuides,
  customResourcesGuides,
  jobsGuides,
  metadataGuides,
  networkPoliciesGuides,
  podsGuides,
  probesGuides,
  resourcesGuides,
  schedulingGuides,
  securityGuides,
  servicesGuides,
  storageGuides,
  volumesGuides,
  workloadsGuides,
];

/** Each guide with its key, such as `core.ServicePort.targetPort`. */
export const allGuides: readonly (readonly [string, Guide])[] = topics
  .flatMap((topic) => Object.entries(topic))
  .flatMap(([types, fields]) =>
    types
      .split(' ')
      .flatMap((type) => Object.entries(fields).map(([field, guide]) => [`${type}.${field}`, guide] as const)),
  );
