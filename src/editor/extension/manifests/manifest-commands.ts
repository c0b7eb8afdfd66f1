import * as vscode from 'vscode';
import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';
import { fixAll } from './fix-all.ts';
import { pickManifests, pickOneManifest } from './pick-manifests.ts';

/** Apply, and the other commands for the manifests of a file. */
export function manifestCommands({ language, manifests, withSession }: Parts) {
  return {
    'drydock.apply': async (args) => {
      const picked = await pickManifests(language, args);
      return picked.length === 0 ? undefined : withSession((session) => manifests.apply(session, picked));
    },
    'drydock.diff': async (args) => {
      const first = await pickOneManifest(language, args);
      return first === undefined ? undefined : withSession((session) => manifests.diff(session, first));
    },
    'drydock.deleteManifests': async (args) => {
      const picked = await pickManifests(language, args);
      return picked.length === 0 ? undefined : withSession((session) => manifests.remove(session, picked));
    },
    'drydock.fixAll': ([given]) => {
      const uri = given instanceof vscode.Uri ? given : vscode.window.activeTextEditor?.document.uri;
      return uri && fixAll(uri);
    },
    'drydock.newManifest': async () => {
      await vscode.window.showTextDocument(await vscode.workspace.openTextDocument({ language: 'yaml', content: '' }));
      await vscode.commands.executeCommand('editor.action.triggerSuggest');
    },
  } satisfies Partial<Commands>;
}
