import { writeFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { DisposableStore, inEnglish } from '../../../src/base/index.ts';
import { addressPoolsFile, parseIpv4 } from '../../../src/formats/index.ts';
import { connectToAddress } from '../../../src/lab/terminal/computer/route.ts';
import { toolMachine } from '../../../src/lab/terminal/tools/tool-machine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it("dials no address of MetalLB's pools on the real network, even if the lab cannot be asked", async () => {
  const labFolder = temporaryFolder();
  const connect = vi.spyOn(net, 'connect').mockImplementation(() => {
    throw new Error('the real network');
  });
  onTestFinished(() => {
    connect.mockRestore();
  });
  const ranges = [{ first: parseIpv4('10.0.2.20'), last: parseIpv4('10.0.2.40') }];
  writeFileSync(path.join(labFolder, addressPoolsFile), JSON.stringify(ranges));
  const context = { kubeconfig: '', settings: { labFolder }, t: inEnglish } as never;
  const dial = (ip: string) => connectToAddress(context, () => undefined, ip, 80);

  await expect(dial('10.0.2.40')).rejects.toThrow('EHOSTUNREACH');
  await expect(dial('10.0.2.41')).rejects.toThrow('the real network');
  const tool = toolMachine(
    { environment: { ...process.env, DRYDOCK_LAB: labFolder }, errors: { t: inEnglish }, files: {} } as never,
    new DisposableStore(),
  );
  expect(await tool.refusalOf?.('http://10.0.2.20/a.yaml')).toMatch('inside the lab');
});
