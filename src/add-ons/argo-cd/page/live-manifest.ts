import { isYamlMap, readWholeYaml, toYaml } from '../../../formats/index.ts';
import { html, type Page } from '../../shared/web-page/index.ts';
import {
  type Application,
  createMergePatch,
  type JsonObject,
  type KubernetesObject,
} from '../../../kubernetes/api/index.ts';
import type { ResourceClient } from '../../../kubernetes/client/index.ts';
import { applicationPath, type ArgoVisit, postForm } from './parts.ts';
import { readResourceTree, resourceId, resourcePath, type TreeRow } from './resource-tree.ts';

const manifestLengthMax = 512 * 1024;

/** An object as it is in the cluster, in a form that changes it. */
export async function manifestPage(visit: ArgoVisit, application: Application): Promise<Page> {
  const { fields, root, t } = visit;
  const { row, api } = await findResource(visit, application);
  const {
    metadata: { managedFields: _, ...metadata },
    ...rest
  } = await api.get(row);
  // A link must not fill in the form.
  const posted = visit.request.method === 'POST' ? fields : undefined;
  const original = posted?.get('original') ?? toYaml({ ...rest, metadata });
  const controls = html`<input type="hidden" name="id" value="${resourceId(row)}">
<input type="hidden" name="original" value="${original}">
<p>${t('You can edit this manifest. That changes only the cluster, so the next sync restores what Git says.')}</p>
<label for="manifest">${t('LIVE MANIFEST')}</label>
<textarea id="manifest" name="manifest" rows="24" spellcheck="false">${posted?.get('manifest') ?? original}</textarea>
<div class="actions"><button class="primary">${t('SAVE')}</button><a href="${root}${applicationPath(application)}">${t('Cancel')}</a></div>`;
  return { title: `${row.kind} ${row.name}`, body: postForm(visit, resourcePath(application, row), controls) };
}

/** Sends only what the user has changed, so a status that has moved on causes no conflict. */
export async function saveManifest(visit: ArgoVisit, application: Application): Promise<string> {
  const { row, api } = await findResource(visit, application);
  const patch = createMergePatch(readManifest(visit, 'original'), readManifest(visit, 'manifest'));
  await api.patch(row, patch, { fieldValidation: 'Strict' });
  return applicationPath(application);
}

function readManifest({ fields, t }: ArgoVisit, field: string): JsonObject {
  const source = fields.get(field) ?? '';
  const manifest = source.length > manifestLengthMax ? undefined : readWholeYaml(source);
  if (!isYamlMap(manifest)) throw new Error(t('The manifest must be one YAML object of at most 512 KiB.'));
  return manifest as JsonObject;
}

/** Rejects for a Secret, and for an object that is not the Application's. */
async function findResource(
  visit: ArgoVisit,
  application: Application,
): Promise<{ row: TreeRow; api: ResourceClient<KubernetesObject> }> {
  const { client, fields, lab, t } = visit;
  const row = (await readResourceTree(visit, application)).find((each) => resourceId(each) === fields.get('id'));
  const resource = lab.served
    .all()
    .find(({ group, version, kind }) => kind === row?.kind && group === (row.group ?? '') && version === row.version);
  if (row === undefined || resource === undefined) throw new Error(t('This Application has no such object.'));
  if (row.kind === 'Secret') throw new Error(t('This page shows no Secrets. Use kubectl.'));
  return { row, api: client.resource(resource) };
}
