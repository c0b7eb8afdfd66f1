name: shop
services:
  web:
    build:
      context: .
      dockerfile: Dockerfile
      args: { A: b }
      labels: [a=b]
      tags: [shop]
      target: last
      no_cache: true
      cache_from: [a]
      shm_size: 1g
    command: [node, app.js]
    entrypoint: tini --
    container_name: web
    cpus: 0.5
    mem_limit: 64m
    depends_on:
      db: { condition: service_healthy, restart: true, required: true }
    env_file: [a.env, { path: b.env, required: false }]
    environment: { A: b }
    expose: [80]
    extra_hosts: ['a:10.0.0.1']
    healthcheck: { test: [CMD, 'true'], interval: 1s, timeout: 1s, retries: 3, start_period: 1s, disable: false }
    hostname: web
    init: true
    labels: { a: b }
    links: [db]
    networks:
      back: { aliases: [www], ipv4_address: 10.1.0.2, priority: 1 }
    platform: linux/amd64
    ports: ['80:80', { target: 81, published: '81', protocol: tcp, host_ip: 127.0.0.1, mode: host }]
    privileged: false
    profiles: [all]
    pull_policy: build
    read_only: true
    restart: always
    stdin_open: true
    stop_grace_period: 5s
    stop_signal: SIGINT
    tmpfs: [/tmp]
    tty: true
    user: node
    volumes:
      - ./src:/src
      - { type: volume, source: data, target: /data, read_only: true, volume: { nocopy: true } }
    working_dir: /app
  db:
    image: postgres
    environment: [A=b]
    networks: [back]
    extra_hosts: { a: 10.0.0.1 }
    deploy:
      replicas: 1
      resources: { limits: { cpus: '0.5', memory: 64m }, reservations: { memory: 32m } }
      restart_policy: { condition: on-failure, max_attempts: 3, delay: 5s }
    cap_add: [NET_ADMIN]
    dns: 10.0.0.1
    logging: { driver: json-file, options: { max-size: 1m } }
    secrets: [password]
    configs: [{ source: settings, target: /settings }]
    shm_size: 64m
    sysctls: { a: 1 }
    ulimits: { nofile: { soft: 1, hard: 2 } }
    develop: { watch: [{ path: ., action: sync, target: /app }] }
  job:
    image: busybox
    depends_on: [db]
    network_mode: none
    scale: 2
networks:
  back:
    driver: bridge
    driver_opts: { a: b }
    internal: true
    ipam: { config: [{ subnet: 10.1.0.0/24 }] }
    labels: { a: b }
  outer: { external: true, name: other }
volumes:
  data: { name: data, driver: local }
secrets:
  password: { file: a.env }
configs:
  settings: { content: a }
