# The scheduler.
#
# `docker compose build` builds all images, after ./mvnw -DskipTests package. This one alone, from the root of the repository:
#
#   docker build -f docker/scheduler.Dockerfile -t myriad/scheduler:0.1.0-SNAPSHOT .
#
# The base image needs a Java 25 runtime on its PATH and a bash; any will do where nothing can be pulled.
ARG BASE_IMAGE=eclipse-temurin:25-jre
FROM ${BASE_IMAGE}

# The same for every service, so that their images share this layer.
COPY all-in-one/target/lib/ all-in-one/target/all-in-one-*.jar /opt/myriad/lib/
COPY docker/bin/ /usr/local/bin/
# Used in a pod only: publishes the leader to the cluster that runs the pod.
COPY libs/leader-starter/target/lib/ libs/leader-starter/target/leader-starter-*.jar /opt/myriad/leader-publisher/

USER 10001:10001
EXPOSE 10259
ENTRYPOINT ["myriad-service", "io.myriad.scheduler.SchedulerApplication"]
