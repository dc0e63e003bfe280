# shellcheck shell=bash disable=SC2154 # .ci/run sources this file, and sets the variables
# Installs what the suites need. Each program has a folder of its own, so that their libraries need not agree.

# A change of a version here installs the programs again.
tools=${XDG_CACHE_HOME:-$HOME/.cache}/inlay/tools/$(git hash-object .ci/servers.sh | cut -c 1-12)

# once NAME COMMAND...     runs a command that fills $tools/NAME, unless it has succeeded on this machine
once() {
  [ ! -f "$tools/$1.installed" ] || return 0
  rm -rf "${tools:?}/$1"
  mkdir -p "$tools"
  quietly "${@:2}" || return
  touch "$tools/$1.installed"
}

# from_conda NAME PACKAGE...
from_conda() {
  once "$1" micromamba create -y -p "$tools/$1" -c conda-forge "${@:2}"
}

given_servers=${TEST_SERVERS:-}

# server from_conda|once NAME ARGUMENT...     for the tests that search TEST_SERVERS, unless the caller has set that variable
server() {
  [ -z "$given_servers" ] || return 0
  "$@"
  export TEST_SERVERS=${TEST_SERVERS:+$TEST_SERVERS:}$tools/$2/bin
}

install_chromium() { install chromium chromium-driver; }
install_gradle() { from_conda gradle gradle=9; }
install_mariadb() { install mariadb-server-core mariadb-client-core; }
install_mongodb() { server from_conda mongodb mongodb=8.3; }
install_mosquitto() { install mosquitto; }
# The oldest line that the documentation promises.
install_mysql() { server from_conda mysql mysql-server=8.0; }
install_pgbouncer() { install pgbouncer; }
install_seaweedfs() { server from_conda seaweedfs seaweedfs=4.18; }
install_vault() { server from_conda vault vault=2.0; }

# Debian has only RabbitMQ 3.
install_rabbitmq() {
  [ -z "${RABBITMQ_SERVER:-}" ] || return 0
  from_conda rabbitmq rabbitmq-server=4.2
  export RABBITMQ_SERVER=$tools/rabbitmq/bin/rabbitmq-server
}

install_llama() {
  server from_conda llama 'llama.cpp=9222=cpu*'
  quietly .ci/language_model.py
}

install_azurite() {
  server from_conda node nodejs=26
  server once azurite env "PATH=$tools/node/bin:$PATH" npm install --global --prefix "$tools/azurite" --ignore-scripts azurite@3.38.0
}

install_moto() {
  server once moto create_moto
}

create_moto() {
  python3 -m venv "$tools/moto" && "$tools/moto/bin/pip" install 'moto[dynamodb]==5.2.7' flask==3.1.3 flask-cors==6.1.0
}
