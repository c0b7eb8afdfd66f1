import { unifiedDiff } from '../../../../base/index.ts';
import { findProgram } from '../../command-line/find-plugin.ts';
import { fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';

type Texts = ReadonlyMap<string, string>;

/** Compares the texts of the same name with `diff`, or with the user's own program. Resolves with its exit code. */
export async function runDiff(kubectl: Kubectl, live: Texts, merged: Texts): Promise<number> {
  const { environment, files, run } = kubectl.machine;
  const [wanted = '', ...options] = (environment['KUBECTL_EXTERNAL_DIFF'] ?? '').split(' ');
  if (wanted === '' && (await findProgram(kubectl.machine, 'diff')) === undefined)
    return printDiff(kubectl, live, merged);
  const folders: string[] = [];
  try {
    for (const [prefix, texts] of Object.entries({ 'LIVE-': live, 'MERGED-': merged })) {
      const folder = await files.makeTemporaryFolder(prefix);
      folders.push(folder);
      for (const [name, text] of texts)
        await files.write(files.join(folder, name.replace(/[:/\\]/g, '_')), text, 0o600);
    }
    const program = wanted || 'diff';
    const args = wanted === '' ? ['-u', '-N'] : [];
    const end = await run({
      command: program,
      args: [...args, ...folders, ...options.filter((option) => /^[a-zA-Z0-9-=]+$/.test(option))],
      capture: true,
    }).catch(() => fail(`failed to run ${JSON.stringify(program)}: executable file not found in $PATH`));
    await kubectl.write(end.output);
    await kubectl.machine.errors.write(end.errors);
    if (end.exitCode > 1) fail(`failed to run ${JSON.stringify(program)}: exit status ${end.exitCode}`);
    return end.exitCode;
  } finally {
    for (const folder of folders) await files.remove(folder);
  }
}

/** Compares the texts itself, for computers without `diff`, e.g. with Windows. */
async function printDiff(kubectl: Kubectl, live: Texts, merged: Texts): Promise<number> {
  let exitCode = 0;
  for (const name of [...new Set([...live.keys(), ...merged.keys()])].sort()) {
    const difference = unifiedDiff(live.get(name) ?? '', merged.get(name) ?? '');
    if (difference === '') continue;
    exitCode = 1;
    await kubectl.write(`diff -u -N LIVE/${name} MERGED/${name}\n--- LIVE/${name}\n+++ MERGED/${name}\n${difference}`);
  }
  return exitCode;
}
