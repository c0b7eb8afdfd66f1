import type { ObjectRef } from '../../kubernetes/api/index.ts';

/** One box in the strip of a request. Its texts are in the user's language. */
export interface GraphHop {
  /** `Service` */
  readonly kind: string;
  /** `api:80` */
  readonly name: string;
  readonly namespace?: string | undefined;
  readonly object?: ObjectRef | undefined;
  /** The rule that has matched, or the address that a name leads to. */
  readonly detail?: string | undefined;
  /** What was seen to go wrong here. */
  readonly failure?: string | undefined;
  /** Its object has the field that makes the request fail, perhaps at a later hop. */
  readonly isCause: boolean;
  /** A click opens its manifest. */
  readonly canOpen: boolean;
}
