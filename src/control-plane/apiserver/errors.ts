import { aggregateText, jsonKind, messageOf } from '../../base/index.ts';
import {
  type FieldError,
  fieldErrorBody,
  newStatusError,
  type StatusCause,
  type StatusDetails,
  StatusError,
} from '../../kubernetes/api/index.ts';

/** The part of a resource that appears in error messages. */
export interface NamedResource {
  readonly group: string;
  readonly resource: string;
}

/** For example: pods, deployments.apps. Kubernetes: schema.GroupResource.String. */
export function qualifiedResource({ group, resource }: NamedResource): string {
  return group === '' ? resource : `${resource}.${group}`;
}

function detailsOf({ group, resource }: NamedResource, name: string | undefined): StatusDetails {
  return { ...(name === undefined ? {} : { name }), ...(group === '' ? {} : { group }), kind: resource };
}

/** The 404 error for a missing object, for example: pods "web" not found. */
export function newNotFound(resource: NamedResource, name: string): StatusError {
  return newStatusError(
    404,
    'NotFound',
    `${qualifiedResource(resource)} "${name}" not found`,
    detailsOf(resource, name),
  );
}

/** The 404 error for a path that is not served. */
export function newUnknownResource(): StatusError {
  return newStatusError(404, 'NotFound', 'the server could not find the requested resource', {});
}

/** The 409 error for a creation, for example: pods "web" already exists. */
export function newAlreadyExists(resource: NamedResource, name: string): StatusError {
  return newStatusError(
    409,
    'AlreadyExists',
    `${qualifiedResource(resource)} "${name}" already exists`,
    detailsOf(resource, name),
  );
}

/** The 409 error for an update. */
export function newConflict(resource: NamedResource, name: string, why: string): StatusError {
  return newStatusError(
    409,
    'Conflict',
    `Operation cannot be fulfilled on ${qualifiedResource(resource)} "${name}": ${why}`,
    detailsOf(resource, name),
  );
}

/** Kubernetes: registry.OptimisticLockErrorMsg. */
export const optimisticLockText =
  'the object has been modified; please apply your changes to the latest version and try again';

/** The 409 error if a precondition does not fit. The text is the store's own error, as upstream. */
export function newPreconditionFailed(resource: NamedResource, name: string, key: string, what: string): StatusError {
  return newConflict(
    resource,
    name,
    `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: ${what}`,
  );
}

/** A 400 error that has only a message. */
export function newBadRequest(message: string): StatusError {
  return newStatusError(400, 'BadRequest', message);
}

/** The 403 error, for example: pods "web" is forbidden: …. The name may be ''. */
export function newForbidden(resource: NamedResource, name: string, why: string, cause?: StatusCause): StatusError {
  const subject = name === '' ? qualifiedResource(resource) : `${qualifiedResource(resource)} "${name}"`;
  const details = { ...detailsOf(resource, name || undefined), ...(cause && { causes: [cause] }) };
  return newStatusError(403, 'Forbidden', `${subject} is forbidden: ${why}`, details);
}

/** The 405 error for a verb that the resource does not have. */
export function newMethodNotAllowed(resource: NamedResource, verb: string): StatusError {
  const message = `${verb} is not supported on resources of kind "${qualifiedResource(resource)}"`;
  return newStatusError(405, 'MethodNotAllowed', message, detailsOf(resource, undefined));
}

/** A 500 error. Kubernetes: apierrors.NewInternalError. */
export function newInternalError(message: string): StatusError {
  return newStatusError(500, 'InternalError', `Internal error occurred: ${message}`, { causes: [{ message }] });
}

/** The error for the client. Any error except a StatusError is a bug in Drydock, and becomes a 500. */
export function asStatusError(error: unknown): StatusError {
  return error instanceof StatusError ? error : newInternalError(messageOf(error));
}

/** Several mistakes as one text. Kubernetes: field.ErrorList.ToAggregate. */
export function fieldErrorsText(errors: readonly FieldError[]): string {
  return aggregateText(errors.map((error) => `${error.field}: ${fieldErrorBody(error)}`));
}

/** Go's message for a document that is not a JSON object. Kubernetes: serializer/json, SimpleMetaFactory. */
export function notAnObjectText(document: unknown): string {
  return `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonKind(document)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;
}

/** Go's message for a document of a kind or version that is not expected. */
export function unknownKindText(apiVersion: unknown, kind: unknown): string {
  return `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/runtime/scheme.go:111"`;
}
