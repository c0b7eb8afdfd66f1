import type { TrustHold } from '../../base/index.ts';
import type { Cni } from '../network/index.ts';
import type { World } from '../../platform/index.ts';
import type { Machine, Program } from '../../linux/kernel/index.ts';
import type { ContainerOwner } from './cri.ts';
import type { ImageStore } from './image-service.ts';
import type { Image, ImageRegistry, ProcessFiles } from '../../images/index.ts';
import type { ImageReference, OwnImage } from '../../formats/index.ts';

export interface RuntimeOptions {
  /**
   * What happens if the registry does not have an image: an error, or a container whose log says that it is a
   * placeholder.
   */
  readonly unknownImages?: 'error' | 'placeholder';
  /**
   * If true, each unknown image gets a placeholder by name, and no placeholder holds up its pod: its probes and hooks
   * succeed, and as an init container or in a Job it ends at once.
   */
  readonly lenientPlaceholders?: boolean;
  /**
   * If true, an image's VOLUME hides its part of a mount above it, as in containerd. Only for a lab without stored data:
   * those in such a mount would be out of reach.
   */
  readonly volumesHideMounts?: boolean;
  /** Finds an image that was pushed with Docker. */
  readonly pushedImage?: (reference: ImageReference) => Promise<Image | undefined>;
  /** Finds an image that was loaded into all nodes, as by `minikube image load`. */
  readonly loadedImage?: (reference: ImageReference) => Promise<Image | undefined>;
  /** Lists the user's images, which an error about a missing one may suggest. */
  readonly ownImages?: () => Promise<readonly OwnImage[]>;
  /** If true, PID 1 ignores signals that it does not handle, as in Linux. Otherwise it ends, as under an init program. */
  readonly strictInit?: boolean;
  /** Says if a container is a lesson's or an exercise's. `strictInit` does not apply to those. */
  readonly isOfLesson?: (owner: ContainerOwner) => boolean;
  /** If true, the programs that would run as processes of this machine are refused. */
  readonly untrusted?: boolean;
  /** While it is on, those programs wait. */
  readonly trustHold?: TrustHold;
  /** Where Node.js programs get their files. Without this, they can't run. */
  readonly processFiles?: ProcessFiles;
}

export interface RuntimeSpec {
  readonly world: World;
  readonly cni: Cni;
  readonly nodeName: string;
  /** The machine that containers see. */
  readonly machine: Machine;
  /** One registry for the whole cluster. */
  readonly registry: ImageRegistry;
  /** Finds the name with a tag that the cluster has pinned a digest to. */
  readonly pinnedName?: (reference: ImageReference) => Promise<ImageReference | undefined>;
  /** The images on the node. Default: a new, empty store. */
  readonly images?: ImageStore;
  readonly options?: RuntimeOptions;
  /** Finds a program that needs the cluster, such as kube-scheduler. */
  readonly clusterProgram?: (name: string) => Program | undefined;
  /** Finds an add-on's program. It is asked last, because it loads the add-ons. */
  readonly addOnProgram?: (name: string) => Program | undefined;
}
