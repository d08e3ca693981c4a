package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.security.Principal;
import java.util.Hashtable;
import java.util.Map;
import javax.security.auth.Subject;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;

class AccessListTest {
    /** An upgrade keeps the installed ACL file, and Karaf lets anyone run a command that it does not list. */
    @Test
    void unlistedCommandKeepsItsDefaultRole() {
        BundleContext withoutAcl = (BundleContext) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BundleContext.class}, (self, method, args) -> null);
        Subject viewer = new Subject();
        viewer.getPrincipals().add(new RolePrincipal("viewer"));
        Subject.callAs(viewer, () -> {
            AccessList.check(withoutAcl, "element-list");
            assertThatThrownBy(() -> AccessList.check(withoutAcl, "not-in-the-table"))
                    .hasMessageStartingWith("ngrid:not-in-the-table needs the role admin");
            return assertThatThrownBy(() -> AccessList.check(withoutAcl, "queue-pause"))
                    .isInstanceOf(SecurityException.class)
                    .hasMessageStartingWith("ngrid:queue-pause needs the role manager");
        });
    }

    @Test
    void aCallWithoutALoginIsRefused() {
        assertThatThrownBy(() -> AccessList.check(null, "status"))
                .isInstanceOf(SecurityException.class)
                .hasMessageStartingWith("ngrid:status needs a login");
    }

    private record RolePrincipal(String getName) implements Principal {}

    @Test
    void matchesCommandByNamePatternOrArguments() {
        Hashtable<String, Object> list =
                new Hashtable<>(Map.of("queue-list", "viewer", "map-*", "manager", "queue-delete[/orders/]", "admin"));
        assertThat(AccessList.names(list, "queue-list")).isTrue();
        assertThat(AccessList.names(list, "map-put")).isTrue();
        assertThat(AccessList.names(list, "queue-delete")).isTrue();
        assertThat(AccessList.names(list, "queue-set")).isFalse();
        assertThat(AccessList.names(null, "queue-list")).isFalse();
    }
}
