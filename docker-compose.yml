# docker compose up --build --wait                  starts the samples, Redis, Zipkin and the control plane
# docker compose exec control-plane cat /tmp/link   prints the link to the dashboard
# docs/containers.md has more.
x-inlay: &inlay
  # The images are built here. Their names in a registry are someone else's.
  pull_policy: never
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # exec: SQLite and Netty unpack their native libraries here.
  tmpfs: ["/tmp:exec,mode=1777,size=64m"]
  networks: [inlay]

x-healthcheck: &healthcheck
  interval: 5s
  timeout: 5s
  retries: 3
  start_period: 180s

x-service: &service
  <<: *inlay
  volumes:
    - ./config/compose:/config:ro
    - registry:/registry
    - logs:/logs
  mem_limit: 384m
  # They could start in any order, but must stop first to finish their work.
  depends_on: [redis, zipkin, control-plane]
  healthcheck:
    <<: *healthcheck
    # The header keeps the probe out of the traces.
    test: ["CMD", "wget", "-q", "-O", "/dev/null", "--header",
           "traceparent: 00-11111111111111111111111111111111-1111111111111111-00",
           "http://127.0.0.1:3000/actuator/health/readiness"]

x-environment: &environment
  APP_PORT: "3000"
  SPRING_DATA_REDIS_HOST: redis
  INLAY_RESOURCES_PATHS: /config/resources
  INLAY_CONFIG_PATHS: /config/config.yaml
  # To be reached from other containers.
  INLAY_HOST_ADDRESS: auto
  INLAY_ACTORS_PLACEMENT_ADDRESS: control-plane:50005
  INLAY_ACTORS_SCHEDULER_ADDRESS: control-plane:50006
  MANAGEMENT_TRACING_EXPORT_ZIPKIN_ENDPOINT: http://zipkin:9411/api/v2/spans
  MANAGEMENT_TRACING_SAMPLING_PROBABILITY: "1.0"
  MANAGEMENT_ENDPOINT_HEALTH_SHOW_COMPONENTS: always
  # The dashboard reads Dapr's API, whose ports are not published, and a copy of the log.
  INLAY_API_ENABLED: "true"
  INLAY_API_LISTEN_ADDRESSES: 0.0.0.0
  INLAY_API_ALLOW_ANONYMOUS: "true"
  LOGGING_LOGBACK_ROLLINGPOLICY_MAX_FILE_SIZE: 4MB
  LOGGING_LOGBACK_ROLLINGPOLICY_TOTAL_SIZE_CAP: 4MB

services:
  order-service:
    <<: *service
    build: {context: ., dockerfile: images/Dockerfile, target: order-service}
    image: inlay/order-service
    environment:
      <<: *environment
      LOGGING_FILE_NAME: /logs/order-service.log
      MANAGEMENT_HEALTH_REDIS_ENABLED: "true"
    ports: ["127.0.0.1:${ORDER_SERVICE_PORT:-3000}:3000"]

  client-service:
    <<: *service
    build: {context: ., dockerfile: images/Dockerfile, target: client-service}
    image: inlay/client-service
    environment:
      <<: *environment
      LOGGING_FILE_NAME: /logs/client-service.log
    ports: ["127.0.0.1:${CLIENT_SERVICE_PORT:-3001}:3000"]

  control-plane:
    <<: *inlay
    build: {context: ., dockerfile: images/Dockerfile, target: control-plane}
    image: inlay/control-plane
    command:
      - --role=placement,scheduler,dashboard
      - --healthz-port=8079
      - --override-broadcast-host-port=control-plane:50006
      - --etcd-data-dir=/home/inlay
      - --dashboard-port=${DASHBOARD_PORT:-8081}
      - --compose-services=order-service,client-service
      - --compose-resources-path=/config/resources
      - --compose-logs-folder=/logs
    environment:
      INLAY_DASHBOARD_ZIPKIN_URL: http://zipkin:9411
      # A container that is created again has another address; Java would remember the old one for 30 seconds.
      CONTROL_PLANE_JAVA_OPTIONS: -Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=2
    volumes:
      - ./config/compose:/config:ro
      - logs:/logs:ro
      - scheduler:/home/inlay
    mem_limit: 512m
    healthcheck:
      <<: *healthcheck
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8079/healthz"]
    ports: ["127.0.0.1:${DASHBOARD_PORT:-8081}:${DASHBOARD_PORT:-8081}"]

  redis:
    image: redis:7-alpine
    command: ["redis-server", "--appendonly", "yes", "--save", ""]
    restart: unless-stopped
    read_only: true
    volumes: ["redis:/data"]
    networks: [inlay]
    healthcheck:
      <<: *healthcheck
      test: ["CMD", "redis-cli", "ping"]

  zipkin:
    image: openzipkin/zipkin-slim:3
    restart: unless-stopped
    environment:
      # The default is 500,000, whatever the heap: this image has 160 MB, and exits when that is full.
      MEM_MAX_SPANS: "50000"
    networks: [inlay]
    ports: ["127.0.0.1:${ZIPKIN_PORT:-9411}:9411"]
    # The image brings a health check of its own.

networks:
  inlay: {}

volumes:
  registry: {}
  redis: {}
  scheduler: {}
  logs:
    driver_opts: {type: tmpfs, device: tmpfs, o: "uid=10001,gid=10001,size=32m"}
