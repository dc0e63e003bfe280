spring:
  application:
    name: client-service
  main:
    banner-mode: "off"
  reactor:
    # Log lines contain the ids of their trace.
    context-propagation: auto
    netty:
      # The web server has finished its requests by then.
      shutdown-quiet-period: 0s

server:
  port: ${APP_PORT:0}

resilience4j:
  circuitbreaker:
    instances:
      # Opens after five failed orders in a row, and lets one through every three seconds until it succeeds.
      order-service:
        sliding-window-size: 5
        minimum-number-of-calls: 5
        failure-rate-threshold: 100
        wait-duration-in-open-state: 3s
        permitted-number-of-calls-in-half-open-state: 1

management:
  endpoints:
    web:
      exposure:
        include: health, circuitbreakers
  endpoint:
    circuitbreakers:
      # Otherwise any caller could force it open.
      access: read-only
    health:
      probes:
        enabled: true
  # Disabled by default. Where a Zipkin server is available, environment variables enable tracing.
  tracing:
    sampling:
      probability: 0
