#!/bin/sh
# Lays out a program that Maven has packaged, with an archive of the classes that it loads at the start. Runs as root in the
# system of the images, because a JVM reads only archives of its own making. What it leaves in /tmp is not for the image.
# usage: program.sh JAR     a Spring Boot application becomes /app/service.jar; the control plane and the sidecar get their
#                           launchers in /, such as /daprd
set -eu
jar=${1:?usage: program.sh JAR}
work=$(mktemp -d)

# archive JAR CLASSES [OPTION]     makes JAR's archive beside it. The JVM reports an error if its options for modules differ at the start.
archive() {
  java -Xshare:dump -XX:SharedClassListFile="$2" -XX:SharedArchiveFile="${1%.jar}.jsa" -XX:+UseSerialGC \
    ${3:+"$3"} -Xlog:disable -Xlog:all=error:stderr -jar "$1" >/dev/null
}

# A container whose root file system is read-only has no place to unpack native libraries.
native_libraries() {
  case $(uname -m) in
  x86_64) netty=x86_64 sqlite=x86_64 foreign=aarch64 ;;
  aarch64) netty=aarch_64 sqlite=aarch64 foreign=amd64 ;;
  *)
    echo "no native libraries are known for $(uname -m) (expected: x86_64 or aarch64)" >&2
    exit 1
    ;;
  esac
  unzip -q "$1" "org/sqlite/native/Linux/$sqlite/*" -d "$work"
  # 11 means that the jar has none for this processor. Netty then uses NIO.
  unzip -q "$1" "META-INF/native/libnetty_*_$netty.so" -d "$work" || [ $? -eq 11 ]
  mkdir "$2"
  find "$work" -name '*.so' -exec cp {} "$2" \;
  rm -rf "$(dirname "$2")/modules/aes/linux-$foreign"
}

classes=${jar%.jar}.classlist
# The archive is rejected if a jar has another time now, unless that was 0.
if [ -f "$classes" ]; then
  program=/opt/inlay/$(basename "$jar")
  mkdir -p /opt/inlay
  cp -r "$(dirname "$jar")/bin" "$jar" /opt/inlay/
  [ ! -d "$(dirname "$jar")/modules" ] || cp -r "$(dirname "$jar")/modules" /opt/inlay/
  native_libraries "$jar" /opt/inlay/lib
  touch -d @0 "$program"
  ln -s /opt/inlay/bin/* /
  archive "$program" "$classes" --enable-native-access=ALL-UNNAMED
else
  program=/app/service.jar
  java -Djarmode=tools -jar "$jar" extract --destination /app
  mv "/app/$(basename "$jar")" $program
  touch -d @0 $program /app/lib/*
  classes=$work/classlist
  # A start that ends before the first request.
  HOME=$work java -XX:DumpLoadedClassList="$classes" -Dspring.context.exit=onRefresh -jar $program
  # Services of one machine find each other there; a volume that is mounted there takes on its owner.
  mkdir /registry
  chown inlay:inlay /registry
  archive $program "$classes"
fi
