import { type Message, message } from '../../base/index.ts';
import { type OwnImage, parseImageReference } from '../../formats/index.ts';
import type { Container } from '../../kubernetes/api/index.ts';
import { type ContainerWithStatus, fieldIn } from '../containers-of.ts';
import { openSource } from '../fixes.ts';
import type { PodSource } from '../pod-source.ts';
import { wrongField } from '../proofs.ts';
import type { Explanation, Fix, MissingImage } from '../reason.ts';

/** Lets a pod use an image that was loaded into its node. */
export const policyField = 'imagePullPolicy: IfNotPresent';

/** Declares in a reason that a Dockerfile of the user may build a container's image. */
export const missingImageOf = (
  { image = '', imagePullPolicy }: Container,
  state: MissingImage['state'],
): { readonly missingImage: MissingImage } => ({ missingImage: { image, pullPolicy: imagePullPolicy, state } });

/** A missing image that the user has under nearly that name, or only in Docker. */
export function explainOwnImage(
  container: ContainerWithStatus,
  source: PodSource | undefined,
  own: OwnImage | undefined,
): Explanation | undefined {
  if (own === undefined) return undefined;
  const { image = '', imagePullPolicy } = container.spec;
  const [wanted, meant] = [parseImageReference(image), parseImageReference(own.name)];
  const isExact = wanted.name === meant.name;
  // Then only the pull policy is in the way, which has its own reasons.
  if (isExact && (own.place !== 'only in Docker' || imagePullPolicy === 'Never')) return undefined;
  const isPulled =
    own.place === 'in the registry' ||
    (own.place === 'only in Docker' && own.name.includes('/') && imagePullPolicy !== 'Never');
  const command = `${isPulled ? 'docker push' : 'minikube image load'} ${own.name}`;
  // An image without a tag has made the policy Always, and a new tag does not reset it.
  const needsPolicy = imagePullPolicy === (isPulled ? 'Never' : 'Always');
  const changes = Object.entries({
    ...(!isExact && { image: own.name }),
    ...(needsPolicy && { imagePullPolicy: 'IfNotPresent' }),
  }).flatMap(([field, value]) => {
    const path = fieldIn(source, container, field);
    return path === undefined ? [] : [{ path, value }];
  });
  const title = message('Change to {0}', isExact ? policyField : own.name);
  const change: readonly Fix[] =
    source && changes.length > 0 ? [{ kind: 'change', title, object: source.ref, changes }] : [];
  const fixes = [...change, ...openSource(source)];
  if (isExact)
    return {
      id: 'image-only-in-docker',
      sentence: message('The image {0} is only in Docker, where the nodes do not look.', image),
      more: needsPolicy
        ? message('Bring it to the nodes with “{0}”. The pod also needs {1}.', command, policyField)
        : message('Bring it to the nodes with “{0}”.', command),
      short: message('image not on node'),
      ...missingImageOf(container.spec, 'onlyInDocker'),
      fixes,
    };
  const lacksTag = wanted.repository === meant.repository && !/:[^/]*$/.test(image);
  return {
    id: 'image-own',
    sentence: lacksTag
      ? message('{0} has no tag, so the node looks for {0}:latest.', image)
      : message('There is no image called “{0}”.', image),
    more: suggestionOf(own, command, needsPolicy),
    short: message('no such image'),
    proof: wrongField('image', image, own.name),
    fixes,
  };
}

function suggestionOf({ name, place }: OwnImage, command: string, needsPolicy: boolean): Message {
  if (place === 'only in Docker')
    return needsPolicy
      ? message(
          'Did you mean {0}? It is only in Docker, so run “{1}”. The pod also needs {2}.',
          name,
          command,
          policyField,
        )
      : message('Did you mean {0}? It is only in Docker, so also run “{1}”.', name, command);
  return needsPolicy
    ? message('Did you mean {0}? It also needs {1}.', name, policyField)
    : message('Did you mean {0}?', name);
}
