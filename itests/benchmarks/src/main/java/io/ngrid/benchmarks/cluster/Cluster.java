package io.ngrid.benchmarks.cluster;

/** A cluster of one product, with all nodes in this JVM. */
interface Cluster extends AutoCloseable {
    /** A client on a follower, or a remote client if the product has no embedded ones. */
    Client follower();

    /** A client on a second follower. */
    default Client secondFollower() {
        return follower();
    }

    /** A client on the leader. */
    default Client leader() {
        throw new UnsupportedOperationException("this product has no clients on the leader");
    }

    /**
     * Describes any health problem, or returns an empty string. An unhealthy cluster would otherwise be measured as a
     * slow one.
     */
    default String healthProblem() throws Exception {
        return "";
    }

    /** Fails unless all nodes are healthy and have the same state. */
    default void verify() throws Exception {}

    @Override
    void close() throws Exception;
}
