export { defineScp, type Login, loginFlags } from './scp.ts';
export { copyOverSsh } from './over-ssh.ts';
export { steps } from './transfer.ts';
