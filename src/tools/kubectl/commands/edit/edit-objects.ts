import { hasReason, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { jsonEqual, messageOf } from '../../../../base/index.ts';
import type { Call } from '../../command-line/command.ts';
import { CommandError, fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { readObjects } from '../../manifests/read-manifests.ts';
import { objectPrinter } from '../../printers/output-formats.ts';
import { type LoadedTarget, requireNamespace } from '../../resources/select.ts';
import { groupResource } from '../../server/mapping.ts';
import { editFile } from './editor.ts';

/** Options for editing objects in the user's editor. */
export interface EditOptions {
  /** The comment above the objects in the file. Errors are added below it. */
  readonly header: string;
  /** True: an invalid or empty text is a validation error. False: a syntax error; an empty text ends the session. */
  readonly isValidated: boolean;
  /** Sends one object to the server. If the server finds it invalid, the editor opens again and shows the error. */
  save(edited: KubernetesObject, original: LoadedTarget): Promise<void>;
}

/** The comment above the objects that the user edits. */
export const objectHeader = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

/**
 * Lets the user edit objects in one file until the server takes them. Resolves with the exit code. Kubernetes:
 * kubectl/pkg/cmd/util/editor, EditOptions.Run.
 */
export async function editObjects(
  { 'windows-line-endings': wantsCrLf, output }: { readonly output: string; readonly 'windows-line-endings': boolean },
  { kubectl, given }: Call,
  targets: readonly LoadedTarget[],
  options: EditOptions,
): Promise<number> {
  const { files, platform } = kubectl.machine;
  const windowsLineEndings = given('windows-line-endings') ? wantsCrLf : platform === 'win32';
  const isJson = output === 'json';
  const print = await objectPrinter({
    output: output || 'yaml',
    formats: ['json', 'yaml'],
    readFile: async () => '',
  });
  const objects = targets.map(({ object }) => withoutManagedFields(object));
  const shown = objects.length === 1 ? objects[0] : { apiVersion: 'v1', kind: 'List', metadata: {}, items: objects };
  const original = print?.(shown) ?? '';
  const folder = await files.makeTemporaryFolder('kubectl-edit-');
  const path = files.join(folder, `${fileName(targets)}.${isJson ? 'json' : 'yaml'}`);
  const preserved = async () => kubectl.tell(`A copy of your changes has been stored to ${JSON.stringify(path)}`);
  const end = async (message: string) => {
    await files.remove(folder);
    if (message !== '') await kubectl.tell(message);
    return 0;
  };

  let body = original;
  let problems: readonly string[] = [];
  for (;;) {
    const text = (isJson ? '' : options.header + problems.join('')) + body;
    await files.write(path, windowsLineEndings ? text.replace(/\r?\n/g, '\r\n') : text, 0o600);
    const edited = withoutComments(await editFile(kubectl.machine, path));
    if (problems.length > 0 && edited === body) {
      await preserved();
      fail('Edit cancelled, no valid changes were saved.');
    }
    if (edited === original) return end('Edit cancelled, no changes made.');
    if (edited.trim() === '' && !options.isValidated) return end('Edit cancelled, saved file was empty.');
    body = edited;
    const changed = await read(kubectl, edited, options.isValidated).catch((error: unknown) => messageOf(error));
    if (typeof changed === 'string') {
      const [first] = targets as [LoadedTarget];
      if (options.isValidated) {
        problems = [invalid(first, [`<nil>: Invalid value: "The edited file failed validation": ${changed}`])];
        await kubectl.tell(`error: ${titleOf(first)} is invalid`);
      } else problems = [syntaxError(changed)];
      continue;
    }
    if (jsonEqual(changed, objects)) return end('Edit cancelled, no changes made.');
    const unknownKind = await findUnknownKind(kubectl, changed, objects);
    if (unknownKind !== undefined) {
      problems = [syntaxError(unknownKind)];
      continue;
    }
    try {
      for (const { metadata } of changed) if (metadata.namespace) requireNamespace(kubectl, metadata.namespace);
    } catch (error) {
      await preserved();
      throw error;
    }
    problems = [];
    let isLost = false;
    for (const object of changed) {
      const target = originalOf(object, targets);
      try {
        if (target === undefined) fail(`no original object found for ${object.metadata.name}`);
        await options.save(object, target);
      } catch (error) {
        if (target === undefined || error instanceof CommandError) {
          await preserved();
          throw error;
        }
        if (hasReason(error, 'Invalid')) {
          const causes = (error.status.details?.causes ?? []).map(({ field, message }) => `${field}: ${message}`);
          problems = [...problems, invalid(target, causes)];
          await kubectl.tell(`error: ${titleOf(target)} is invalid`);
          continue;
        }
        isLost = true;
        await kubectl.tell(
          hasReason(error, 'NotFound')
            ? `error: ${titleOf(target)} could not be found on the server\nThe edits you made on deleted resources have been saved to ${JSON.stringify(path)}`
            : `error: ${titleOf(target)} could not be patched: ${messageOf(error)}\nYou can run \`kubectl replace -f ${path}\` to try this update again.`,
        );
      }
    }
    if (isLost) return 1;
    if (problems.length === 0) return end('');
  }
}

/** Finds the object that an edited one was. Configurations that were last applied have no uid. */
function originalOf({ kind, metadata }: KubernetesObject, targets: readonly LoadedTarget[]): LoadedTarget | undefined {
  const sameUid = targets.filter(({ object }) => object.metadata.uid === metadata.uid);
  if (metadata.uid !== undefined || targets.length === 1) return sameUid[0];
  return sameUid.find(({ object, name }) => object.kind === kind && name === metadata.name);
}

/** The object without managedFields, which nobody edits. */
export function withoutManagedFields(object: KubernetesObject): KubernetesObject {
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

async function read(kubectl: Kubectl, text: string, isValidated: boolean): Promise<readonly KubernetesObject[]> {
  const objects: KubernetesObject[] = [];
  if (text.trim() === '') fail('invalid object to validate');
  try {
    for await (const { object } of readObjects(kubectl, { name: 'edited-file', read: async () => text }, isValidated))
      objects.push(object);
  } catch (error) {
    const message = messageOf(error);
    throw new Error(
      /error validating data: (.*); if you/.exec(message)?.[1] ?? message.replace(/^.*(?=yaml: |json: )/s, ''),
    );
  }
  return objects;
}

/** Checks the kinds that the user has changed. Returns the error for the first one that the server does not know. */
async function findUnknownKind(
  { mapper }: Kubectl,
  changed: readonly KubernetesObject[],
  before: readonly KubernetesObject[],
): Promise<string | undefined> {
  for (const { apiVersion = '', kind = '' } of changed) {
    if (before.some((object) => object.apiVersion === apiVersion && object.kind === kind)) continue;
    try {
      await mapper.ofKind(apiVersion, kind);
    } catch (error) {
      return messageOf(error);
    }
  }
  return undefined;
}

const syntaxError = (problem: string): string =>
  `# The edited file had a syntax error: ${problem.replaceAll('\n', '\n# ')}\n#\n`;

/** The file's name. Editors show it as the title. */
function fileName(targets: readonly LoadedTarget[]): string {
  const [target] = targets;
  if (target === undefined || targets.length > 1) return 'list';
  return `${target.mapping.kind.toLowerCase()}-${target.name}`.replace(/[^\w.-]/g, '-');
}

/** An indented line that begins with `#` may be part of a value, so only the parser can leave it out. */
const withoutComments = (text: string): string =>
  text
    .replaceAll('\r\n', '\n')
    .split('\n')
    .filter((line) => !/^#(?!!)/.test(line))
    .join('\n');

const titleOf = ({ mapping, name }: LoadedTarget): string => `${groupResource(mapping)} ${JSON.stringify(name)}`;

function invalid(target: LoadedTarget, causes: readonly string[]): string {
  const lines = causes.map((cause) => `# * ${cause.replaceAll('\n', '\n# ')}\n`).join('');
  return `# ${titleOf(target)} was not valid${causes.length === 0 ? '' : ':'}\n${lines}#\n`;
}
