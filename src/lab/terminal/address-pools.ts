import { readFileSync } from 'node:fs';
import path from 'node:path';
import { addressPoolsFile, type Ipv4Range, labAddressKind, rangesContain } from '../../formats/index.ts';

/** True for an address of one of MetalLB's pools. The answer comes from a file, so it holds while the lab is stopped. */
export function isPoolAddress(labFolder: string, host: string): boolean {
  try {
    return rangesContain(JSON.parse(readFileSync(path.join(labFolder, addressPoolsFile), 'utf8')) as Ipv4Range[], host);
  } catch {
    return false; // a lab without pools has no such file
  }
}

/** True for an address that must not be dialled on the real network. */
export function isLabAddress(labFolder: string, host: string): boolean {
  return labAddressKind(host) !== undefined || isPoolAddress(labFolder, host);
}
