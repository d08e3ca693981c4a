package io.ngrid.shell;

import io.ngrid.spi.admin.Operations;
import java.io.IOException;
import java.util.Collections;
import java.util.Dictionary;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/**
 * Enforces the role in {@link Operations} for commands that the container's ACL does not list. Karaf lets any user run those, and the
 * container may still have the ACL of an older release.
 */
final class AccessList {
    static final String PID = "org.apache.karaf.command.acl.ngrid";

    private AccessList() {}

    /**
     * Checks the current user's role.
     *
     * @param command name of the command, without its scope
     * @throws SecurityException if the call has no login, or if the container's ACL does not list the command and the user lacks the role
     */
    static void check(BundleContext context, String command) {
        String role = Operations.roleOfCommand(command).toString();
        Subject user = Subject.current();
        if (user == null) {
            throw new SecurityException("ngrid:" + command
                    + " needs a login, and this call has none; a bundle must run the command inside Subject.callAs");
        }
        if (!CurrentUser.hasRole(user, role) && !names(list(context), command)) {
            throw new SecurityException("ngrid:" + command + " needs the role " + role + "; to change that, add "
                    + command + " to etc/" + PID + ".cfg");
        }
    }

    /** Whether an ACL has an entry for a command: by name, by pattern, or with arguments. */
    static boolean names(@Nullable Dictionary<String, Object> list, String command) {
        return list != null
                && Collections.list(list.keys()).stream()
                        .map(key -> key.replaceFirst("\\[.*", ""))
                        .anyMatch(key -> command.matches(key.replace("*", ".*")));
    }

    private static @Nullable Dictionary<String, Object> list(BundleContext context) {
        ServiceReference<ConfigurationAdmin> reference = context.getServiceReference(ConfigurationAdmin.class);
        ConfigurationAdmin admin = reference == null ? null : context.getService(reference);
        if (reference == null || admin == null) {
            return null;
        }
        try {
            Configuration[] found = admin.listConfigurations("(service.pid=" + PID + ")");
            return found == null ? null : found[0].getProperties();
        } catch (IOException | InvalidSyntaxException e) {
            return null; // treated as an empty ACL
        } finally {
            context.ungetService(reference);
        }
    }
}
