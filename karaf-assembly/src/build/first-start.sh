
# Added by NGrid. Karaf generates the password too, but a bin/client that directly follows bin/start would read the file before that.
generatePassword() (
    ngrid_users=${KARAF_ETC:-${KARAF_BASE:-${DIRNAME}/..}/etc}/users.properties
    grep -qs '^#karaf = GENERATED,' "${ngrid_users}" || return 0
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS
    "${JAVA:-${JAVA_HOME:+${JAVA_HOME}/bin/}java}" -cp "${DIRNAME}/../lib/boot/ngrid-launcher.jar" \
        io.ngrid.launcher.AdminPassword "${ngrid_users}"
)
