/** The details that the graph tells. A lesson hides the facts that its open step asks for. */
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
  'values',
  'revision',
] as const;
export type Fact = (typeof facts)[number];

/** The facts in which the mistake of a puzzle, a task or a repair step can show. */
export const causeFacts: readonly Fact[] = ['image', 'port', 'labels', 'volumes', 'restarts', 'share', 'values'];

/** True if the open step hides a fact, or if it could show the mistake of an exercise in one of the `quiet` namespaces. */
export const isFactHidden = (
  fact: Fact,
  namespace = '',
  hiddenFacts: readonly Fact[] = [],
  quiet: readonly string[] = [],
): boolean => hiddenFacts.includes(fact) || (causeFacts.includes(fact) && quiet.includes(namespace));
