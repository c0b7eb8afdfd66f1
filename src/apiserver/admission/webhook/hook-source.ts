import type {
  MutatingWebhookConfiguration,
  ResourceDefinition,
  ValidatingWebhookConfiguration,
} from '../../../api/index.ts';
import type { AdmissionOperation } from '../../call.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import { ByOperation } from '../by-operation.ts';
import { type Hook, hooksOf, matchesRule } from './hooks.ts';

/** A webhook, and the resource as its rule names it. This can be another version or group than in the request. */
export interface Invocation {
  readonly hook: Hook;
  /** The index among all webhooks, as in audit annotations. */
  readonly index: number;
  readonly definition: ResourceDefinition;
}

/** All versions and groups that show the same stored objects as definition, including itself. */
export type Equivalents = (definition: ResourceDefinition) => readonly ResourceDefinition[];

/**
 * The webhooks of all configurations, sorted by name. It finds out only once for each kind of request which of them
 * have a matching rule. So a request without webhooks costs only one look-up in a map.
 */
export class HookSource {
  private readonly configurations: ResourceCache;
  private readonly equivalents: Equivalents;
  private hooks: readonly Hook[] | undefined;
  private readonly known = new ByOperation<readonly Invocation[]>();
  private isEmpty = true;

  constructor(configurations: ResourceCache, equivalents: Equivalents) {
    this.configurations = configurations;
    this.equivalents = equivalents;
    configurations.onChange((object) => {
      this.hooks = undefined;
      this.known.forget();
      this.isEmpty &&= object === undefined;
    });
  }

  /** The webhooks for a kind of request, in the order in which they are called. */
  invocationsFor(
    definition: ResourceDefinition,
    operation: AdmissionOperation,
    subresource = '',
  ): readonly Invocation[] {
    if (this.isEmpty) return none;
    return this.known.get(definition, operation, subresource, () =>
      this.findInvocations(definition, operation, subresource),
    );
  }

  private findInvocations(
    definition: ResourceDefinition,
    operation: AdmissionOperation,
    subresource: string,
  ): readonly Invocation[] {
    const found: Invocation[] = [];
    for (const [index, hook] of (this.hooks ??= this.readHooks()).entries()) {
      if (hook.rules.some((rule) => matchesRule(rule, definition, operation, subresource))) {
        found.push({ hook, index, definition });
        continue;
      }
      if (!hook.matchesEquivalent) continue;
      const others = this.equivalents(definition).filter(
        (other) => other !== definition && hasSubresource(other, subresource),
      );
      const other = firstMatch(hook, others, operation, subresource);
      if (other !== undefined) found.push({ hook, index, definition: other });
    }
    return found;
  }

  private readHooks(): readonly Hook[] {
    const configurations = [...this.configurations.objects.candidates({})].map(
      (entry) => entry.object as ValidatingWebhookConfiguration | MutatingWebhookConfiguration,
    );
    this.isEmpty = configurations.length === 0;
    configurations.sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
    return configurations.flatMap(({ metadata, webhooks = [] }) => hooksOf(metadata.name, webhooks));
  }
}

const none: readonly Invocation[] = Object.freeze([]);

function hasSubresource(definition: ResourceDefinition, subresource: string): boolean {
  return subresource === '' || definition.subresources.some(({ name }) => name === subresource);
}

/** The first rule that matches decides. For one rule, versions are tried in the order in which they are served. */
function firstMatch(
  hook: Hook,
  others: readonly ResourceDefinition[],
  operation: AdmissionOperation,
  subresource: string,
): ResourceDefinition | undefined {
  for (const rule of hook.rules) {
    const found = others.find((other) => matchesRule(rule, other, operation, subresource));
    if (found !== undefined) return found;
  }
  return undefined;
}
