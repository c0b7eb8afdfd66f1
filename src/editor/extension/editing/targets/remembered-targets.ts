import type * as vscode from 'vscode';
import { type ProjectSource, withoutValues } from '../../../../formats/messages/index.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { isIn } from '../../../../project/clusters/computer/index.ts';

/** The user's answer for a folder and a cluster. */
interface Answer {
  readonly cluster: string;
  readonly folder: string;
  readonly source: ProjectSource;
}

type Cluster = Pick<ChosenCluster, 'other' | 'labId'>;

/** In the state that VS Code keeps for the workspace, outside its folders. */
const answersKey = 'drydock.targets';
/** The oldest answer is forgotten first. */
const answersMax = 200;

/** The answers that hold for a file or folder in the chosen cluster. That of the nearest folder comes first. */
export function rememberedTargets(state: vscode.Memento, cluster: Cluster, place: string): readonly ProjectSource[] {
  return answersIn(state)
    .filter((answer) => answer.cluster === clusterKey(cluster) && isIn(answer.folder, place))
    .sort((a, b) => b.folder.length - a.folder.length)
    .map(({ source }) => source);
}

/** The answers for all folders below one, in the user's own lab. */
export function ownLabTargetsBelow(state: vscode.Memento, root: string): readonly ProjectSource[] {
  const ownLab = clusterKey({ other: undefined, labId: undefined });
  return answersIn(state).flatMap(({ cluster, folder, source }) =>
    cluster === ownLab && isIn(root, folder) ? source : [],
  );
}

/** Stores an answer in place of the folder's last one. */
export async function rememberTarget(
  state: vscode.Memento,
  chosen: Cluster,
  folder: string,
  source: ProjectSource,
): Promise<void> {
  const cluster = clusterKey(chosen);
  const others = answersIn(state).filter((answer) => answer.cluster !== cluster || answer.folder !== folder);
  await state.update(answersKey, [...others, { cluster, folder, source: withoutValues(source) }].slice(-answersMax));
}

const answersIn = (state: vscode.Memento): readonly Answer[] => state.get<readonly Answer[]>(answersKey) ?? [];

/** Identifies a lab, or a context of the user's kubeconfig. */
export const clusterKey = ({ other, labId = '' }: Cluster): string =>
  other === undefined ? `lab/${labId}` : `context/${other.choice.context}`;
