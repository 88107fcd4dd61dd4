# Each flag is a property below myriad.store, with its default in flags.txt. The defaults of the Actuator and of
# logging are in the starter's service-defaults.yaml. See docs/configuration.md.

spring:
  application:
    name: store

myriad:
  actuator:
    # Exposed by default, in addition to the endpoints that all services have.
    endpoints: raft

logging:
  level:
    # Warns whenever a member has no snapshot yet, or keeps log entries that a snapshot contains.
    com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage: error
    # Its warnings repeat the errors that the store reports for --value-store.
    io.lettuce: error
