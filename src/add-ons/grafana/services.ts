import type { HttpClient } from '../shared/http-client.ts';
import type { Dashboards } from './dashboards.ts';
import type { DataSources } from './data-sources.ts';

/** What the pages and the API work with. */
export interface Services {
  readonly dashboards: Dashboards;
  readonly dataSources: DataSources;
  readonly http: HttpClient;
}
