# Each flag is a property below myriad.apiserver, with its default in flags.txt. The defaults of the Actuator and of
# logging are in the starter's service-defaults.yaml. See docs/configuration.md.

spring:
  application:
    name: apiserver

myriad:
  actuator:
    # Exposed by default, in addition to the endpoints that all services have.
    endpoints: watchcaches, clients

logging:
  level:
    # gRPC sets TCP options on every socket, and this warns about the Unix socket of a KMS plugin.
    io.netty.bootstrap.Bootstrap: error
