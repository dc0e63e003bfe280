#!/usr/bin/env bash
# Makes stand-ins for the public images with Java 25, for an engine that cannot pull them.
# usage: java_image.sh JDK     the home folder of a JDK 25
set -euo pipefail

# With the files that its links refer to, such as the trusted certificates.
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cp -rL "$1/." "$folder/jdk" 2>/dev/null || : # It may have dangling links.
docker build -t eclipse-temurin:25-jdk -t eclipse-temurin:25-jre -f - "$folder" <<'END'
FROM debian:bookworm-slim
COPY jdk /opt/java/openjdk
ENV JAVA_HOME=/opt/java/openjdk PATH=/opt/java/openjdk/bin:$PATH LANG=C.UTF-8
END
