
# Added by NGrid. Only the node may load an agent, because a second JVM fails if the agent's port is taken.
setupToolOptions() {
    case "${PROGNAME} $1 ${KARAF_SCRIPT}" in
        'karaf status '* | 'karaf stop '* | *' ngrid-demo') ;;
        'karaf '*) return ;;
    esac
    ngrid_unwanted='-javaagent:|-agentlib:|-agentpath:|-Xrun|-Dcom\.sun\.management\.'
    # With this variable, a script replaces the node's heap, collector and log of collections.
    [ -z "${KARAF_TOOL_OPTS}" ] || ngrid_unwanted="${ngrid_unwanted}|-X"
    for ngrid_variable in JAVA_OPTS EXTRA_JAVA_OPTS KARAF_SYSTEM_OPTS KARAF_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS; do
        eval "ngrid_options=\${${ngrid_variable}}"
        [ -n "${ngrid_options}" ] || continue
        ngrid_options=$(printf ' %s\n' "${ngrid_options}" | sed -E "s/(^|[[:space:]])(${ngrid_unwanted})[^[:space:]]*//g")
        eval "${ngrid_variable}=\${ngrid_options}"
    done
    EXTRA_JAVA_OPTS="${EXTRA_JAVA_OPTS} ${KARAF_TOOL_OPTS}"
}
