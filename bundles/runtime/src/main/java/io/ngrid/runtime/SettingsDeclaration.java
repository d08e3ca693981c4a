package io.ngrid.runtime;

/**
 * A declaration that {@link BundleAware#declare} has given to a node.
 *
 * @since 1.12
 */
public interface SettingsDeclaration {
    /** Stands for no declaration. */
    SettingsDeclaration NONE = new SettingsDeclaration() {};

    /**
     * Returns whether the cluster has yet to record or refuse it.
     *
     * @return true while it is pending
     */
    default boolean isPending() {
        return false;
    }

    /** Stops sending it and reporting its differences. The settings in the cluster stay as they are. */
    default void close() {}
}
