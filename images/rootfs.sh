#!/usr/bin/env bash
# Lays out the file systems of the images without Docker. Their programs run as user 10001.
#
# usage: rootfs.sh control-plane FOLDER   commands: /operator, /injector, /placement, /scheduler, /sentry, or /control-plane
#                                         with --role for several in one process
#        rootfs.sh sidecar FOLDER         command: /daprd
#        rootfs.sh java FOLDER JAR        a packaged Spring Boot application; command:
#                                         /opt/java/bin/java -XX:SharedArchiveFile=/app/service.jsa -jar /app/service.jar
#        rootfs.sh redis FOLDER           command: redis-server --bind 0.0.0.0 --protected-mode no
#
# Needs root, debootstrap, and except for redis a JDK. Debian is installed once into CACHE.
# settings: SUITE (bookworm), MIRROR (debootstrap's own), CACHE (~/.cache/inlay-rootfs)
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
suite=${SUITE:-bookworm}
cache=${CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/inlay-rootfs}
user=10001

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

usage() {
  fail 'usage: rootfs.sh control-plane|sidecar|redis FOLDER | rootfs.sh java FOLDER JAR'
}

# debian NAME PACKAGE     prints the folder of the cache with a Debian that has the package
debian() {
  local base=$cache/$suite-$1
  if [ ! -d "$base" ]; then
    mkdir -p "$cache"
    rm -rf "$base.tmp"
    echo "Making $base (once, some minutes)…" >&2
    debootstrap --variant=minbase --include="$2" "$suite" "$base.tmp" ${MIRROR:+"$MIRROR"} >"$base.log" 2>&1 ||
      fail "debootstrap failed; its log: $base.log"
    rm -rf "$base.tmp"/var/cache/apt/* "$base.tmp"/var/lib/apt/lists/* "$base.tmp"/usr/share/{doc,man,info,locale} \
      "$base.tmp"/var/log/*
    mv "$base.tmp" "$base"
  fi
  printf '%s' "$base"
}

# within ROOT SOURCE SCRIPT ARGUMENT     runs a script of this folder in ROOT, which has the folder SOURCE as /build
within() {
  mkdir -p "$1/build"
  # The mounts end with the process. Java takes random numbers from /dev.
  PATH=/opt/java/bin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 unshare --mount sh -euc '
    root=$0 source=$1 script=$2
    shift 2
    mount -t proc proc "$root/proc"
    mount --bind /dev "$root/dev"
    mount -t tmpfs tmpfs "$root/tmp"
    mount --bind "$source" "$root/build"
    exec chroot "$root" sh -c "$script" "$@"' "$1" "$2" "$(cat "$here/$3")" "$3" "$4"
  rmdir "$1/build"
}

# java_program FOLDER JAR
java_program() {
  [ -f "$2" ] || fail "$2 is not there. Build it with ./mvnw package -DskipTests first."
  command -v jlink >/dev/null || fail 'rootfs.sh needs the jlink of a JDK 25 or later on the PATH.'
  within "$(debian minimal base-files)" "$1" system.sh /build
  mkdir "$1/opt"
  "$here/java.sh" "$1/opt/java"
  within "$1" "$(dirname "$(readlink -f "$2")")" program.sh "/build/$(basename "$2")"
}

# own_program FOLDER MODULE     neither ./mvnw verify nor ./inlay makes all that an image needs
own_program() {
  local files=$here/../$2/target/inlay-$2
  [ -f "$files.classlist" ] || (cd "$here/.." && ./mvnw -B package -Dmaven.test.skip=true -pl "$2" -am)
  java_program "$1" "$files.jar"
}

redis() {
  cp -a "$(debian redis redis-server)/." "$1/"
  echo "inlay:x:$user:" >>"$1/etc/group"
  echo "inlay:x:$user:$user::/:/usr/sbin/nologin" >>"$1/etc/passwd"
  install -d -o $user -g $user "$1/data"
}

[ $# -ge 2 ] || usage
[ "$(id -u)" -eq 0 ] || fail 'rootfs.sh needs root: it makes files of several owners.'
command -v debootstrap >/dev/null || fail 'rootfs.sh needs debootstrap (apt-get install debootstrap).'
kind=$1 folder=$2
[ -z "$(ls -A "$folder" 2>/dev/null)" ] || fail "$folder is not empty (expected: a new or empty folder)"
mkdir -p "$folder"

case $kind:$# in
control-plane:2) own_program "$folder" control-plane ;;
sidecar:2) own_program "$folder" sidecar ;;
java:3) java_program "$folder" "$3" ;;
redis:2) redis "$folder" ;;
*) usage ;;
esac
