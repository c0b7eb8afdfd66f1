import * as vscode from 'vscode';
import type { Fix } from '../../../why/index.ts';
import { scalableKinds } from '../../protocol/index.ts';
import type { Commands } from '../command-ids.ts';
import { refOfEntry, refOfManifest } from '../editing/manifests/command-target.ts';
import { lastChange } from '../views/graph/graph-time-line.ts';
import type { Parts } from '../parts.ts';

/** The commands for the objects of a cluster. */
export function objectCommands(parts: Parts) {
  const { objects, forwards, graph, reasons, withLab, withObject } = parts;
  return {
    'drydock.showInGraph': async (args) => graph.show(refOfEntry(args[0]) ?? (await refOfManifest(parts, args))),
    'drydock.follow': async (args) => {
      const ref = await refOfManifest(parts, args);
      return withLab(async (session) => {
        const revision = await lastChange(
          session,
          ref && { resource: (await session.resourceOf(ref)).resource, namespace: ref.namespace, name: ref.name },
        );
        if (revision === undefined) graph.show(ref);
        else graph.follow(revision);
      });
    },
    'drydock.openYaml': (args) => withObject(args, objects.openYaml),
    'drydock.describe': (args) => withObject(args, objects.describe),
    'drydock.logs': (args) =>
      withObject(args, objects.logs, 'Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job', 'Pod'),
    'drydock.showFiles': (args) => withObject(args, objects.showFiles, 'PersistentVolumeClaim'),
    'drydock.shell': (args) => withObject(args, objects.shell, 'Pod'),
    'drydock.openInBrowser': (args) =>
      args.length > 0 || parts.chosen.other === undefined
        ? withObject(args, objects.openInBrowser, 'Service')
        : parts.withSession(async (session) =>
            (await import('../views/objects/forward-to-browser.ts')).openWebApp(forwards, session),
          ),
    'drydock.load': (args) => withObject(args, objects.load, 'Service'),
    'drydock.portForward': (args) => withObject(args, objects.portForward, 'Pod'),
    'drydock.stopPortForward': () => forwards.stop(),
    'drydock.scale': (args) => withObject(args, objects.scale, ...scalableKinds),
    'drydock.deleteObject': (args) => withObject(args, objects.remove),
    'drydock.fix': ([fix]) => reasons.apply(fix as Fix),
    'drydock.copyName': ([entry]) => vscode.env.clipboard.writeText(refOfEntry(entry)?.name ?? ''),
  } satisfies Partial<Commands>;
}
