package io.ngrid.spi.gateway;

/** Implemented by a {@link io.ngrid.api.ClientGateway} whose clients create queues. Thread-safe. No method blocks. */
public interface PolicyHolder {
    /**
     * Returns the policies in effect.
     *
     * @return them
     */
    Policies policies();

    /** A holder whose policies can change while it runs. */
    interface Mutable extends PolicyHolder {
        /**
         * Replaces the policies for the queues that are created from now on.
         *
         * @param policies all of them
         */
        void replace(Policies policies);
    }
}
