# Defaults of all services. Every other property source takes precedence; see docs/configuration.md.

spring:
  main:
    banner-mode: "off"
    log-startup-info: false
  # No requests are served from the class path.
  web.resources.add-mappings: false

server:
  # The service has stopped by then, and only probes are in flight.
  shutdown: immediate

management:
  endpoints.web.exposure.include: >-
    health, info, metrics, prometheus, loggers, threaddump, env, configprops, ${myriad.actuator.endpoints:health}
  endpoint:
    health:
      show-details: always
      validate-group-membership: false
      group:
        liveness.include: livenessState
        readiness.exclude: livenessState
    # Available as soon as it is exposed.
    heapdump.access: read-only
    # SecretMasking decides which values are shown.
    env.show-values: always
    configprops.show-values: always
  # Readiness is defined by each service.
  health.defaults.enabled: false
  metrics:
    use-global-registry: false
    # Meters of Spring's own threads and requests would appear among the service's on /metrics.
    enable:
      application: false
      disk: false
      executor: false
  observations.enable.http.server.requests: false

logging:
  config: ${logback.configurationFile:}
  pattern.console: >-
    %d{"yyyy-MM-dd'T'HH:mm:ss.SSS'Z'",UTC} %-5p %-12service %logger{0}: %escape(%m%replace( %kvp){'^ $',''}%n%ex){}%nopex%n
  charset.console: UTF-8
  # Services log while they shut down.
  register-shutdown-hook: false
  level:
    root: warn
    io.myriad: info
    # These warn about every failed startup, which the service reports in one line.
    org.springframework.boot.web.server.reactive.context: error
    org.springframework.boot.web.context.reactive: error
    org.springframework.context.annotation: error
    org.springframework.context.support: error
