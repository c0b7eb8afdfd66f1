// Public images that projects often use, and that the lab's registry lacks. Any other unknown name may be a user's own.

const official =
  /^(?:adminer|arangodb|caddy|cassandra|clickhouse|consul|couchbase|couchdb|drupal|eclipse-mosquitto|elasticsearch|flink|ghost|haproxy|influxdb|joomla|kibana|kong|logstash|memcached|mongo-express|nats|neo4j|nextcloud|percona|phpmyadmin|rabbitmq|redmine|solr|sonarqube|spark|telegraf|traefik|vault|zookeeper)$/;
const ofVendor =
  /^(?:apache|clickhouse|confluentinc|docker\.elastic\.co|dpage|gvenzl|jaegertracing|jenkins|(?:quay\.io\/)?(?:keycloak|minio)|localstack|mailhog|mcr\.microsoft\.com\/mssql|mongodb|mysql|opensearchproject|openzipkin|phpmyadmin|provectuslabs|redpandadata|wurstmeister)\//;
const ofBitnami =
  /^bitnami(?:legacy)?\/(?:elasticsearch|kafka|keycloak|mariadb|mongodb|mysql|rabbitmq|wordpress|zookeeper)$/;

/** True for a well-known repository, in its short form, that the lab does not have. */
export const isAbsentImage = (repository: string): boolean =>
  [official, ofVendor, ofBitnami].some((pattern) => pattern.test(repository));
