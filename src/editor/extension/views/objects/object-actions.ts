import * as vscode from 'vscode';
import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import { outsideAddresses, type Reason } from '../../../../why/index.ts';
import { describeObject } from '../../../../tools/kubectl/index.ts';
import { type ClusterSession, nameIn } from '../../cluster/connection/session.ts';
import { liveUri } from '../../editing/live-files/live-files.ts';
import { afterAsking, placeOf } from '../../cluster/other-cluster/confirm.ts';
import { trustQuestionNotice } from '../terminal/trust-question.ts';
import { agrees, askText } from '../../ui/ask.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import type { Texts } from '../../ui/read-only-texts.ts';
import { sayAll } from '../../ui/translate-health.ts';
import { tell } from '../../ui/short-notices.ts';
import { showClaimFiles } from './claim-files.ts';
import { followObject } from './follow-object.ts';
import type { LogTabTools } from './log-tabs.ts';
import { pickContainer } from './pick-pod.ts';
import { openNodeShell, openShell } from './pod-shell.ts';
import type { Forwards } from './port-forward-menu.ts';

/** The actions for one object, from the tree, the graph or a command. */
export interface ObjectActions {
  openYaml(session: ClusterSession, ref: ObjectRef): Promise<void>;
  describe(session: ClusterSession, ref: ObjectRef): Promise<void>;
  logs(session: ClusterSession, ref: ObjectRef, container?: string): Promise<void>;
  shell(session: ClusterSession, ref: ObjectRef, container?: string): Promise<void>;
  showFiles(session: ClusterSession, ref: ObjectRef): Promise<void>;
  portForward(session: ClusterSession, ref: ObjectRef): Promise<void>;
  openInBrowser(session: ClusterSession, ref: ObjectRef): Promise<void>;
  scale(session: ClusterSession, ref: ObjectRef): Promise<void>;
  load(session: ClusterSession, ref: ObjectRef): Promise<void>;
  remove(session: ClusterSession, ref: ObjectRef): Promise<void>;
}

const replicasMax = 1000;
/** Long lists are read in parts of this size, as kubectl does. */
const chunkSize = 500;
/** At least this many lines of the spec should be in sight. */
const visibleBelowSpec = 5;

/** Creates the actions. They open texts with `texts` and ports with `forwards`. */
export function createObjectActions(
  tools: LogTabTools,
  texts: Texts,
  forwards: Forwards,
  draftsFolder: string,
  reasonOf: (session: ClusterSession, ref: ObjectRef) => Promise<Reason | undefined>,
): ObjectActions {
  return {
    async openYaml(session, ref) {
      const resource = await session.resourceOf(ref);
      const uri = liveUri(session, resource, ref);
      const editor = await vscode.window.showTextDocument(uri, { preview: true, viewColumn: editorColumn() });
      showSpec(editor);
    },
    async describe(session, ref) {
      const where = session.other === undefined ? '' : ` (${session.other.name})`;
      const name = `${ref.kind} ${ref.namespace === undefined ? '' : `${ref.namespace}/`}${ref.name}${where}.txt`;
      const describe = async (): Promise<string> => {
        const [object, resource] = await Promise.all([session.get(ref), session.resourceOf(ref)]);
        const { transport } = session;
        const text = await describeObject(object, resource, {
          transport,
          nowMs: transport.nowMs,
          showEvents: true,
          chunkSize,
        });
        const reason = await reasonOf(session, ref);
        // The text below is exactly what kubectl prints.
        return reason === undefined ? text : `${t('Why?')} ${sayAll(reason, t)}\n\n${text}`;
      };
      const uri = texts.showLive(name.replaceAll('/', '\u2215'), describe, session);
      await vscode.window.showTextDocument(uri, { preview: true, viewColumn: editorColumn() });
      const resource = await session.resourceOf(ref);
      followObject(session, resource, nameIn(session, resource, ref), uri, () => texts.refresh(uri));
    },
    logs: async (session, ref, container) => (await import('./log-tabs.ts')).showLogs(tools, session, ref, container),
    async shell(session, ref, container) {
      const target = ref.kind === 'Node' ? 'node' : await pickContainer(session, ref, container);
      if (target === undefined) return;
      const notice = trustQuestionNotice();
      if (notice === undefined || (await agrees({ message: notice, yes: t('Shell') })))
        await (target === 'node'
          ? openNodeShell(session, ref.name, draftsFolder)
          : openShell(session, target, draftsFolder));
    },
    showFiles: (session, ref) =>
      session.asOneAction(
        { message: t('Start a pod that reads {0}?', ref.name), ...placeOf(ref), yes: t('Create') },
        (allowed) => showClaimFiles(allowed, ref, texts),
      ),
    portForward: (session, ref) => forwards.start(session, ref),
    async openInBrowser(session, ref) {
      const isLab = session.other === undefined;
      const addresses = isLab ? outsideAddresses(await session.get(ref), ref.kind) : [];
      if (addresses.length === 0) {
        if (isLab)
          tell(t('{0} has no address on this computer, so a port-forward leads to one of its pods.', ref.name));
        return (await import('./forward-to-browser.ts')).forwardToBrowser(forwards, session, ref);
      }
      const address = addresses.length === 1 ? addresses[0] : await vscode.window.showQuickPick(addresses);
      if (address !== undefined) await forwards.openInBrowser(address);
    },
    async scale(session, ref) {
      const resource = await session.resourceOf(ref);
      const place = { ...resource, ...nameIn(session, resource, ref), subresource: 'scale' };
      const scale = (await session.transport.request({ verb: 'get', ...place })) as {
        readonly spec?: { readonly replicas?: number };
      };
      const wanted = await askText({
        title: t('Scale {0}', `${ref.kind} ${ref.name}`),
        prompt: t('Number of replicas'),
        value: String(scale.spec?.replicas ?? 0),
        validateInput: (text) =>
          /^\d+$/.test(text) && Number(text) <= replicasMax ? undefined : t('A number from 0 to {0}', replicasMax),
      });
      if (wanted === undefined) return;
      const message = t('Scale {0} from {1} to {2}?', `${ref.kind} ${ref.name}`, scale.spec?.replicas ?? 0, wanted);
      await session.asOneAction({ message, ...placeOf(ref), yes: t('Change') }, ({ transport }) =>
        transport.request({
          verb: 'patch',
          ...place,
          patchType: 'application/merge-patch+json',
          body: { spec: { replicas: Number(wanted) } },
          query: { fieldManager: 'drydock-scale' },
        }),
      );
    },
    load: async (session, ref) => (await import('./switch-load.ts')).switchLoad(tools.chosen, session, ref),
    remove(session, ref) {
      const action = { message: t('Delete {0}?', `${ref.kind} ${ref.name}`), ...placeOf(ref), yes: t('Delete') };
      return afterAsking(session, action, async ({ client, resourceOf }) => {
        const resource = await resourceOf(ref);
        await client.resource(resource).delete(nameIn(session, resource, ref), { propagationPolicy: 'Background' });
      });
    },
  };
}

/** Scrolls to the part that people edit, if long annotations push it out of sight. */
function showSpec(editor: vscode.TextEditor): void {
  const { document } = editor;
  const at = /^(spec|data):/m.exec(document.getText())?.index;
  if (at === undefined || !editor.selection.isEmpty || editor.selection.active.line > 0) return;
  const place = document.positionAt(at);
  const isVisible = editor.visibleRanges.some((range) =>
    range.contains(document.validatePosition(place.translate(visibleBelowSpec))),
  );
  if (!isVisible) editor.revealRange(new vscode.Range(place, place), vscode.TextEditorRevealType.AtTop);
}
