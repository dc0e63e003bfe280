# All images of Inlay, a target for each. docker-bake.hcl builds them.

FROM eclipse-temurin:25-jdk AS java
COPY images/java.sh /
# Not in /opt/java: this image has its JDK there.
RUN /java.sh /runtime

FROM debian:bookworm-slim AS system
COPY images/system.sh /
RUN /system.sh /system

FROM scratch AS base
COPY --from=system /system /
COPY --from=java /runtime /opt/java
ENV PATH=/opt/java/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8

FROM eclipse-temurin:25-jdk AS build
WORKDIR /src
COPY . .
# The version of the programs; empty for that of pom.xml.
ARG REVISION=""
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    ./mvnw -B -ntp -Dmaven.test.skip=true ${REVISION:+"-Drevision=$REVISION"} \
    -pl control-plane,sidecar,order-service,client-service -am package

FROM base AS control-plane
RUN --mount=type=tmpfs,target=/tmp --mount=from=build,source=/src,target=/src \
    /src/images/program.sh /src/control-plane/target/inlay-control-plane.jar
# Its servers then listen on all addresses by default, instead of loopback.
ENV INLAY_CONTAINER=true
USER 10001:10001
ENTRYPOINT ["/control-plane"]

FROM base AS daprd
RUN --mount=type=tmpfs,target=/tmp --mount=from=build,source=/src,target=/src \
    /src/images/program.sh /src/sidecar/target/inlay-sidecar.jar
USER 10001:10001
ENTRYPOINT ["/daprd"]

FROM base AS service
ENV HOME=/home/inlay
ENTRYPOINT ["java", "-XX:SharedArchiveFile=/app/service.jsa", "-XX:MaxRAMPercentage=70", "-XX:+ExitOnOutOfMemoryError", "-jar", "/app/service.jar"]

FROM service AS order-service
RUN --mount=type=tmpfs,target=/tmp --mount=from=build,source=/src,target=/src \
    /src/images/program.sh /src/order-service/target/order-service.jar
USER 10001:10001

FROM service AS client-service
RUN --mount=type=tmpfs,target=/tmp --mount=from=build,source=/src,target=/src \
    /src/images/program.sh /src/client-service/target/client-service.jar
USER 10001:10001
