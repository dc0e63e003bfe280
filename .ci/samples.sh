#!/usr/bin/env bash
# Types the README's first command, waits until the samples have persisted an order, and stops them. No JVM may warn.
# usage: samples.sh FOLDER     an empty folder, which replaces the home folder, so that no order of an earlier run is found
set -euo pipefail
log=$1/output.txt
# The command may have to build the programs first.
deadline=$((SECONDS + 900))

fail() {
  tail -n 100 "$log"
  echo "$1"
  exit 1
}

touch "$1/started"
MAVEN_USER_HOME=${MAVEN_USER_HOME:-$HOME/.m2} HOME=$1 ./inlay run -f . >"$log" 2>&1 </dev/null &
run=$!
trap 'kill $run 2>/dev/null || true' EXIT
until grep -s -m 1 'Successfully persisted state for Order ID' "$log"; do
  kill -0 $run 2>/dev/null || fail 'The samples have ended without an order.'
  [ $SECONDS -lt $deadline ] || fail 'The samples have persisted no order in time.'
  sleep 1
done
python3 -c 'import http.client as h; c = h.HTTPConnection("localhost", 3000, timeout=60); c.request("GET", "/order"); print(c.getresponse().read().decode())' |
  grep '"orderId":[1-9]' || fail 'order-service does not return the order.'
kill $run
wait $run || fail 'The samples did not stop cleanly.'

# Warnings about native access and sun.misc.Unsafe, about options, and those of the JVM's own log, such as of class archives. The control
# plane and the build write to files.
logs=("$log" "$1/.inlay/control-plane.log")
build_log=cli/target/inlay-build.log
[ ! "$build_log" -nt "$1/started" ] || logs+=("$build_log")
output=$(cat "${logs[@]}")
if grep -E 'WARNING: |VM warning: |\[(warning|error) *\]\[' <<<"$output"; then
  echo 'A JVM has printed a warning.'
  exit 1
fi
