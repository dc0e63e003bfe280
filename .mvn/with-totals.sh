#!/bin/sh
# Runs Maven, and ends with one line that says whether it has succeeded and how many tests have run.
# usage: with-totals.sh COMMAND...
set -u

# Each JVM with tests appends a line to this file: see Totals.java.
INLAY_TEST_TOTALS=$(mktemp) || exit
export INLAY_TEST_TOTALS
trap 'rm -f "$INLAY_TEST_TOTALS"' EXIT

# Only while its command runs in the background can a script pass a signal on. But there SIGINT is ignored, which tests need, and
# only GNU's env can undo that.
if env --default-signal=INT true 2>/dev/null; then
  env --default-signal=INT,QUIT "$@" &
  maven=$!
  trap 'kill "$maven" 2>/dev/null; wait "$maven"' HUP INT TERM
  wait "$maven"
  status=$?
else
  trap : INT
  "$@"
  status=$?
fi
if [ $status -eq 0 ]; then outcome=SUCCESS; else outcome=FAILURE; fi
awk -v outcome=$outcome '
  /^#/ { print substr($0, 2); next }
  { passed += $1; failed += $2; skipped += $3 }
  END { printf "%s: %d passed, %d failed, %d skipped\n", outcome, passed, failed, skipped }' "$INLAY_TEST_TOTALS"
exit $status
