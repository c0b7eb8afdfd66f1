import type { ObjectMeta, Status, StatusCause, StatusDetails, TypeMeta } from './types.ts';

/** Any Kubernetes object from the API server. It is frozen and shared. To change it, create a new one. */
export interface KubernetesObject extends TypeMeta {
  readonly metadata: ObjectMeta;
}

/** A new object for the API server. The server fills in the missing fields (uid, resourceVersion, defaults). */
export type NewObject<T extends KubernetesObject = KubernetesObject> = Omit<T, 'metadata' | 'status'> & {
  readonly metadata: Partial<ObjectMeta>;
  readonly status?: unknown;
};

export interface KubernetesList<T extends KubernetesObject = KubernetesObject> extends TypeMeta {
  readonly metadata: {
    readonly resourceVersion: string;
    readonly continue?: string;
    readonly remainingItemCount?: number;
  };
  readonly items: readonly T[];
}

/** The name of an API resource, e.g. {group: 'apps', version: 'v1', resource: 'deployments'}. The core group is ''. */
export interface ResourceName {
  readonly group: string;
  readonly version: string;
  /** Lower-case plural. */
  readonly resource: string;
}

/** A resource together with the type of its objects, so that clients need no casts. */
export interface ResourceRef<T extends KubernetesObject> extends ResourceName {
  readonly kind: string;
  readonly namespaced: boolean;
  /** Never set at run time. It only holds the type T. */
  readonly objectType?: T;
}

/** The machine-readable reasons of a failure. Kubernetes: apimachinery/pkg/apis/meta/v1, StatusReason. */
export type StatusReason =
  | 'Unauthorized'
  | 'Forbidden'
  | 'NotFound'
  | 'AlreadyExists'
  | 'Conflict'
  | 'Gone'
  | 'Invalid'
  | 'ServerTimeout'
  | 'Timeout'
  | 'TooManyRequests'
  | 'BadRequest'
  | 'MethodNotAllowed'
  | 'NotAcceptable'
  | 'RequestEntityTooLarge'
  | 'UnsupportedMediaType'
  | 'InternalError'
  | 'Expired'
  | 'StorageReadError'
  | 'ServiceUnavailable'
  | '';

/** The error of a failed API request, with Kubernetes' own Status. The API reports no other errors. */
export class StatusError extends Error {
  readonly status: Status;
  constructor(status: Omit<Status, 'metadata'>) {
    super(status.message ?? status.reason ?? 'unknown');
    this.name = 'StatusError';
    this.status = { kind: 'Status', apiVersion: 'v1', metadata: {}, ...status } as unknown as Status;
  }
  get code(): number {
    return this.status.code ?? 500;
  }
  get reason(): StatusReason {
    return (this.status.reason ?? '') as StatusReason;
  }
}

/** Creates a StatusError. */
export function newStatusError(
  code: number,
  reason: StatusReason,
  message: string,
  details?: StatusDetails,
): StatusError {
  return new StatusError({
    status: 'Failure',
    message,
    ...(reason === '' ? {} : { reason }),
    ...(details === undefined ? {} : { details }),
    code,
  });
}

/** True if the error is a StatusError with one of these reasons. */
export function hasReason(error: unknown, ...reasons: StatusReason[]): error is StatusError {
  return error instanceof StatusError && reasons.includes(error.reason);
}

export type { StatusCause, StatusDetails };
