# The profile of Compose and the chart: the management port also listens on the container's address, with TLS, for clients
# whose certificate has one of the groups. On the loopback address it stays plain HTTP.

myriad.management:
  address: ${HOSTNAME}
  pki: /pki
  client-groups: system:monitoring, system:masters
  admin-group-file: ${myriad.management.pki}/admin-group
  plain-loopback: true

server:
  address: ${myriad.management.address}
  ssl:
    bundle: management
    client-auth: need

spring.ssl.bundle.pem.management:
  reload-on-update: true
  keystore:
    certificate: file:${myriad.management.pki}/component.crt
    private-key: file:${myriad.management.pki}/component.key
  truststore.certificate: file:${myriad.management.pki}/ca.crt
