import { messageOf } from '../../base/index.ts';
import {
  decodeTextFile,
  isKustomizationFile,
  keepDigits,
  locateManifestDocuments,
  type LocatedYaml,
  readManifestDocuments,
  type SourcePlace,
  YamlError,
} from '../../formats/index.ts';
import { isJsonObject } from '../../kubernetes/api/index.ts';
import { buildKustomization, findUnmatchedPatch, traceKustomization } from '../../tools/kubectl/index.ts';
import { type ErrorField, fieldOfError, type Files } from '../../tools/shared/index.ts';
import { placeOfMark, type RenderHost, type RenderResult, startOf } from './rendering.ts';

const errors = { write: async (): Promise<void> => {} };

/** Builds a kustomization as `kubectl kustomize` does. */
export async function renderKustomization(host: RenderHost, folder: string): Promise<RenderResult> {
  let isUnsupported = false;
  const onUnsupported = (): void => {
    isUnsupported = true;
  };
  try {
    const text = await buildKustomization({ ...host, errors, onUnsupported }, folder);
    const objects = Array.from<unknown>(readManifestDocuments(text, { onLargeNumber: keepDigits })).filter(
      isJsonObject,
    );
    return {
      objects,
      text,
      trace: () => traceKustomization({ ...host, errors }, folder),
    };
  } catch (error) {
    const field = fieldOfError(error);
    const unmatchedPatch = isUnsupported ? undefined : await findUnmatchedPatch({ ...host, errors }, folder);
    const place = unmatchedPatch?.place ?? (await placeOfFailure(host, [await realPathOf(host.files, folder)], field));
    const failure = { message: messageOf(error), place, field, isUnsupported };
    return { failure: { ...failure, ...(unmatchedPatch && { unmatchedPatch }) } };
  }
}

/**
 * kustomize names only a field of the outermost kustomization. This follows that field into a file that is no YAML, or
 * into a base that fails by itself. folders: the way so far, which ends with the kustomization that has the field.
 */
async function placeOfFailure(host: RenderHost, folders: readonly string[], field: ErrorField): Promise<SourcePlace> {
  const { files } = host;
  const folder = folders.at(-1) ?? '';
  const names = await files.list(folder).catch((): readonly string[] => []);
  const file = files.join(folder, names.find(isKustomizationFile) ?? 'kustomization.yaml');
  const document = await firstDocumentOf(files, file);
  if (document === undefined || 'file' in document) return document ?? startOf(file);

  const { path, value } = follow(document.value, field);
  const { line, column } = document.fieldAt(path) ?? startOf(file);
  const named = isJsonObject(value) ? value['path'] : value;
  if (typeof named !== 'string' || named.includes('\n')) return { file, line, column };
  const inner = await realPathOf(files, files.resolve(folder, named));
  if ((await files.stat(inner))?.isFolder !== true) {
    const found = /\.(ya?ml|json)$/.test(named) ? await firstDocumentOf(files, inner) : undefined;
    return found !== undefined && 'file' in found ? found : { file, line, column };
  }
  const isBuilt = !folders.includes(inner) && (await files.list(inner)).some(isKustomizationFile);
  const innerField = isBuilt ? await failingField(host, inner) : undefined;
  return innerField === undefined ? { file, line, column } : placeOfFailure(host, [...folders, inner], innerField);
}

const failingField = (host: RenderHost, folder: string): Promise<ErrorField | undefined> =>
  buildKustomization({ ...host, errors }, folder).then(() => undefined, fieldOfError);

const realPathOf = (files: Files, path: string): Promise<string> => files.realPath(path).catch(() => path);

/** Or the place at which the file stops being YAML. Undefined if it is empty or can't be read. */
async function firstDocumentOf(files: Files, file: string): Promise<LocatedYaml | SourcePlace | undefined> {
  try {
    const documents = [...locateManifestDocuments(decodeTextFile(await files.read(file)), { version: 3 })];
    return documents.find(({ value }) => value !== null);
  } catch (error) {
    return error instanceof YamlError ? placeOfMark(file, error.mark) : undefined;
  }
}

/** As much of an error's field as the document has, with an index for each item of a list. */
function follow(root: unknown, field: ErrorField): { readonly path: ErrorField; readonly value: unknown } {
  const path: (string | number)[] = [];
  let value = root;
  for (const step of field) {
    const key = Array.isArray(value) && typeof step === 'string' ? value.indexOf(step) : step;
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) break;
    path.push(key);
    value = Reflect.get(value, key);
  }
  return { path, value };
}
