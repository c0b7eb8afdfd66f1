// An add-on that an earlier release could not run stays off after an update, so that it replaces nothing that works.

/** On a Namespace: its held add-ons, as words of the form WORKLOAD_UID=IMAGE. Removing it starts them. */
export const heldAddOnsAnnotation = 'lab.drydock.dev/held-add-ons';

/** The reason in the status of a container that is held. */
export const addOnHeldReason = 'AddOnHeld';

interface Annotated {
  readonly metadata: { readonly annotations?: Readonly<Record<string, string>> };
}

/** The uids of the workloads in which a namespace holds this image back. */
export function workloadsHolding(namespace: Annotated | undefined, image: string | undefined): readonly string[] {
  const entries = namespace?.metadata.annotations?.[heldAddOnsAnnotation]?.split(' ') ?? [];
  return entries.flatMap((entry) => (entry.endsWith(`=${image}`) ? entry.split('=', 1) : []));
}

/** The command that starts the held add-ons of a namespace. */
export function releaseAddOnsCommand(namespace: string): string {
  return `kubectl annotate namespace ${namespace} ${heldAddOnsAnnotation}-`;
}
