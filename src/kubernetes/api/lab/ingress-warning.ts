import type { Event } from '../types.ts';

/** What a warning of the lab's ingress controllers is about. Its event has these facts as annotations. */
export interface IngressWarning {
  readonly topic: IngressWarningTopic;
  /** For `other-prefix`: the annotation's name without that prefix. */
  readonly annotation?: string | undefined;
}

export type IngressWarningTopic =
  /** The Service of a backend is missing, or lacks the port. */
  | 'backend'
  /** A host gets the default certificate. */
  | 'certificate'
  /** The lab lacks what an annotation asks for. */
  | 'lab-limit'
  /** An annotation has the prefix of another controller, or a mistyped one. */
  | 'other-prefix'
  /** A path looks like a pattern, but is read as plain text. */
  | 'plain-path'
  /** Any other setting that the controller cannot follow. */
  | 'setting';

const topicKey = 'lab.drydock.dev/topic';
const annotationKey = 'lab.drydock.dev/annotation';

/** The annotations of a warning's event. */
export const ingressWarningAnnotations = ({ topic, annotation }: IngressWarning): Record<string, string> => ({
  [topicKey]: topic,
  ...(annotation !== undefined && { [annotationKey]: annotation }),
});

/** The facts of a warning's event. Undefined for any other event. */
export function ingressWarningOf({ metadata: { annotations } }: Event): IngressWarning | undefined {
  const topic = annotations?.[topicKey] as IngressWarningTopic | undefined;
  return topic && { topic, annotation: annotations?.[annotationKey] };
}
