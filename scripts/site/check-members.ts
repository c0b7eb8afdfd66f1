import { build, type Metafile, type Plugin, transform } from 'esbuild';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { refusals } from '../../src/platform/browser/refusals.ts';
import { root } from '../root.ts';
import { replacementOf } from './node-modules.ts';

/** A file reads this export of this module of Node.js. */
interface Use {
  readonly module: string;
  readonly member: string;
}

/**
 * Fails the build if our source reads a member that Node.js has and the replacement lacks, as in `os.cpus()` after a
 * default import. esbuild checks only named imports. A module that passes through another variable is not followed.
 */
export const checkMembers: Plugin = {
  name: 'check-members',
  setup({ onEnd, initialOptions: { absWorkingDir = root } }) {
    onEnd(async ({ metafile }) => ({
      errors: metafile === undefined ? [] : (await findProblems(metafile, absWorkingDir)).map((text) => ({ text })),
    }));
  },
};

async function findProblems({ inputs, outputs }: Metafile, folder: string): Promise<string[]> {
  const modules = Object.keys(inputs).flatMap((input) => /^node:(.*)/.exec(input)?.[1] ?? []);
  const exported = await readExports(modules);
  const problems = modules.flatMap((module) =>
    (refusals[module] ?? [])
      .filter((member) => exported.get(module)?.includes(member))
      .map((member) => `node:${module} has ${member}, and refusals.ts lists it too`),
  );

  const isLacking = ({ module, member }: Use) =>
    !exported.get(module)?.includes(member) &&
    !refusals[module]?.includes(member) &&
    Object.hasOwn(process.getBuiltinModule(module) ?? {}, member);
  const bundled = Object.values(outputs).flatMap((output) =>
    Object.entries(output.inputs).flatMap(([file, { bytesInOutput }]) => (bytesInOutput > 0 ? file : [])),
  );
  for (const file of new Set(bundled.filter((one) => /^src\/.*\.ts$/.test(one)))) {
    const text = readFileSync(path.join(folder, file), 'utf8');
    if (!findUses(text).some(isLacking)) continue;
    const { code } = await transform(text, { loader: 'ts' }); // without types and comments
    for (const { module, member } of findUses(code).filter(isLacking))
      problems.push(`${file} uses ${member} of node:${module}, which the browser's replacement lacks`);
  }
  return [...new Set(problems)];
}

/** The names that the replacements export, by module. */
async function readExports(modules: readonly string[]): Promise<Map<string, readonly string[]>> {
  const replaced = modules.flatMap((module) => {
    const file = replacementOf(module);
    return file === undefined ? [] : [{ in: file, out: module }];
  });
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: replaced,
    outdir: 'exports',
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  return new Map(replaced.map(({ out }) => [out, metafile.outputs[`exports/${out}.js`]?.exports ?? []]));
}

/** `import os from 'node:os'`, and `const tls = process.getBuiltinModule('node:tls');` */
const binding =
  /(?:import|const) (\w+)(?:(?:, \{[^}]*\})? from | = process\.getBuiltinModule\()['"]node:([\w/]+)['"]\)?;/g;
/** `process.getBuiltinModule('node:net').isIP` */
const directUse = /getBuiltinModule\(['"]node:([\w/]+)['"]\)\s*\.(\w+)/g;
/** `const { spawn } = process.getBuiltinModule('node:child_process')` */
const destructuring = /\{([^{}]*)\} = process\.getBuiltinModule\(['"]node:([\w/]+)['"]\);/g;

function findUses(text: string): Use[] {
  if (!text.includes('node:')) return [];
  const throughNames = [...text.matchAll(binding)].flatMap(([, name, module = '']) =>
    [...text.matchAll(new RegExp(`(?<![\\w./-])${name}\\s*\\.(\\w+)`, 'g'))].map(([, member = '']) => ({
      module,
      member,
    })),
  );
  const direct = [...text.matchAll(directUse)].map(([, module = '', member = '']) => ({ module, member }));
  const destructured = [...text.matchAll(destructuring)].flatMap(([, names = '', module = '']) =>
    names.split(',').map((name) => ({ module, member: /\w+/.exec(name)?.[0] ?? '' })),
  );
  return [...throughNames, ...direct, ...destructured];
}
