import {
  foldersOf,
  formatTime,
  generateName,
  type KubernetesObject,
  newInvalidError,
  newStatusError,
  type ObjectMeta,
  withFolders,
} from '../../api/index.ts';
import { newAlreadyExists, newForbidden } from '../errors.ts';
import { checkNamespace, objectFromBody, withNamespace } from './body.ts';
import { type Call, type RegistryDeps, warn } from './call.ts';
import { admitted, validated } from './admit.ts';
import { defaultsStep } from '../tracing/index.ts';
import { commit, noteStored } from './commit.ts';
import { present } from './endpoint.ts';
import { isApply, noteCreate } from './field-management.ts';
import { deepFreeze } from '../../base/index.ts';
import { checkSize } from './size.ts';

/** At most this many generated names are tried. Kubernetes: rest.maxNameGenerationCreateAttempts. */
const generatedNameAttempts = 8;

/** Creates an object from a request's body. Kubernetes: apiserver/pkg/registry/generic/registry, Store.Create. */
export function createObject(deps: RegistryDeps, call: Call): Promise<KubernetesObject> {
  const body = objectFromBody(call, call.request.body);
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
  deps.authorizeCreate(call, name);
  return createAdmitted(deps, call, { ...body, metadata: { ...body.metadata, name } }, 1);
}

function createAdmitted(
  deps: RegistryDeps,
  call: Call,
  body: KubernetesObject,
  attempts: number,
): Promise<KubernetesObject> {
  const { strategy } = call.endpoint.definition;
  const whole = completed(deps, call, body);
  const object = admitted(deps, call, 'CREATE', whole.metadata.name ?? '', whole, undefined);
  if (object instanceof Promise) {
    return object.then((late) => {
      checkNamespace(call, late);
      if (late !== whole) call.note.objectBytes = checkSize(late);
      return createPrepared(
        deps,
        call,
        strategy.prepareForCreate(withIdentity(deps, withNamespace(call, late))),
        attempts,
      );
    });
  }
  return createPrepared(deps, call, strategy.prepareForCreate(withIdentity(deps, object)), attempts);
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
  if (
    call.request.verb === 'create' &&
    body.metadata.resourceVersion !== undefined &&
    body.metadata.resourceVersion !== ''
  ) {
    throw newStatusError(500, '', 'resourceVersion should not be set on objects to be created');
  }
  // Fields that admission adds later (a default service account, tolerations) have no manager.
  const given = { ...body, metadata: metadataForCreate(call, body.metadata) };
  const whole = strategy.defaults(given);
  if (call.untrusted && whole !== given) call.note.admissions = [{ plugin: defaultsStep, before: given, after: whole }];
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
  if (call.endpoint.definition.namespaced) metadata.namespace = call.namespace;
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

function createPrepared(
  deps: RegistryDeps,
  call: Call,
  prepared: KubernetesObject,
  attempts: number,
): Promise<KubernetesObject> {
  call.note.mutatedMs = deps.clock.elapsedMs();
  const { definition, cache } = call.endpoint;
  const hooked = deps.hooks.get(cache.prefix)?.create(prepared, call);
  const object = hooked === undefined ? prepared : hooked.object;
  const settled = hooked?.settled;
  const store = () => {
    try {
      return storeCreated(deps, call, prepared, object, attempts, settled);
    } catch (error) {
      settled?.();
      throw error;
    }
  };
  let waiting: Promise<void> | undefined;
  try {
    const errors = definition.strategy.validateCreate(object);
    if (errors.length > 0) throw newInvalidError(definition.group, definition.kind, object.metadata.name ?? '', errors);
    for (const text of call.untrusted ? (definition.strategy.warnings?.(object) ?? []) : []) warn(call, text);
    waiting = validated(deps, call, 'CREATE', object.metadata.name, object, undefined);
  } catch (error) {
    settled?.();
    throw error;
  }
  if (waiting === undefined) return store();
  return waiting.then(store, (error: unknown) => {
    settled?.();
    throw error;
  });
}

function storeCreated(
  deps: RegistryDeps,
  call: Call,
  prepared: KubernetesObject,
  wanted: KubernetesObject,
  attempts: number,
  settled: (() => void) | undefined,
): Promise<KubernetesObject> {
  const { conversion } = call.endpoint;
  call.note.validatedMs = deps.clock.elapsedMs();
  const valid = deps.folderNotes.created(call, wanted);
  if (conversion?.remote === undefined)
    return commitCreated(
      deps,
      call,
      prepared,
      conversion === undefined ? valid : conversion.toStored(valid),
      attempts,
      settled,
    );
  if (call.dryRun) {
    settled?.();
    return Promise.resolve(deepFreeze(valid));
  }
  return conversion.remote.toStored(valid).then(
    (object) => commitCreated(deps, call, prepared, withFolders(object, foldersOf(valid)), attempts, settled),
    (error: unknown) => {
      settled?.();
      throw error;
    },
  );
}

function commitCreated(
  deps: RegistryDeps,
  call: Call,
  prepared: KubernetesObject,
  object: KubernetesObject,
  attempts: number,
  settled: (() => void) | undefined,
): Promise<KubernetesObject> {
  const { cache } = call.endpoint;
  const { name } = object.metadata;
  if (cache.objects.get(call.namespace, name) !== undefined && deps.watchCache.isFresh())
    return retryOrRefuse(deps, call, prepared, attempts, settled);
  call.code = 201;
  if (call.dryRun) {
    settled?.();
    return Promise.resolve(present(call.endpoint, deepFreeze(object)));
  }
  const key = cache.keyOf(call.namespace, name);
  return commit(deps, call, { type: 'put', key, modRevision: 0, object }).then(
    (result) => {
      if (!result.done) return retryOrRefuse(deps, call, prepared, attempts, settled);
      noteStored(deps, call, name, result.revision);
      settled?.();
      return present(call.endpoint, result.object as KubernetesObject);
    },
    (error: unknown) => {
      settled?.();
      throw error;
    },
  );
}

/** If a generated name is taken, generates another one. Refuses any other name that is taken. */
function retryOrRefuse(
  deps: RegistryDeps,
  call: Call,
  prepared: KubernetesObject,
  attempts: number,
  settled: (() => void) | undefined,
): Promise<KubernetesObject> {
  settled?.();
  const { metadata } = prepared;
  if (attempts <= 1) return Promise.reject(newAlreadyExists(call.endpoint.definition, metadata.name));
  const name = generateName(metadata.generateName ?? '', deps.random.next);
  return createPrepared(deps, call, { ...prepared, metadata: { ...metadata, name } }, attempts - 1);
}
