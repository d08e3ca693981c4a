# Sourced by the scripts in this directory. Changes to the root of the repository.
set -eu
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
bin=${JAVA_HOME:+$JAVA_HOME/bin/} # where java and javac are
launcher= # a command that runs the JVM; a script may set it

# build MODULE PHASE: runs Maven up to that phase if a source is newer than the last build, and sets classpath.
# NGRID_CLASSES: a directory of classes that override those of the build.
build() {
  local list=itests/$1/target/classpath
  if [ ! -f "$list" ] || [ -n "$(find pom.xml bundles itests -name target -prune -o -name node_modules -prune -o \
      \( -name pom.xml -o -path '*/src/main/*' \) -newer "$list" -print -quit)" ]; then
    ./mvnw -q -B -Pci -DskipTests "$2" -pl "itests/$1" -am
    touch "$list"
  fi
  classpath=${NGRID_CLASSES:+$NGRID_CLASSES:}itests/$1/target/classes:$(cat "$list")
}

# start LOG_LEVEL ARGUMENT...: executes a JVM with that classpath.
# NGRID_JVM: additional JVM options, such as an agent. NGRID_LOG: overrides the log level.
start() {
  local level=${NGRID_LOG:-$1}
  shift
  # shellcheck disable=SC2086 # several options
  exec $launcher "${bin}java" ${NGRID_JVM:-} -Dorg.slf4j.simpleLogger.defaultLogLevel="$level" -cp "$classpath" "$@"
}
