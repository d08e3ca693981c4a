package io.ngrid.amqp.link;

import io.ngrid.amqp.Permission;

/** What the user of a connection may do at one time. Immutable. No method blocks. */
public interface Rights {
    /** Whether one of the user's roles has the permission for an address. */
    boolean allows(Permission permission, String address);

    /** Throws a {@link Refusal} unless {@link #allows} is true. */
    void check(Permission permission, String address);

    /** The value of {@code auto.create}. */
    boolean autoCreate();
}
