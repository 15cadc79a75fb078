# Tidemark in a container. From the repository's root:
#
#   docker build -t tidemark -f docker/Dockerfile .
#
# builds everything from the sources. With --build-arg DISTRIBUTION=built it takes the distribution
# that ./tidemark or mvn package has built in cluster-tools/target/tidemark, and needs no network.
# For another architecture: docker buildx build --platform linux/amd64,linux/arm64 ...

ARG DISTRIBUTION=sources

# ---- The distribution, the same for every architecture ----

FROM --platform=$BUILDPLATFORM maven:3.10-eclipse-temurin-25 AS sources
ARG REVISION=unknown
WORKDIR /sources
COPY pom.xml tidemark ./
COPY packaging packaging
COPY statemachine statemachine
COPY node node
COPY http-api http-api
COPY server server
COPY clients/java clients/java
COPY cluster-tools/pom.xml cluster-tools/
COPY cluster-tools/src cluster-tools/src
# Maven needs all modules to be present, even those that it does not build.
COPY clients/spring-boot-starter/pom.xml clients/spring-boot-starter/
COPY clients/spring-boot-3-tests/pom.xml clients/spring-boot-3-tests/
COPY integration-tests/pom.xml integration-tests/
COPY jepsen-tests/pom.xml jepsen-tests/
COPY benchmarks/pom.xml benchmarks/
RUN --mount=type=cache,target=/root/.m2 \
    mvn -q -B -ntp -pl cluster-tools -am -DskipTests -Dmaven.test.skip=true -Dgit.commit.id.abbrev=$REVISION package \
    && mv cluster-tools/target/tidemark /distribution

FROM scratch AS built
COPY cluster-tools/target/tidemark /distribution

FROM ${DISTRIBUTION} AS distribution

# ---- A minimal Java runtime and the AOT cache ----

FROM eclipse-temurin:25-jdk AS image
COPY --from=distribution /distribution /opt/tidemark
COPY docker/conf docker/pack packaging/own-runtime /pack/
RUN sh /pack/pack

# ---- The final image: the C and C++ libraries, and no shell ----

FROM gcr.io/distroless/cc-debian13:nonroot
ARG VERSION=1.5.0
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Tidemark" \
      org.opencontainers.image.description="A self-contained cluster that hands out unique IDs" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$REVISION"
COPY --from=image /opt/tidemark /opt/tidemark
COPY --from=image --chown=65532:65532 /pack/volume /var/lib/tidemark
# A node records here that its volume belongs to a cluster.
COPY --from=image --chown=65532:65532 /pack/volume /var/lib/tidemark-state
# The Compose files store their keys here.
COPY --from=image --chown=65532:65532 /pack/volume /run/tidemark
COPY --from=image --chown=65532:65532 /pack/volume /run/tidemark-master
# For an archive in a directory, and for the file of a restore.
COPY --from=image --chown=65532:65532 /pack/volume /archive
COPY --from=image --chown=65532:65532 /pack/volume /restore
# The launcher script, which the image doesn't use, explains the locale, MALLOC_ARENA_MAX and ROCKSDB_MUSL_LIBC.
ENV PATH=/opt/tidemark \
    LANG=C.UTF-8 \
    MALLOC_ARENA_MAX=2 \
    ROCKSDB_MUSL_LIBC=false \
    STATE_DIRECTORY=/var/lib/tidemark-state \
    TIDEMARK_DATA_DIR=/var/lib/tidemark/node \
    TIDEMARK_HTTP=0.0.0.0:8080 \
    TIDEMARK_RAFT=0.0.0.0:7400
USER 65532:65532
VOLUME /var/lib/tidemark
EXPOSE 8080 7400
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=10s --start-period=60s --retries=3 \
  CMD ["/opt/tidemark/runtime/bin/java", "@/opt/tidemark/conf/probe", "liveness"]
ENTRYPOINT ["/opt/tidemark/runtime/bin/java", "@/opt/tidemark/conf/server", "-jar", "/opt/tidemark/tidemark"]
CMD ["server"]
