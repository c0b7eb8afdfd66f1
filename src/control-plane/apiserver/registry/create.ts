import {
  formatTime,
  generateName,
  type KubernetesObject,
  newStatusError,
  type ObjectMeta,
} from '../../../kubernetes/api/index.ts';
import type { Call } from '../call.ts';
import { newAlreadyExists, newForbidden } from '../errors.ts';
import { defaultsStep } from '../tracing/index.ts';
import { admitted } from './admit.ts';
import { checkNamespace, isVersionSet, objectFromBody, withNamespace } from './body.ts';
import type { RegistryDeps } from './deps.ts';
import { isApply, noteCreate } from './field-management.ts';
import { checkSize } from './object-size.ts';
import { write } from './write.ts';

/** At most this many generated names are tried. Kubernetes: rest.maxNameGenerationCreateAttempts. */
const generatedNameAttempts = 8;

/** Creates an object from a request's body. Kubernetes: apiserver/pkg/registry/generic/registry, Store.Create. */
export function createObject(deps: RegistryDeps, call: Call): Promise<KubernetesObject> {
  const body = objectFromBody(call, call.body);
  checkNamespace(call, body);
  return createAdmitted(deps, call, body, body.metadata.name ? 1 : generatedNameAttempts);
}

/** Creates an object for a PUT or an apply that has found none. */
export function createNamed(
  deps: RegistryDeps,
  call: Call,
  body: KubernetesObject,
  name: string,
): Promise<KubernetesObject> {
  checkNamespace(call, body);
  deps.authorizeAs(call, 'create', name);
  return createAdmitted(deps, call, { ...body, metadata: { ...body.metadata, name } }, 1);
}

function createAdmitted(
  deps: RegistryDeps,
  call: Call,
  body: KubernetesObject,
  attempts: number,
): Promise<KubernetesObject> {
  const { strategy } = call.definition;
  const whole = completed(deps, call, body);
  const object = admitted(deps, call, 'CREATE', whole.metadata.name ?? '', whole, undefined);
  if (object instanceof Promise) {
    return object.then((late) => {
      checkNamespace(call, late);
      if (late !== whole) call.note.objectBytes = checkSize(late);
      return writeNew(deps, call, strategy.prepareForCreate(withIdentity(deps, withNamespace(call, late))), attempts);
    });
  }
  return writeNew(deps, call, strategy.prepareForCreate(withIdentity(deps, object)), attempts);
}

/** The body with the defaults and the server's own fields, for admission. */
function completed(deps: RegistryDeps, call: Call, body: KubernetesObject): KubernetesObject {
  if (call.untrusted) call.note.objectBytes = checkSize(body);
  const { endpoint } = call;
  const { strategy, custom } = endpoint.definition;
  if (custom?.terminating === true)
    throw newForbidden(
      endpoint.definition,
      body.metadata.name ?? '',
      'create not allowed while custom resource definition is terminating',
    );
  // Only a create refuses a resourceVersion. An update or apply that creates the object may have one.
  if (call.verb === 'create' && isVersionSet(body.metadata.resourceVersion)) {
    throw newStatusError(500, '', 'resourceVersion should not be set on objects to be created');
  }
  // Fields that admission adds later (a default service account, tolerations) have no manager.
  const given = { ...body, metadata: metadataForCreate(call, body.metadata) };
  const whole = strategy.defaults(given);
  if (call.untrusted) call.note.addAdmission(defaultsStep, given, whole);
  return noteCreate(deps, call, whole);
}

/** Removes the fields that clients can't set. */
function metadataForCreate(call: Call, given: ObjectMeta): ObjectMeta {
  const {
    resourceVersion: _resourceVersion,
    selfLink: _selfLink,
    deletionTimestamp: _deletionTimestamp,
    managedFields,
    deletionGracePeriodSeconds: _deletionGracePeriodSeconds,
    generation: _generation,
    namespace: _namespace,
    uid: _uid,
    creationTimestamp: _creationTimestamp,
    ...kept
  } = given;
  const metadata = kept as { -readonly [Key in keyof ObjectMeta]: ObjectMeta[Key] };
  if (call.definition.namespaced) metadata.namespace = call.namespace;
  if (managedFields !== undefined && isApply(call)) metadata.managedFields = managedFields;
  return metadata;
}

/** Sets the name, uid and creation time, after admission has changed the object. Kubernetes: rest.BeforeCreate. */
function withIdentity(deps: RegistryDeps, object: KubernetesObject): KubernetesObject {
  const isOurs = !Object.isFrozen(object.metadata);
  const metadata = (isOurs ? object.metadata : { ...object.metadata }) as {
    -readonly [Key in keyof ObjectMeta]: ObjectMeta[Key];
  };
  if ((metadata.name ?? '') === '' && metadata.generateName !== undefined && metadata.generateName !== '') {
    metadata.name = generateName(metadata.generateName, deps.random.next);
  }
  metadata.uid = deps.random.uuid();
  metadata.creationTimestamp = formatTime(deps.clock.nowMs());
  return isOurs ? object : { ...object, metadata };
}

/** If a generated name is taken, generates another one. Refuses any other name that is taken. */
function writeNew(deps: RegistryDeps, call: Call, object: KubernetesObject, attempts: number) {
  const { definition } = call;
  return write(deps, call, {
    object,
    existing: undefined,
    old: undefined,
    validate: (hooked) => definition.strategy.validateCreate(hooked),
    admissionDone: false,
    onConflict(): Promise<KubernetesObject> {
      const { metadata } = object;
      if (attempts <= 1) throw newAlreadyExists(definition, metadata.name);
      const name = generateName(metadata.generateName ?? '', deps.random.next);
      return writeNew(deps, call, { ...object, metadata: { ...metadata, name } }, attempts - 1);
    },
  });
}
