import { expect, it } from 'vitest';
import { statSync } from '../../../src/platform/browser/node/fs.ts';
import { process } from '../../../src/platform/browser/node/process.ts';

it("the tab's files belong to the user of its process", () =>
  expect(statSync('/')).toMatchObject({ uid: process.getuid(), gid: process.getgid() }));
