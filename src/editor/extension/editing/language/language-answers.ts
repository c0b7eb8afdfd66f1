import * as vscode from 'vscode';
import type { Disposable, Listen } from '../../../../base/index.ts';
import { type ConfigMap, type KubernetesObject, StatusError } from '../../../../kubernetes/api/index.ts';
import { requestPath } from '../../../../kubernetes/client/index.ts';
import { missingNamespaceIn, chooseNeighbours } from '../../../language/index.ts';
import type {
  DryRunParams,
  DryRunResult,
  LiveObject,
  LiveObjectsParams,
  LiveObjectsResult,
  NeighboursParams,
  NeighboursResult,
  SelectPodsParams,
  SelectPodsResult,
} from '../../../language/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { namespaceOfFile } from '../documents/file-namespace.ts';
import { refusalsOf } from '../../../../project/apply/send/index.ts';
import { sendManifest, targetIn } from '../../../../project/apply/send/index.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { fileUri } from '../../ui/local-files.ts';
import { readSmallFile } from '../../ui/user-text.ts';
import { createAnswerWatch } from './answer-watch.ts';
import { neighbourNames } from './outside-folders.ts';

/** Answers what the language server asks. That server has neither the cluster's credentials nor the workspace's files. */
export interface LanguageAnswers extends Disposable {
  /** The lab has changed, so that a refusal or a list of objects may be out of date. */
  readonly onDidChange: Listen<void>;
  dryRun(params: DryRunParams): Promise<DryRunResult>;
  liveObjects(params: LiveObjectsParams): Promise<LiveObjectsResult>;
  selectPods(params: SelectPodsParams): Promise<SelectPodsResult>;
  neighbours(params: NeighboursParams): Promise<NeighboursResult>;
}

/** The files to read are chosen from at most this many names. Longer files are not read. */
const namesMax = 20_000;
const fileBytesMax = 128 * 1024;
const objectsMax = 1000;
const onlyMetadata = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';

/** Creates the answers. Unless the lab is chosen and runs, they say that nothing is known. */
export function createLanguageAnswers(cluster: ChosenCluster): LanguageAnswers {
  /** Typing sends nothing to another cluster. */
  const labSession = () => (cluster.other === undefined ? cluster.session : undefined);
  const watch = createAnswerWatch();
  return {
    onDidChange: watch.onDidChange,
    dispose: () => watch.dispose(),
    async dryRun({ manifest, uri, source }) {
      // A rendering can have the contents of any file, also of one outside the folder.
      if (source !== undefined && !vscode.workspace.isTrusted) return {};
      const session = labSession();
      const body = manifest as unknown as KubernetesObject;
      const resource = session?.discovery.ofKind(body.apiVersion ?? '', body.kind ?? '');
      if (session === undefined || resource === undefined) return {};
      const usual = source?.namespace ?? namespaceOfFile(source ? `${fileUri(source.folder).toString()}/` : uri);
      const target = targetIn(session, resource, body, usual);
      try {
        await sendManifest(session, target, { dryRun: 'All', force: true });
        return { problems: [] };
      } catch (error) {
        // A file for `kubectl create` has no mistake just because its kind can't be patched.
        if (!(error instanceof StatusError) || error.reason === 'MethodNotAllowed') return {};
        const [namespaces, name] = [session.discovery.ofKind('v1', 'Namespace'), missingNamespaceIn(error.message)];
        if (namespaces !== undefined && name !== undefined) watch.add(session, namespaces, { name });
        else watch.add(session, resource, { namespace: target.namespace, name: body.metadata?.name ?? '' });
        return { problems: refusalsOf(error) };
      }
    },
    async liveObjects({ kind }) {
      const session = labSession();
      const resource = session?.discovery.resources.find((known) => known.kind === kind && known.verbs.has('list'));
      if (session === undefined || resource === undefined) return {};
      // Pods come and go too often to follow, and their workloads have the same labels.
      if (kind === 'Pod') return { objects: (await listMetadata(session, resource)).map((pod) => toLive(pod, kind)) };
      watch.add(session, resource);
      return { objects: (await listObjects(session, resource)).map((object) => toLive(object, kind)) };
    },
    async selectPods({ uri, selector, namespace: written }) {
      const session = labSession();
      const resource = session?.discovery.ofKind('v1', 'Pod');
      if (session === undefined || resource === undefined) return {};
      const namespace = written || (namespaceOfFile(uri) ?? session.credentials.namespace);
      const path = requestPath({ ...resource, namespace, query: { labelSelector: selector, limit: objectsMax } });
      const list = await session.transport.get(path, onlyMetadata);
      const { items = [] } = list as { readonly items?: readonly KubernetesObject[] };
      return { names: items.map(({ metadata }) => metadata.name) };
    },
    async neighbours(params) {
      const patterns = new Map(
        params.uris
          .map((uri) => patternAround(vscode.Uri.parse(uri)))
          .map((pattern) => [`${pattern.baseUri.toString()} ${pattern.pattern}`, pattern]),
      );
      const found = await Promise.all(
        [...patterns.values()].map((pattern) => vscode.workspace.findFiles(pattern, '**/node_modules/**', namesMax)),
      );
      const byName = new Map(found.flat().map((uri) => [uri.toString(), uri]));
      const chosen = chooseNeighbours(params, [...byName.keys()]).flatMap((name) => byName.get(name) ?? []);
      const texts = await Promise.all(
        chosen.map(async (uri) => [uri.toString(), await readSmallFile(uri, fileBytesMax)]),
      );
      return {
        texts: Object.fromEntries(texts.filter(([, text]) => text !== undefined)),
        isPartial: chosen.length < byName.size,
      };
    },
  };
}

async function listObjects(session: ClusterSession, resource: ServedResource): Promise<readonly KubernetesObject[]> {
  const { hasSynced, lister } = session.objects.informer(resource);
  if (hasSynced) return lister.list().slice(0, objectsMax);
  return (await session.client.resource(resource).list({ limit: objectsMax })).items;
}

async function listMetadata(session: ClusterSession, resource: ServedResource): Promise<readonly KubernetesObject[]> {
  const list = await session.transport.get(requestPath({ ...resource, query: { limit: objectsMax } }), onlyMetadata);
  return (list as { readonly items?: readonly KubernetesObject[] }).items ?? [];
}

/** Passes on only names, labels and keys, because even annotations can quote a Secret. */
function toLive(object: KubernetesObject, kind: string): LiveObject {
  const { metadata, data, binaryData } = object as ConfigMap;
  const { spec } = object as { readonly spec?: { readonly template?: Partial<KubernetesObject> } };
  const podLabels = kind === 'Pod' ? metadata.labels : spec?.template?.metadata?.labels;
  return {
    name: metadata.name,
    ...(metadata.namespace === undefined ? {} : { namespace: metadata.namespace }),
    ...(podLabels === undefined ? {} : { podLabels }),
    ...(kind === 'ConfigMap' || kind === 'Secret' ? { keys: Object.keys({ ...data, ...binaryData }) } : {}),
  };
}

/** The whole workspace folder of a file, or only its own folder if it is outside. */
function patternAround(uri: vscode.Uri): vscode.RelativePattern {
  const folder = vscode.workspace.getWorkspaceFolder(uri);
  return folder === undefined
    ? new vscode.RelativePattern(vscode.Uri.joinPath(uri, '..'), neighbourNames)
    : new vscode.RelativePattern(folder, `**/${neighbourNames}`);
}
