# Each flag is a property below myriad.dashboard, with its default in flags.txt. The defaults of the Actuator and of
# logging are in the starter's service-defaults.yaml. See docs/configuration.md.

spring:
  application:
    name: dashboard
