# What the launchers of a checkout and of the archive share. POSIX sh. The caller defines root_of.

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

# --- the JDK -----------------------------------------------------------------

oldest_java=25

# The major version of the Java in a home folder, 0 if there is none. Its release file is read, because asking the JVM
# itself takes longer than the rest of this script.
major_of() {
  version=
  if [ -x "$1/bin/java" ] && [ -r "$1/release" ]; then
    version=$(sed -n 's/^JAVA_VERSION="\(.*\)".*/\1/p' "$1/release")
  elif [ -x "$1/bin/java" ]; then
    version=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\(.*\)".*/\1/p')
  fi
  version=${version#1.}
  version=${version%%[!0-9]*}
  printf '%s' "${version:-0}"
}

# The home folder of the java on the PATH.
home_on_path() {
  found=$(command -v java) || return 0
  (cd -P "$(root_of "$found")/.." && pwd -P)
}

is_supported_jdk() {
  [ -n "$1" ] && [ -x "$1/bin/javac" ] && [ "$(major_of "$1")" -ge $oldest_java ]
}

find_jdk() {
  on_path=$(home_on_path)
  if is_supported_jdk "${JAVA_HOME:-}"; then
    # The applications of a template say just java.
    if [ -z "$on_path" ] || [ "$(major_of "$on_path")" -lt $oldest_java ]; then
      PATH=$JAVA_HOME/bin:$PATH
    fi
    return 0
  fi
  # macOS has a stand-in on the PATH; the real one is asked for.
  if [ -x /usr/libexec/java_home ]; then
    on_path=$(/usr/libexec/java_home -v $oldest_java+ 2>/dev/null || printf '%s' "$on_path")
  fi
  if is_supported_jdk "$on_path"; then
    JAVA_HOME=$on_path
    export JAVA_HOME
    return 0
  fi
  fail "Inlay needs a JDK $oldest_java or later, and found none." \
    "  JAVA_HOME  $(describe "${JAVA_HOME:-}")" \
    "  PATH       $(describe "$on_path")" \
    'Install one (for example from https://adoptium.net) and put its bin folder on the PATH or set JAVA_HOME to its folder.'
}

describe() {
  if [ -z "$1" ]; then
    printf 'none'
  elif [ ! -x "$1/bin/java" ]; then
    printf '%s: no bin/java in it' "$1"
  elif [ "$(major_of "$1")" -lt $oldest_java ]; then
    printf '%s: Java %s' "$1" "$(major_of "$1")"
  else
    printf '%s: a Java runtime without the compiler (javac)' "$1"
  fi
}

# --- class archives ----------------------------------------------------------

# has_archive JAR     whether there was an attempt for this JAR in this place with this JDK, or none is possible
has_archive() {
  [ -w "${1%/*}" ] || return 0
  [ -f "${1%.jar}.shared" ] && [ ! "$1" -nt "${1%.jar}.shared" ] && read -r made_for <"${1%.jar}.shared" &&
    [ "$made_for" = "$JAVA_HOME $1" ]
}

# claim_archive JAR     whether this process is to make the missing archive. Others that start at the same time go on without one. The claim
# of a process that was killed ends after ten minutes.
claim_archive() {
  if has_archive "$1"; then return 1; fi
  find "${1%.jar}.claim" -prune -mmin +10 -exec rmdir {} \; 2>/dev/null || :
  mkdir "${1%.jar}.claim" 2>/dev/null
}

# make_archive JAR CLASSES     the classes of this list, parsed and verified once for all starts of this JVM. A program starts
# without it too, so a failure is ignored.
make_archive() {
  unfinished=${1%.jar}.$$.jsa
  {
    "$JAVA_HOME/bin/java" -Xshare:dump -XX:SharedClassListFile="$2" -XX:SharedArchiveFile="$unfinished" \
      -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -Xlog:disable -cp "$1" &&
      mv -f "$unfinished" "${1%.jar}.jsa"
  } >/dev/null 2>&1 </dev/null || :
  rm -f "$unfinished"
  printf '%s\n' "$JAVA_HOME $1" >"${1%.jar}.shared"
  rmdir "${1%.jar}.claim" 2>/dev/null || :
}

# make_cli_archive JAR     TrainingRun uses the classes of list, invoke and run. An archive made at its exit would lack picocli,
# whose class files have an old format.
make_cli_archive() {
  classes=${1%.jar}.$$.classlist
  printf 'version: 1\napps: [{appDirPath: ., command: ["true"], appLogDestination: console, sidecar: false}]\n' |
    "$JAVA_HOME/bin/java" -XX:DumpLoadedClassList="$classes" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:disable \
      -cp "$1" dev.inlay.cli.TrainingRun >/dev/null 2>&1 || :
  make_archive "$1" "$classes"
  rm -f "$classes"
}

# --- the start ---------------------------------------------------------------

# start_cli JAR CONTROL_PLANE SIDECAR CHECKOUT ARGUMENT...     CHECKOUT is empty if there is nothing to build
start_cli() {
  jar=$1 control_plane=$2 sidecar=$3 checkout=$4
  shift 4
  # In an ASCII locale Java replaces all other characters of arguments and paths. Applications get the user's LC_ALL back.
  user_lc_all=${LC_ALL:-}
  case $(locale charmap 2>/dev/null) in
  ANSI_X3.4-1968 | US-ASCII | ASCII | '') export LC_ALL=C.UTF-8 ;;
  esac
  if claim_archive "$jar"; then make_cli_archive "$jar"; fi
  terminal=false
  if [ -t 1 ]; then terminal=true; fi
  exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto --enable-native-access=ALL-UNNAMED \
    -XX:SharedArchiveFile="${jar%.jar}.jsa" -Xlog:disable -Xlog:all=error:stderr -Xlog:cds=off:stderr \
    "-Dinlay.user-lc-all=$user_lc_all" "-Dinlay.terminal=$terminal" "-Dinlay.control-plane=$control_plane" \
    "-Dinlay.sidecar=$sidecar" "-Dinlay.checkout=$checkout" -jar "$jar" "$@"
}
