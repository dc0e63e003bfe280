#!/bin/sh
# Makes a Java runtime of the modules that Inlay's programs use, from the JDK whose jlink is on the PATH.
# usage: java.sh FOLDER     FOLDER must not exist
set -eu
# What jdeps finds in the programs; ImageModulesTests compares it.
used=java.base,java.compiler,java.desktop,java.instrument,java.naming,java.net.http,java.prefs,java.scripting
used=$used,java.security.jgss,java.security.sasl,java.sql,jdk.httpserver,jdk.jfr,jdk.management,jdk.net,jdk.unsupported
# What the JDK loads by name: names from DNS. jcmd is for people who look into a container.
loaded=jdk.naming.dns,jdk.jcmd
# The libraries for graphics would need others that the images do not have; of java.desktop, Spring uses java.beans.
exec jlink --add-modules "$used,$loaded" --exclude-files='/java.desktop/lib/*.so' \
  --strip-java-debug-attributes --no-header-files --no-man-pages --compress=zip-6 \
  --output "${1:?usage: java.sh FOLDER}"
