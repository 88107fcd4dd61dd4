# The controllers.
#
# `docker compose build` builds all images, after ./mvnw -DskipTests package. This one alone, from the root of the repository:
#
#   docker build -f docker/controller.Dockerfile -t myriad/controller:0.1.0-SNAPSHOT .
#
# The base image needs a Java 25 runtime on its PATH and a bash; any will do where nothing can be pulled.
ARG BASE_IMAGE=eclipse-temurin:25-jre

FROM ${BASE_IMAGE} AS extracted
COPY controller-service/target/controller-service-*-exec.jar /tmp/service.jar
RUN java -Djarmode=tools -jar /tmp/service.jar extract --destination /opt/myriad

FROM ${BASE_IMAGE}
COPY --from=extracted /opt/myriad/ /opt/myriad/
COPY docker/bin/ /usr/local/bin/

USER 10001:10001
EXPOSE 10257
ENTRYPOINT ["myriad-service", "io.myriad.controller.ControllerApplication"]
