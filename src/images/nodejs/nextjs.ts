import { decodeText, serverText } from '../../base/index.ts';
import { type Process, resolvePath } from '../../linux/kernel/index.ts';

/** Why Next.js can't build in the lab, and what works. */
export const nextAdvice: string = serverText(
  'Next.js compiles with native code, which this lab can\'t run. An app that is already built does run:\n1. Set output: \'standalone\' in next.config, and run `npm run build` on your computer.\n2. Remove .next and **/node_modules from .dockerignore, and use this Dockerfile:\n  FROM node:lts-alpine\n  WORKDIR /app\n  COPY .next/standalone ./\n  COPY .next/static .next/static\n  COPY public public\n  ENV HOSTNAME=0.0.0.0\n  CMD ["node", "server.js"]',
);

/** True for `next build` and `next dev` of version 13 or later, unless the project has SWC's WebAssembly build. */
export function needsNextCompiler({ args, system: { files }, workingFolder }: Process): boolean {
  const [, script = '', command = 'dev', ...flags] = args;
  if (!script.endsWith('bin/next') || !/^(?:build|dev)$/.test(command)) return false;
  if (flags.includes('--help') || flags.includes('-h')) return false;
  const modules = files.find(resolvePath(workingFolder, script))?.path.replace(/\/next\/dist\/bin\/next$/, '');
  if (!modules?.endsWith('/node_modules') || files.find(`${modules}/@next/swc-wasm-nodejs`)) return false;
  const manifest = `${modules}/next/package.json`;
  return (
    files.find(manifest) !== undefined &&
    Number(/"version": ?"(\d+)/.exec(decodeText(files.readFile(manifest)))?.[1]) >= 13
  );
}
