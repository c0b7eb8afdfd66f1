import { type Disposable, Emitter, toDisposable } from '../../../base/index.ts';
import type { Encryption, ServerFlags } from '../../../control-plane/apiserver/index.ts';

/** The components that have a manifest on the first node. */
export const componentNames = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
export type ComponentName = (typeof componentNames)[number];

/** What the flags of each component's program have set. */
export interface HeldSettings {
  readonly etcd: {
    readonly clientUrls: readonly string[];
    readonly certificatePem?: string | undefined;
    /** Set if clients need a certificate. */
    readonly authoritiesPem?: string | undefined;
  };
  readonly 'kube-apiserver': ServerFlags & { readonly encryption?: Encryption | undefined };
  readonly 'kube-controller-manager': { readonly isEnabled?: (controller: string) => boolean };
  readonly 'kube-scheduler': object;
}

/** Says which components are on. Each is built in at first. Once released, it is on only while a container holds it. */
export class Holds {
  private isBeforeInit = false;
  private readonly released = new Set<string>();
  private readonly held = new Map<string, object>();
  private readonly changed = new Emitter<void>();
  readonly onChange = this.changed.event;

  /** True in a lab of empty machines, while `kubeadm init` has not made a control plane. */
  get awaitsInit(): boolean {
    return this.isBeforeInit;
  }

  set awaitsInit(value: boolean) {
    if (value === this.isBeforeInit) return;
    this.isBeforeInit = value;
    this.changed.fire();
  }

  isOn(name: string): boolean {
    return !this.released.has(name) || this.held.has(name);
  }

  /** The component for lack of which the API is down. */
  get missing(): ComponentName | undefined {
    if (!this.isOn('etcd')) return 'etcd';
    return this.isOn('kube-apiserver') ? undefined : 'kube-apiserver';
  }

  /** Undefined unless a container holds the component. */
  settingsOf<Name extends ComponentName>(name: Name): HeldSettings[Name] | undefined {
    return this.held.get(name) as HeldSettings[Name] | undefined;
  }

  /** The built-in component takes over from a container at once. */
  setBuiltIn(name: ComponentName, isBuiltIn: boolean): void {
    if (isBuiltIn !== this.released.has(name)) return;
    // The controller manager reads its settings only at its start, so it has to stop in between.
    if (this.held.delete(name) && name === 'kube-controller-manager') this.changed.fire();
    this.released[isBuiltIn ? 'delete' : 'add'](name);
    this.changed.fire();
  }

  /** Keeps a component on until disposed. Returns undefined if it is on already. */
  hold<Name extends ComponentName>(name: Name, settings: HeldSettings[Name]): Disposable | undefined {
    if (this.isOn(name)) return undefined;
    const own = { ...settings };
    this.held.set(name, own);
    this.changed.fire();
    return toDisposable(() => {
      if (this.held.get(name) === own && this.held.delete(name)) this.changed.fire();
    });
  }
}
