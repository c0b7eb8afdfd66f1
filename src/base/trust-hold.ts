import { serverText } from './server-text.ts';

/**
 * Is on while a lab has stored objects from a folder that the user has not trusted. Then no program of a container
 * starts as a process of the computer, no load balancer opens a port there, and no Application reads its repository.
 */
export interface TrustHold {
  readonly isOn: boolean;
  /** Resolves when the hold is off. */
  released(): Promise<void>;
}

/** What the lab says in place of all that it holds back. */
export const trustHoldText: string = serverText(
  'this lab has objects from an untrusted folder. Trust them in VS Code, or start the lab with: drydock up --trust',
);
