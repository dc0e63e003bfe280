#!/bin/sh
# Runs Maven, and ends with one line that says whether it has succeeded and how many tests have run.
# usage: with-totals.sh COMMAND...
set -u

# Each JVM with tests appends a line to this file: see ResultLine.
INLAY_TEST_TOTALS=$(mktemp) || exit
export INLAY_TEST_TOTALS
trap 'rm -f "$INLAY_TEST_TOTALS"' EXIT
# Ctrl-C ends Maven, and this script after it.
trap : INT

"$@"
status=$?
if [ $status -eq 0 ]; then outcome=SUCCESS; else outcome=FAILURE; fi
awk -v outcome=$outcome '
  { passed += $1; failed += $2; skipped += $3 }
  END { printf "%s: %d passed, %d failed, %d skipped\n", outcome, passed, failed, skipped }' "$INLAY_TEST_TOTALS"
exit $status
