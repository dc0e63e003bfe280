spring:
  application:
    name: order-service
  main:
    banner-mode: "off"
  reactor:
    # Log lines contain the ids of their trace.
    context-propagation: auto
    netty:
      # The web server has finished its requests by then.
      shutdown-quiet-period: 0s
  # With spring.data.redis.host, orders are stored in that Redis; without, in a file.
  # Several instances need inlay.cluster.store: redis, or a DataSource for PostgreSQL.
  data:
    redis:
      repositories:
        enabled: false
  jackson:
    deserialization:
      fail-on-trailing-tokens: true
  webflux:
    problemdetails:
      enabled: true

inlay:
  state:
    # Each order that is stored is also published, in the same transaction.
    metadata:
      outboxPublishPubsub: pubsub
      outboxPublishTopic: orders.placed

server:
  port: ${APP_PORT:3000}

management:
  endpoint:
    health:
      probes:
        enabled: true
  health:
    # Without a Redis, Spring Boot would probe localhost and report DOWN. docker-compose.yml enables it.
    redis:
      enabled: false
  # Disabled by default. Where a Zipkin server is available, environment variables enable tracing.
  tracing:
    sampling:
      probability: 0
