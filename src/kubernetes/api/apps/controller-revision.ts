import { splitApiVersion } from '../api-version.ts';
import { defineResource } from '../define-resource.ts';
import { validateImmutable, validateNonNegative } from '../field-checks.ts';
import { type FieldError, required } from '../field-error.ts';
import {
  controllerOf,
  nameIsDnsSubdomain,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import type { ControllerRevision } from '../types.ts';

/** Kubernetes: pkg/registry/apps/controllerrevision. */
export const controllerRevisions = defineResource<ControllerRevision>({
  group: 'apps',
  resource: 'controllerrevisions',
  kind: 'ControllerRevision',
  namespaced: true,
  columns: [
    nameColumn,
    column('Controller', 'string', 'Owner of the revision.', controllerText),
    column('Revision', 'string', 'Number of the revision.', (revision) => revision.revision),
    ageColumn,
  ],
  strategy: {
    validateCreate(revision) {
      const errors = validateRevision(revision);
      if (revision.data === undefined || revision.data === null) errors.push(required('data', 'data is mandatory'));
      else if (typeof revision.data !== 'object' || Array.isArray(revision.data))
        errors.push(required('data', 'data must be a valid JSON object'));
      return errors;
    },
    validateUpdate(next, old) {
      const errors = [...validateObjectMetaUpdate(next.metadata, old.metadata), ...validateRevision(next)];
      validateImmutable(next.data, old.data, 'data', errors);
      return errors;
    },
  },
});

/** The CONTROLLER column: deployment.apps/web, or <none>. */
function controllerText(revision: ControllerRevision): string {
  const owner = controllerOf(revision);
  if (owner === undefined) return '<none>';
  const { group } = splitApiVersion(owner.apiVersion);
  return `${`${owner.kind}${group === '' ? '' : `.${group}`}`.toLowerCase()}/${owner.name}`;
}

function validateRevision(revision: ControllerRevision): FieldError[] {
  const errors = validateObjectMeta(revision.metadata, true, nameIsDnsSubdomain);
  validateNonNegative(revision.revision, 'revision', errors);
  return errors;
}
