# The store: etcd's API.
#
# `docker compose build` builds all images, after ./mvnw -DskipTests package. This one alone, from the root of the repository:
#
#   docker build -f docker/store.Dockerfile -t myriad/store:0.1.0-SNAPSHOT .
#
# The base image needs a Java 25 runtime on its PATH and a bash; any will do where nothing can be pulled.
ARG BASE_IMAGE=eclipse-temurin:25-jre

FROM ${BASE_IMAGE} AS extracted
COPY store-service/target/store-service-*-exec.jar /tmp/service.jar
RUN java -Djarmode=tools -jar /tmp/service.jar extract --destination /opt/myriad

FROM ${BASE_IMAGE}
COPY --from=extracted /opt/myriad/ /opt/myriad/
COPY docker/bin/ /usr/local/bin/
RUN mkdir -p /var/lib/myriad && chown 10001:10001 /var/lib/myriad

USER 10001:10001
EXPOSE 2379 2380 2381
ENTRYPOINT ["myriad-service", "io.myriad.store.StoreApplication"]
