import { type GoFunction, type GoMap, GoObject, type GoValue } from '../../template/index.ts';

/** A struct that `toJson` and `toYaml` write in a way of its own, such as a time. */
export class Struct extends GoObject {
  readonly json: GoValue;

  constructor(type: string, json: GoValue, methods: Readonly<Record<string, GoFunction>>, fields: GoMap = {}) {
    super(type, 'struct', fields, methods);
    this.json = json;
  }
}
