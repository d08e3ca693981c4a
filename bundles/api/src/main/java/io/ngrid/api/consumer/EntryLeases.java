package io.ngrid.api.consumer;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The operations of one node on held map entries. The services bundle keeps its handles, and uses each next node through
 * this interface. Futures complete on a thread that must not block.
 *
 * @since 1.9
 */
public interface EntryLeases {
    /** The version that makes a write unconditional. */
    long ANY_VERSION = 0;

    /**
     * A time to live for one version of an entry.
     *
     * @param key the encoded key
     * @param version the version that the entry must have, or {@link #ANY_VERSION}
     * @param nanos the time to live
     */
    record Lease(byte[] key, long version, long nanos) {}

    /**
     * Returns the ID of the cluster, outside of which a version has no meaning.
     *
     * @return an empty string while this node does not know it
     */
    String clusterId();

    /**
     * Like {@link #clusterId}, but waits for the ID or throws.
     *
     * @return the ID
     */
    String awaitClusterId();

    /**
     * Writes a value, and waits for the result.
     *
     * @param map the name of the map
     * @param lease the entry
     * @param value the encoded value
     * @return the new version, or 0 if the entry does not have the expected one
     */
    long put(String map, Lease lease, byte[] value);

    /**
     * Renews entries in one write, which overtakes other writes and never blocks.
     *
     * @param map the name of the map
     * @param leases the entries
     * @return the positions of those that do not have the expected version
     */
    CompletableFuture<List<Integer>> renew(String map, List<Lease> leases);

    /**
     * Removes an entry if it has the expected version.
     *
     * @param map the name of the map
     * @param lease the entry
     * @return completes when that version no longer exists
     */
    CompletableFuture<?> remove(String map, Lease lease);

    /**
     * Examines this node's replica.
     *
     * @param map the name of the map
     * @param lease the entry
     * @return whether the replica proves that the version no longer exists
     */
    boolean isGone(String map, Lease lease);

    /**
     * See {@link io.ngrid.api.NGridNode#canServe}.
     *
     * @return always true for a node of an earlier release
     * @since 1.10
     */
    default boolean canServe() {
        return true;
    }
}
