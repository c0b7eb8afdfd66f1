import type { GraphHostMessage } from '../../src/editor/protocol/index.ts';

/** True if a message says that the user has just changed the cluster. A view of an earlier request is out of date then. */
export const isUserChange = (message: GraphHostMessage): boolean =>
  message.type === 'moments' && !message.reset && message.moments.some(({ type }) => type === 'change');
