import { serverText, type TrustHold, trustHoldText } from '../../../base/index.ts';
import type { Process, Program } from './process.ts';

/** A program that does not start while the hold is on. It waits if its process has `onHeld`, and else fails. */
export function withTrustHold(program: Program, hold: TrustHold): Program {
  const runLater = async (process: Process): Promise<number> => {
    await process.complain(`${process.args[0]}: ${trustHoldText}`);
    if (process.onHeld === undefined) return 126;
    process.onHeld();
    await process.block(hold.released());
    const result = program(process);
    return result === 'resident' ? process.exited : result;
  };
  return Object.assign((process: Process) => (hold.isOn ? runLater(process) : program(process)), program);
}

/** Why a lab that was started with --untrusted refuses a program. */
export const untrustedLabText: string = serverText(
  'this lab was started with --untrusted, so it starts no programs of containers as processes of this machine',
);

/** Stands for each program that needs a process of this machine, in a lab that was started with --untrusted. */
export const refusedProgram: Program = (process) => process.complain(`${process.args[0]}: ${untrustedLabText}`, 126);
