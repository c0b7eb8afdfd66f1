import { invalid, type FieldError } from '../../field-error.ts';

/** Checks that a path on a server begins with a slash. */
export function validateAbsolutePath(target: string, path: string, errors: FieldError[]): void {
  if (!target.startsWith('/')) errors.push(invalid(path, target, 'must be an absolute path'));
}

/** Kubernetes: core validation, validatePathNoBacksteps. */
export function validateNoBacksteps(target: string, path: string, errors: FieldError[]): void {
  if (target.split('/').includes('..')) errors.push(invalid(path, target, "must not contain '..'"));
}

/** Checks that a path is relative and has no '..'. Kubernetes: core validation, validateLocalDescendingPath. */
export function validateDescendingPath(target: string, path: string, errors: FieldError[]): void {
  if (target.startsWith('/')) errors.push(invalid(path, target, 'must be a relative path'));
  validateNoBacksteps(target, path, errors);
}

/** Kubernetes: core validation, ValidateLocalNonReservedPath. */
export function validateLocalPath(target: string, path: string, errors: FieldError[]): void {
  validateDescendingPath(target, path, errors);
  if (target.startsWith('..') && !target.startsWith('../'))
    errors.push(invalid(path, target, "must not start with '..'"));
}
