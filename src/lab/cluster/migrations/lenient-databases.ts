import { lenientAnnotation } from '../../../base/index.ts';
import { isValidImageName, parseImageReference } from '../../../formats/index.ts';
import { catalog, createRegistry } from '../../../images/index.ts';
import { type Container, pods } from '../../../kubernetes/api/index.ts';
import { ranBefore } from './node-runtimes.ts';
import { type PodTemplate, updatePodTemplates } from './pod-templates.ts';
import type { StoredObjects } from './stored-objects.ts';

const databaseName = /postgres|redis|mysql|mariadb|mongo/;
const dataFolder = /^\/(?:data|bitnami|var\/lib\/(?:postgresql|mysql))(?:\/|$)/;

/**
 * Releases before 0.10 ran probes, commands and settings that fail in the original images. A database that relies on one
 * would now crash, and its user could not reach the data. So each gets the annotation that keeps it running.
 */
export function keepDatabasesRunning(objects: StoredObjects): void {
  if (!ranBefore(objects, 10)) return;
  updatePodTemplates(objects, annotated);
  objects.update(pods, annotated);
}

function annotated<T extends PodTemplate>(pod: T): T | undefined {
  const { metadata, spec } = pod;
  if (metadata?.annotations?.[lenientAnnotation] !== undefined || !spec?.containers.some(isDatabase)) return undefined;
  return { ...pod, metadata: { ...metadata, annotations: { ...metadata?.annotations, [lenientAnnotation]: 'true' } } };
}

/** The user's own image may have any name, but it keeps its data where its base does. */
function isDatabase({ image = '', volumeMounts = [] }: Container): boolean {
  if (databaseName.test(image)) return true;
  if (!volumeMounts.some(({ mountPath }) => dataFolder.test(mountPath)) || !isValidImageName(image)) return false;
  return !createRegistry(catalog).repositories().has(parseImageReference(image).repository);
}
