import * as vscode from 'vscode';
import { messageOf } from '../../../../base/index.ts';
import { refKey } from '../../../../kubernetes/api/index.ts';
import { refOfFile } from '../../editing/documents/manifest-ref.ts';
import { refOfEntry } from '../../editing/manifests/command-target.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { type Candidate, userPlaces } from '../../cluster/other-cluster/chosen-cluster.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { withProgress } from '../../ui/short-notices.ts';
import { planRun } from './apply-plan.ts';
import { findSource, type Source, type Subject } from './find-source.ts';
import { findLocalClusters, type LocalCluster } from './local-clusters.ts';
import { goesBeyondFile, planQuestion } from './plan-question.ts';
import { readProject } from './read-project.ts';
import { nameInTool } from './real-programs.ts';
import { runCompose } from './run-compose.ts';
import { offerBrowser, provideImages, writeInTerminal } from './run-plan.ts';
import { inRunTerminal } from './real-run.ts';
import { closeSetupPage, showSetupPage } from './setup-page.ts';
import type { RealClusterTools } from './real-cluster-tools.ts';
import { requireTrust } from '../../ui/require-trust.ts';

/**
 * Runs the project around a file, a folder or an object of the lab on a local cluster that the user picks. Without an
 * argument it takes the active editor's file, or else the open folder. Nothing changes until the user has agreed.
 */
export async function runOnRealCluster(tools: RealClusterTools, argument: unknown): Promise<void> {
  requireTrust();
  const subject = subjectOf(argument);
  const source = await findSource(tools, subject);
  if (source.project?.type === 'compose') return runCompose(tools, source.project);
  if (source.project === undefined && source.manifests.length === 0) return; // findSource has said why
  const search = await findLocalClusters(userPlaces(), tools.cluster.session?.credentials.server);
  if (search.clusters.length === 0) return showSetupPage(search, subject);
  const cluster = await pickCluster(search.clusters);
  if (cluster === undefined) return;
  const failure = await connectAndApply(tools, source, cluster);
  // Starts over, because a cluster that was started meanwhile may have another port.
  if (failure !== undefined && (await wantsRetry(cluster, failure))) await runOnRealCluster(tools, subject);
}

function subjectOf(argument: unknown): Subject {
  if (typeof argument === 'string' || argument instanceof vscode.Uri) return argument.toString();
  const open = vscode.window.activeTextEditor?.document ?? vscode.workspace.workspaceFolders?.[0];
  const subject = refOfEntry(argument) ?? open?.uri.toString();
  if (subject === undefined) throw new Error(t('Open the manifest that you want to run first.'));
  return subject;
}

async function pickCluster(clusters: readonly LocalCluster[]): Promise<LocalCluster | undefined> {
  const picked = await vscode.window.showQuickPick(
    clusters.map((cluster) => ({ label: cluster.name, description: `${cluster.tool} · ${cluster.server}`, cluster })),
    {
      title: t('Run on a real cluster'),
      placeHolder: t('Pick a cluster on this computer. You are asked before anything changes.'),
    },
  );
  return picked?.cluster;
}

/** Resolves with the cause if the cluster can't be reached. */
async function connectAndApply(
  tools: RealClusterTools,
  source: Source,
  cluster: LocalCluster,
): Promise<string | undefined> {
  const candidate = tools.chosen.connect({ context: cluster.name });
  try {
    let target: ClusterSession;
    try {
      target = await withProgress(t('Connecting to {0}', cluster.name), () => candidate.session);
    } catch (error) {
      return messageOf(error);
    }
    await previewAndRun(tools, source, cluster, candidate, target);
    return undefined;
  } finally {
    candidate.dispose();
  }
}

async function previewAndRun(
  tools: RealClusterTools,
  source: Source,
  cluster: LocalCluster,
  candidate: Candidate,
  session: ClusterSession,
): Promise<void> {
  const contents = await withProgress(t('Reading the project'), () => readProject(tools, source, session));
  if (contents.manifests.length === 0)
    throw new Error(contents.leftOut[0] ?? t('There are no Kubernetes manifests here.'));
  const plan = await planRun(source, contents, session, tools.cluster.session);
  if (plan.manifests.length === 0) throw new Error(t('This file has only kinds that belong to the lab.'));

  let wantsOnlyFile = false;
  const onlyFile = { title: t('Only This File…'), onPick: () => (wantsOnlyFile = true) };
  const beganWithFile = source.fileName !== undefined && source.manifests.length > 0;
  const instead = beganWithFile && goesBeyondFile(source, plan) ? onlyFile : undefined;
  const repeated = plan.repeatedJobs.map(refKey);
  try {
    const outcomes = await tools.manifests.apply(session, plan.manifests, {
      replacesBuilds: true,
      replaced: plan.manifests.filter((file) => repeated.includes(refKey(refOfFile(file, session)))),
      question: (ofApply) => ({ ...planQuestion(source, plan, ofApply, cluster), instead }),
      around: (write) =>
        inRunTerminal(cluster.name, async (terminal) => {
          await provideImages(plan, source.workspace?.root, cluster, terminal);
          candidate.choose();
          closeSetupPage();
          tools.graph.show();
          await writeInTerminal(write, terminal);
          if (plan.builds.length > 0)
            terminal.print(t('After you change the code, use Run on a Real Cluster again. Apply builds nothing.'));
        }),
    });
    if (outcomes.some(({ result }) => result === 'failed')) throw new vscode.CancellationError(); // they are reported
  } catch (error) {
    if (!wantsOnlyFile) throw error;
    return previewAndRun(tools, { ...source, project: undefined, workspace: undefined }, cluster, candidate, session);
  }
  void tools.report(() => offerBrowser(tools, plan, session, cluster.name));
}

function wantsRetry(cluster: LocalCluster, failure: string): Promise<boolean> {
  return agrees({
    message: t('Cannot connect to {0}. Nothing was changed.', cluster.name),
    detail: `${startAdvice(cluster)}\n\n${failure}`,
    yes: t('Try Again'),
  });
}

function startAdvice(cluster: LocalCluster): string {
  const { tool } = cluster;
  const name = nameInTool(cluster);
  const run = (command: string) => t('If it is stopped, run this in an ordinary terminal: {0}', `\n${command}`);
  if (tool === 'minikube') return run(`minikube start -p ${name}`);
  if (tool === 'k3d') return run(`k3d cluster start ${name}`);
  if (tool === 'kind') return run(`docker start ${name}-control-plane`);
  if (tool === 'Colima') return run(`colima start --profile ${name}`);
  return t('If it is stopped, open {0} and turn on Kubernetes.', tool);
}
