import {
  type Application,
  type ApplicationSource,
  apiVersionOf,
  type Rendered,
  type RenderRequest,
} from '../../../kubernetes/api/index.ts';
import { type Disposable, jsonEqual, messageOf } from '../../../base/index.ts';
import type { RepoAnswer, RepoServer } from '../../../platform/index.ts';
import type { ServedResources } from '../../../control-plane/controllers/shared/index.ts';

/** Keeps one answer of the repo server, until the question or the repository changes. */
export class ManifestCache implements Disposable {
  private readonly server: RepoServer;
  private readonly served: ServedResources;
  private readonly onChange: () => void;
  private kept: { readonly question: object; readonly answer: RepoAnswer } | undefined;
  private isDisposed = false;

  constructor(server: RepoServer, served: ServedResources, onChange: () => void) {
    this.server = server;
    this.served = served;
    this.onChange = onChange;
  }

  /** One call at a time. Never rejects. */
  async of({ metadata, spec }: Application, source: ApplicationSource): Promise<Rendered> {
    const question = { source, name: metadata.name, namespace: spec.destination?.namespace ?? '' };
    if (this.kept !== undefined && jsonEqual(this.kept.question, question)) return this.kept.answer.value as Rendered;
    this.forget();
    const apiVersions = this.served.all().flatMap((each) => [apiVersionOf(each), `${apiVersionOf(each)}/${each.kind}`]);
    const request: RenderRequest = { ...question, apiVersions: [...new Set(apiVersions)] };
    const answer = await this.server
      .ask(request, () => {
        this.forget();
        this.onChange();
      })
      .catch((error: unknown) => ({ value: { problem: messageOf(error) }, dispose: () => undefined }));
    this.kept = { question, answer };
    if (this.isDisposed) this.forget();
    return answer.value as Rendered;
  }

  forget(): void {
    this.kept?.answer.dispose();
    this.kept = undefined;
  }

  dispose(): void {
    this.isDisposed = true;
    this.forget();
  }
}
