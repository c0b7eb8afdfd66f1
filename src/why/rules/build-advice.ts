import { type Message, message } from '../../base/index.ts';
import { isInOwnRegistry } from '../../formats/index.ts';
import { policyField } from './own-image.ts';

/** How to build an image that may be the user's. `where` follows the tag in `docker build`. */
export function buildAdvice(image: string, pullPolicy: string | undefined, where: string): Message {
  const { commands, needsPolicy } = buildCommands(image, pullPolicy, where);
  return needsPolicy
    ? message(
        'If it is yours, build it under that name: {0}. The pod also needs {1}. If it is a public image, use a real cluster or run a placeholder.',
        commands,
        policyField,
      )
    : message(
        'If it is yours, build it under that name: {0}. If it is a public image, use a real cluster or run a placeholder.',
        commands,
      );
}

/** The quoted commands that bring an image to the nodes, and whether the pod's pull policy would pass it over. */
export function buildCommands(
  image: string,
  pullPolicy: string | undefined,
  where: string,
): { readonly commands: string; readonly needsPolicy: boolean } {
  // Nobody may push to a name without an owner.
  const hasOwner = /^(?!(?:docker\.io\/)?library\/|docker\.io\/[^/]+$).+\//.test(image);
  const isPushed = hasOwner && pullPolicy !== 'Never';
  // Docker Hub takes a push only from the owner. A first part with a dot is another registry.
  const [owner = ''] = image.replace(/^docker\.io\//, '').split('/');
  const account = owner.includes('.') ? `NAME ${owner}` : owner;
  const login = isInOwnRegistry(image) ? [] : [`docker login -u ${account}`];
  const delivery = isPushed ? [...login, `docker push ${image}`] : [`minikube image load ${image}`];
  const commands = [`docker build -t ${image} ${where}`, ...delivery].map((line) => `“${line}”`).join(', ');
  return { commands, needsPolicy: !isPushed && pullPolicy === 'Always' };
}
