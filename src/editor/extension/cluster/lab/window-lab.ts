import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import type * as vscode from 'vscode';
import { labNameVariable } from '../../../../base/index.ts';
import { readProxyVariables, readSettings } from '../../settings.ts';
import { agrees } from '../../ui/ask.ts';
import { removeTrialLeftovers } from './trial-leftovers.ts';
import { t } from '../../ui/l10n.ts';
import {
  type ClusterProcess,
  type ClusterProcessOptions,
  type DamagedLabError,
  NewerLabError,
} from '../../runtime/cluster-process.ts';
import { hasQuickEnd, isLessonLab, isMachinesLab } from './lab-ids.ts';
import type { LabPlaces, OpenLab } from './open-lab.ts';
import { openOrSalvageLab } from './salvage-lab.ts';

/** Where this user's lab is. */
export interface WindowPlaces extends LabPlaces {
  readonly cliPath: string;
  /** What other labs call this one when it has a port that they want. */
  readonly name?: string;
  readonly emptyMachines?: boolean;
  /** What holds for this lab whatever the settings say. */
  readonly fixed?: Partial<Pick<ClusterProcessOptions, 'nodes' | 'binPacking' | 'strictInit' | 'unknownImages'>>;
  /**
   * This file exists while the user wants no running cluster. It tells all windows that the cluster was stopped and did
   * not crash.
   */
  readonly stopMark: string;
}

/** Finds the lab: in the folder of the settings, or in the extension's storage. A lesson's is beside it. */
export function findPlaces(
  context: vscode.ExtensionContext,
  log: vscode.LogOutputChannel,
  exerciseId?: string,
): WindowPlaces {
  const { dataDir: configured } = readSettings();
  const ownDir =
    configured === '' ? path.join(context.globalStorageUri.fsPath, 'lab') : path.join(configured, 'drydock-lab');
  const emptyMachines = isMachinesLab(exerciseId);
  const parent = isLessonLab(exerciseId)
    ? path.dirname(ownDir)
    : path.join(context.globalStorageUri.fsPath, emptyMachines ? '' : 'exercises');
  const dataDir = exerciseId === undefined ? ownDir : path.join(parent, exerciseId, 'lab');
  return {
    emptyMachines,
    fixed: {
      ...(exerciseId !== undefined && { nodes: 3, binPacking: false }),
      ...(isLessonLab(exerciseId) && { unknownImages: 'error' }),
      ...(hasQuickEnd(exerciseId) && { strictInit: false }),
    },
    cliPath: path.join(context.extensionPath, 'dist', 'cli.js'),
    dataDir,
    kubeconfigPath: path.join(dataDir, 'kubeconfig'),
    stopMark: `${dataDir}.stopped`,
    onLog: (line) => log.info(line),
  };
}

/**
 * Opens the lab with this window's settings. onStart gets our own cluster host before it is ready. Rejects
 * with the cluster host's error.
 */
export async function openWindowLab(
  places: WindowPlaces,
  onStart: (started: ClusterProcess) => void,
): Promise<OpenLab> {
  const { nodes, unknownImages, binPacking, strictInit, downloads } = { ...readSettings(), ...places.fixed };
  await mkdir(places.dataDir, { recursive: true, mode: 0o700 });
  const variables = { ...readProxyVariables(), [labNameVariable]: places.name ?? '' };
  const lab = await openOrSalvageLab(
    { ...places, nodes, unknownImages, binPacking, strictInit, downloads, variables },
    onStart,
    askToSalvage,
  ).catch(translateNewer);
  // The window may have closed during a trial. If this fails, the next milestone tries again.
  if (lab.owned !== undefined) void removeTrialLeftovers(lab.session.client).catch(() => undefined);
  return lab;
}

function translateNewer(error: unknown): never {
  if (!(error instanceof NewerLabError)) throw error;
  throw new Error(
    t(
      "The cluster's data was made by a newer Drydock, nothing was changed. Update Drydock, or choose another folder in the setting drydock.dataDir.",
    ),
  );
}

async function askToSalvage({ lost }: DamagedLabError): Promise<boolean> {
  const isWanted = await agrees({
    message: t("The cluster's data is damaged."),
    detail: [
      t('Drydock can start with everything that can be read. It keeps a copy of the damaged file.'),
      ...(lost === '' ? [] : [t('The latest change to these objects is lost: {0}', lost)]),
    ].join('\n\n'),
    yes: t('Recover What Can Be Read'),
  });
  if (isWanted) return true;
  throw new Error(t('The data is damaged, so the cluster did not start. Start it again to recover, or reset it.'));
}
