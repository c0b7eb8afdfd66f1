import { parseBool } from '../../../base/index.ts';
import { fail } from '../errors.ts';
import { boolean, type FlagValues, list, readBy, text } from '../../shared/index.ts';
import { selectByFlags } from '../resources/select.ts';
import type { FieldValidation } from '../server/write-objects.ts';

/** Which files a command reads. Kubernetes: resource.FilenameOptions. */
export const fileFlags = {
  filename: list('Files, folders or URLs with the objects; - is stdin', { short: 'f', completes: 'file' }),
  kustomize: text('The folder of a kustomization', { short: 'k', completes: 'file' }),
  recursive: boolean('Also read the folders inside of folders', { short: 'R' }),
  ...readBy({ selectByFlags }),
};

export const selectorFlag = {
  selector: text('Only objects with these labels, e.g. app=web,tier!=db', { short: 'l' }),
};

/** name: the default field manager, which the server records as the owner of the fields. */
export const fieldManagerFlag = (name: string) => ({
  'field-manager': text('The name under which the server records the fields that this command sets', { default: name }),
});

/** What happens with fields that the server does not know. */
export const validateFlag = {
  validate: text('Unknown fields: strict refuses them, warn prints a warning, ignore removes them silently', {
    default: 'strict',
    bare: 'strict',
  }),
};

export const saveConfigFlag = {
  'save-config': boolean('Keep the object in its own annotation, for a later `kubectl apply`'),
};

/** Reads --validate. Throws with upstream's text. Kubernetes: cmdutil.GetValidationDirective. */
export function readValidation(value: string): FieldValidation {
  if (value === 'strict' || parseBool(value) === true) return 'Strict';
  if (value === 'ignore' || parseBool(value) === false) return 'Ignore';
  if (value === 'warn') return 'Warn';
  fail(`invalid - validate option ${JSON.stringify(value)}; must be one of: strict (or true), warn, ignore (or false)`);
}

type FileValues = FlagValues<typeof fileFlags>;

/** True if -f or -k is given. */
export const hasFiles = ({ filename, kustomize }: FileValues): boolean => filename.length > 0 || kustomize !== '';

/** Throws if neither -f nor -k is given. Kubernetes: FilenameOptions.RequireFilenameOrKustomize. */
export function requireFiles(flags: FileValues): void {
  if (!hasFiles(flags)) fail('must specify one of -f and -k');
}

/** Throws unless --raw gets at most one file of this computer, or stdin. */
export function checkRawFile({ filename, recursive }: FileValues, isNeeded: boolean): void {
  const [file = '', ...more] = filename;
  if (more.length > 0 || (isNeeded && file === '')) fail('--raw can only use a single local file or stdin');
  if (/^https?:\/\//.test(file)) fail('--raw cannot read from a url');
  if (recursive) fail('--raw and --recursive are mutually exclusive');
}

/** Throws if --local comes with the names of objects, which only a server has. */
export function refuseLocalNames(local: boolean, names: readonly string[]): void {
  if (local && names.length > 0)
    fail(
      "you must specify resources by --filename when --local is set.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'",
    );
}

// Errors that several commands share.
export const localAndServer = 'cannot specify --local and --dry-run=server - did you mean --dry-run=client?';
export const allAndSelector = 'cannot set --all and --selector at the same time';
export const noResources = 'one or more resources must be specified as <resource> <name> or <resource>/<name>';
