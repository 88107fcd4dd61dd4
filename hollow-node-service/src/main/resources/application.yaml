# Each flag is a property below myriad.hollow-nodes, with its default in flags.txt. The defaults of the Actuator and of
# logging are in the starter's service-defaults.yaml. See docs/configuration.md.

spring:
  application:
    name: hollow-nodes

myriad:
  actuator:
    # Exposed by default, in addition to the endpoints that all services have.
    endpoints: nodes
