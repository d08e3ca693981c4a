package io.ngrid.spi.admin;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The Karaf roles that operations require. In the web console, each includes the ones before it. */
public enum Role {
    VIEWER,
    MANAGER,
    ADMIN;

    /** Returns the highest role among Karaf's role names. */
    public static Optional<Role> highest(Set<String> names) {
        return Stream.of(values())
                .filter(role -> names.contains(role.toString()))
                .max(Comparator.naturalOrder());
    }

    /** Whether this role permits all that the other does. */
    public boolean includes(Role other) {
        return compareTo(other) >= 0;
    }

    /** The name in Karaf. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
