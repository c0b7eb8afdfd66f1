import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { KeyValue } from '../../etcd/index.ts';
import { fromKeyText, toKeyText } from './keys.ts';
import { type ValueReader, Unreadable } from './read-value.ts';
import { ownObjectOf } from './stored-object.ts';

/** The log names at most this many unreadable values of a resource. */
const loggedMax = 20;

/** The keys of one resource in the store, and their values. */
export class StoredKeys {
  /** The keys whose values can't be read. The cache has no objects for them. */
  readonly unreadable = new Map<string, Unreadable>();
  /** The keys whose values would be encrypted differently now. */
  readonly stale = new Set<string>();
  private readonly prefix: string;
  private readonly namespaced: boolean;
  private readonly reader: ValueReader;
  private readonly onProblem: (line: string) => void;

  constructor(prefix: string, namespaced: boolean, reader: ValueReader, onProblem: (line: string) => void) {
    this.prefix = prefix;
    this.namespaced = namespaced;
    this.reader = reader;
    this.onProblem = onProblem;
  }

  of(namespace: string, name: string): string {
    return this.prefix + toKeyText(this.namespaced ? `${namespace}/${name}` : name);
  }

  split(key: string): readonly [namespace: string, name: string] {
    const path = fromKeyText(key.slice(this.prefix.length));
    const slash = this.namespaced ? path.indexOf('/') : -1;
    return slash < 0 ? ['', path] : [path.slice(0, slash), path.slice(slash + 1)];
  }

  /** Like split, but with the object's own strings if possible. They need no memory, and maps find them at once. */
  nameOf({ key, value }: KeyValue): readonly [namespace: string, name: string] {
    const metadata = ownObjectOf(value)?.metadata;
    return metadata === undefined ? this.split(key) : [metadata.namespace ?? '', metadata.name];
  }

  /** The frozen object of a value. */
  read(keyValue: KeyValue): KubernetesObject | Unreadable {
    return this.readNamed(keyValue, ...this.split(keyValue.key));
  }

  /** Reads the newest value of a key. Returns undefined if it can't be read, and remembers why. */
  noteValue(keyValue: KeyValue, namespace: string, name: string): KubernetesObject | undefined {
    const object = this.readNamed(keyValue, namespace, name);
    if (!(object instanceof Unreadable)) {
      this.noteDeletion(keyValue.key);
      if (this.reader.isStale(keyValue)) this.stale.add(keyValue.key);
      return object;
    }
    this.unreadable.set(keyValue.key, object);
    if (this.unreadable.size <= loggedMax) this.onProblem(object.message);
    return undefined;
  }

  noteDeletion(key: string): undefined {
    if (this.unreadable.size > 0) this.unreadable.delete(key);
    if (this.stale.size > 0) this.stale.delete(key);
  }

  private readNamed(keyValue: KeyValue, namespace: string, name: string): KubernetesObject | Unreadable {
    // U+FFFD stands for bytes that are not UTF-8. Several keys would then have one name.
    if (
      name === '' ||
      name.includes('/') ||
      (this.namespaced && namespace === '') ||
      (name.includes('\ufffd') && this.of(namespace, name) !== keyValue.key)
    )
      return new Unreadable(keyValue.key, `its key is not ${this.prefix}${this.namespaced ? 'NAMESPACE/' : ''}NAME`);
    return this.reader.read(keyValue, namespace, name);
  }
}
