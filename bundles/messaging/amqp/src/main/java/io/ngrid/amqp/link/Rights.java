package io.ngrid.amqp.link;

import io.ngrid.amqp.Permission;

/** What the user of a connection may do at one time. Immutable. No method blocks. */
public interface Rights {
    /** Whether one of the user's roles has the permission for an address. */
    boolean allows(Permission permission, String address);

    /** Throws a {@link Refusal} unless {@link #allows} is true. */
    void check(Permission permission, String address);

    /** Checks a permission that only {@code strict.access} requires. Without that setting, its lack raises a finding. */
    void checkIfStrict(Permission permission, String address);

    /**
     * Throws the refusal if {@code strict.access} is set, and otherwise raises a finding.
     *
     * @param note the text for that finding
     */
    void refuseIfStrict(Refusal refusal, String note);

    /** The value of {@code auto.create}. */
    boolean autoCreate();
}
