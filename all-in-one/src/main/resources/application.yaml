# The process has one Actuator and one logging system. The other defaults are in the starter's service-defaults.yaml.

spring:
  application:
    name: all-in-one
  main:
    # "none" starts no Actuator, and ignores the management ports of the services.
    web-application-type: reactive

myriad:
  actuator:
    endpoints: raft, watchcaches, clients, workqueues, schedulingqueue, nodes

management:
  # On the management port of a service, /actuator/health/readiness is its group.
  endpoint.health.group:
    store-readiness.include: readinessState, store
    apiserver-readiness.include: readinessState, apiserver
    controller-readiness.include: readinessState, controllers
    scheduler-readiness.include: readinessState, scheduler
    hollow-nodes-readiness.include: readinessState, nodes

# The reasons are in the application.yaml of the store and of the API server.
logging:
  level:
    com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage: error
    io.lettuce: error
    io.netty.bootstrap.Bootstrap: error
