import * as vscode from 'vscode';
import { resourceRefs } from '../../../kubernetes/api/index.ts';
import type { Commands } from '../command-ids.ts';
import type { ClusterSession } from '../cluster/connection/session.ts';
import { isLessonLab } from '../cluster/lab/lab-ids.ts';
import { labNameOf } from '../cluster/lab/lab-name.ts';
import type { Parts } from '../parts.ts';
import { readSettings } from '../settings.ts';
import { askText } from '../ui/ask.ts';
import { t } from '../ui/l10n.ts';
import { userPlaces } from '../cluster/other-cluster/chosen-cluster.ts';
import type { Choice } from '../cluster/other-cluster/connection.ts';
import { readUserKubeconfig } from '../../../project/clusters/computer/index.ts';

const namespacesMax = 2000;

/** The commands that choose a cluster. Each takes its answer as an argument too. */
export function chooseCommands({
  chosen,
  cluster,
  lessonPanel,
  ready,
}: Pick<Parts, 'chosen' | 'cluster' | 'lessonPanel' | 'ready'>) {
  /** A failure is told by cluster-notices.ts, like one that comes later. */
  const choose = (choice: Choice) => chosen.choose(choice).catch(() => undefined);
  const chooseLab = async (leavesLesson = chosen.hasEmptyMachines || isLessonLab(chosen.labId)) => {
    if (leavesLesson) {
      await lessonPanel.close();
      cluster.use(undefined);
    }
    chosen.chooseLab();
    return readSettings().mayAutoStart ? ready() : undefined;
  };
  return {
    'drydock.chooseCluster': async ([name]) => {
      const picked: ClusterAnswer | undefined =
        typeof name === 'string'
          ? { context: name }
          : await pickCluster(chosen.other?.choice.context, cluster.exerciseId);
      if (picked !== undefined)
        await (picked.context === undefined
          ? chooseLab(picked.leavesLesson === true)
          : choose({ context: picked.context }));
    },
    'drydock.chooseLab': () => chooseLab(),
    'drydock.reconnect': () => chosen.other && choose(chosen.other.choice),
    'drydock.chooseNamespace': async ([name]) => {
      const { other, session } = chosen;
      if (other === undefined) return;
      const namespace = typeof name === 'string' ? name : await pickNamespace(session);
      if (namespace !== undefined && chosen.other === other)
        await choose({ context: other.choice.context, namespace: namespace || undefined });
    },
  } satisfies Partial<Commands>;
}

/** Without a context: a lab. */
interface ClusterAnswer {
  readonly context?: string;
  readonly leavesLesson?: boolean;
}

async function pickCluster(current: string | undefined, labId: string | undefined): Promise<ClusterAnswer | undefined> {
  type Item = vscode.QuickPickItem & { readonly answer?: ClusterAnswer };
  const icon = (context: string | undefined, otherwise: string) => `$(${context === current ? 'check' : otherwise})`;
  const note = (label: string, detail: string): Item => ({ label: `$(info) ${label}`, detail });
  const ofKubeconfig = await readUserKubeconfig(userPlaces()).then(
    ({ contexts, files, leftOut }): Item[] => [
      ...contexts.map(({ name, server, plugin }) => ({
        label: `${icon(name, 'cloud')} ${name}`,
        description: server,
        ...(plugin === undefined ? {} : { detail: t('Logs in with {0}', plugin) }),
        answer: { context: name },
      })),
      ...(contexts.length === 0 ? [note(t('Your kubeconfig has no contexts'), files.join(', '))] : []),
      ...leftOut.map((file) =>
        note(t('Not read, because it may belong to a workspace. Move it to {0}.', '~/.kube'), file),
      ),
    ],
    (error: Error) => [note(t('Your kubeconfig cannot be read'), error.message)],
  );
  const items: Item[] = [
    { label: `${icon(undefined, 'server')} ${labNameOf(labId)}`, description: t('on this computer'), answer: {} },
    ...(labId === undefined
      ? []
      : [
          {
            label: `$(server) ${labNameOf(undefined)}`,
            description: t('closes the lesson'),
            answer: { leavesLesson: true },
          },
        ]),
    { label: 'kubeconfig', kind: vscode.QuickPickItemKind.Separator },
    ...ofKubeconfig,
  ];
  const placeHolder = t('Your kubeconfig is never changed. Lessons and terminals stay in the lab.');
  return (await vscode.window.showQuickPick(items, { title: t('Choose Cluster'), placeHolder }))?.answer;
}

/** Empty: all namespaces. A user who may not list them types one. */
async function pickNamespace(session: ClusterSession | undefined): Promise<string | undefined> {
  const title = t('Choose Namespace');
  const namespaces = session?.client.resource(resourceRefs.Namespace);
  // If the list fails, the user types a name. The next request then shows the error.
  const list = await namespaces?.list({ limit: namespacesMax }).catch(() => undefined);
  if (list === undefined || list.metadata.continue)
    return askText({
      title,
      value: session?.other?.namespace ?? '',
      prompt: t('The name of a namespace. Leave it empty for all.'),
      validateInput: (text) =>
        /^[a-z0-9-]{0,63}$/.test(text) ? undefined : t('Only lowercase letters, digits and hyphens'),
    });
  const items = list.items.map(({ metadata: { name } }) => ({ label: name, name }));
  return (await vscode.window.showQuickPick([{ label: t('All namespaces'), name: '' }, ...items], { title }))?.name;
}
