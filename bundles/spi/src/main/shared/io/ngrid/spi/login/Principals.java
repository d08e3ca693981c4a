package io.ngrid.spi.login;

import java.security.Principal;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.Subject;
import org.osgi.framework.Bundle;

/**
 * The principals of the container's login modules. Karaf's are loaded by name: an import would not resolve in other containers, and an
 * optional one would let another bundle refresh NGrid.
 */
public final class Principals {
    /** The framework's class path has the login modules, or Karaf's proxy for them. */
    static final ClassLoader LOADER = Bundle.class.getClassLoader();

    private static final String ROLE = "RolePrincipal";
    private static final Optional<Class<? extends Principal>> KARAF_ROLE = ofKaraf(ROLE);

    private Principals() {}

    /** Returns the principal from which Karaf's audit takes the origin of a login, or nothing outside Karaf. */
    public static Optional<Principal> client(String method, String address) {
        return ofKaraf("ClientPrincipal").map(type -> {
            try {
                return type.getConstructor(String.class, String.class).newInstance(method, address);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(type + " differs from that of Karaf 4.4", e);
            }
        });
    }

    /** Where Karaf's class exists, no other counts, so that a user has the same roles as in the shell. */
    static Set<String> roles(Subject subject) {
        return subject.getPrincipals().stream()
                .filter(principal -> KARAF_ROLE
                        .map(type -> type.isInstance(principal))
                        .orElseGet(() -> principal.getClass().getSimpleName().equals(ROLE)))
                .map(Principal::getName)
                .collect(Collectors.toSet());
    }

    private static Optional<Class<? extends Principal>> ofKaraf(String name) {
        try {
            return Optional.of(Class.forName("org.apache.karaf.jaas.boot.principal." + name, false, LOADER)
                    .asSubclass(Principal.class));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }
}
