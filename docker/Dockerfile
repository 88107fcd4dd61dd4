# All images, built from the sources. `docker compose build` builds them; for one of them, run this in the root of the repository:
#
#   docker build --file docker/Dockerfile --target store --tag myriad/store .
#
# The targets are store, apiserver, controller, scheduler, hollow-nodes, dashboard and cli. docs/compose.md describes the arguments.

# A tag without a distribution moves to each new Ubuntu, whose basic commands may be other programs.
# Needs a JDK 25 and tar.
ARG BUILD_IMAGE=eclipse-temurin:25-jdk-noble
# Needs a Java 25 runtime on its PATH, and bash.
ARG BASE_IMAGE=eclipse-temurin:25-jre-noble

# Jars are the same for all platforms, so they are built without emulation.
FROM --platform=$BUILDPLATFORM ${BUILD_IMAGE} AS build
ARG MVNW_REPOURL
# For /version and /actuator/info.
ARG MYRIAD_COMMIT
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/root/.m2 --mount=type=secret,id=maven-settings sh docker/build-layers /out

FROM ${BASE_IMAGE} AS base
LABEL org.opencontainers.image.title=Myriad org.opencontainers.image.description="A Kubernetes control plane for ten thousand nodes"

FROM base AS cli
COPY --chmod=755 docker/cli/ /usr/local/bin/
COPY --chmod=644 docker/haproxy.cfg /opt/
COPY --from=build /out/cli/ /opt/myriad/
# A new volume takes the owner of the directory that it is mounted over.
RUN set -- /pki /backups /prometheus /keys/store /keys/apiserver /keys/controller /keys/scheduler /keys/hollow-nodes /keys/dashboard \
    /keys/load-balancer /keys/prometheus /keys/grafana \
    && mkdir -p "$@" && chown 10001:10001 "$@"
USER 10001:10001
ENTRYPOINT ["myriad"]

FROM base AS service
COPY --chmod=755 docker/bin/ /usr/local/bin/

FROM service AS store
RUN mkdir -p /var/lib/myriad && chown 10001:10001 /var/lib/myriad
COPY --from=build /out/store/dependencies/ /opt/myriad/
COPY --from=build /out/store/application/ /opt/myriad/
RUN myriad-record io.myriad.store.StoreApplication
USER 10001:10001
EXPOSE 2379 2380 2381 8081
ENTRYPOINT ["myriad-service", "io.myriad.store.StoreApplication"]

FROM service AS apiserver
COPY --from=build /out/apiserver/dependencies/ /opt/myriad/
COPY --from=build /out/apiserver/application/ /opt/myriad/
RUN myriad-record io.myriad.apiserver.ApiserverApplication
USER 10001:10001
EXPOSE 6443 8082
ENTRYPOINT ["myriad-service", "io.myriad.apiserver.ApiserverApplication"]

FROM service AS controller
COPY --from=build /out/controller/dependencies/ /opt/myriad/
COPY --from=build /out/controller/application/ /opt/myriad/
RUN myriad-record io.myriad.controller.ControllerApplication
USER 10001:10001
EXPOSE 10257 8083
ENTRYPOINT ["myriad-service", "io.myriad.controller.ControllerApplication"]

FROM service AS scheduler
COPY --from=build /out/scheduler/dependencies/ /opt/myriad/
COPY --from=build /out/scheduler/application/ /opt/myriad/
RUN myriad-record io.myriad.scheduler.SchedulerApplication
USER 10001:10001
EXPOSE 10259 8084
ENTRYPOINT ["myriad-service", "io.myriad.scheduler.SchedulerApplication"]

FROM service AS hollow-nodes
COPY --from=build /out/hollow-nodes/dependencies/ /opt/myriad/
COPY --from=build /out/hollow-nodes/application/ /opt/myriad/
RUN myriad-record io.myriad.hollow.HollowNodeApplication
USER 10001:10001
EXPOSE 10250 8085
ENTRYPOINT ["myriad-service", "io.myriad.hollow.HollowNodeApplication"]

FROM service AS dashboard
COPY --from=build /out/dashboard/dependencies/ /opt/myriad/
COPY --from=build /out/dashboard/application/ /opt/myriad/
RUN myriad-record io.myriad.dashboard.DashboardApplication
USER 10001:10001
EXPOSE 8480
ENTRYPOINT ["myriad-service", "io.myriad.dashboard.DashboardApplication"]
