#!/usr/bin/env bash
# Makes a stand-in for the image of PostgreSQL that docs/tutorial.md names, for an engine that cannot pull it.
# usage: tutorial_images.sh PREFIX     a conda environment with PostgreSQL 17
set -euo pipefail
prefix=$1

# As in the official image, the user is the superuser and has a database of the same name, and the port opens when both exist.
cat >"$prefix/bin/start" <<'END'
#!/bin/bash
set -e
initdb --no-sync --encoding UTF8 --auth scram-sha-256 --username "$POSTGRES_USER" --pwfile <(echo "$POSTGRES_PASSWORD")
echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
echo "CREATE DATABASE $POSTGRES_USER" | postgres --single postgres
exec postgres -c listen_addresses='*'
END
chmod +x "$prefix/bin/start"

# The programs of an environment work only at its own path.
docker build -t postgres:17 -f - "$prefix" <<END
FROM debian:bookworm-slim
COPY . $prefix
ENV PATH=$prefix/bin:/usr/bin:/bin PGDATA=/tmp/data
USER nobody
STOPSIGNAL SIGINT
ENTRYPOINT ["start"]
END
