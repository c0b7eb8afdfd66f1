/** What the close level and the Docker tab tell. A lesson hides the facts that its open step asks for. */
export const facts = [
  'address',
  'image',
  'port',
  'labels',
  'volumes',
  'restarts',
  'share',
  'role',
  'capacity',
  'containers',
  'layers',
] as const;
export type Fact = (typeof facts)[number];

/** The facts in which the mistake of a puzzle, a task or a repair step can show. */
export const causeFacts: readonly Fact[] = ['image', 'port', 'labels', 'volumes', 'restarts', 'share'];
