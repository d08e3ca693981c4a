package io.ngrid.runtime;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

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
     * The version that makes a write require an absent key.
     *
     * @since 1.10
     */
    long ABSENT = -1;

    /**
     * The holder of entries that share one lease in the cluster.
     *
     * @param id unique in all clusters
     * @param application the name of its bundle; empty in plain Java
     * @param leaseNanos its lease
     * @since 1.10
     */
    record Owner(UUID id, String application, long leaseNanos) {}

    /**
     * The renewal of an owner.
     *
     * @param owner the owner
     * @param nanos how long its entries last from now
     * @param entries those that no renewal of this owner has confirmed yet
     * @since 1.10
     */
    record Renewal(Owner owner, long nanos, List<Lease> entries) {}

    /**
     * What this node's replica contains for a key.
     *
     * @param codecs identifies the codecs of the map
     * @param version the entry's version, or {@link #ABSENT}
     * @param value empty if the entry is absent; must not be modified
     * @param owner null if the entry is absent or has no owner
     * @since 1.10
     */
    record Stored(
            String codecs,
            long version,
            byte[] value,
            @Nullable UUID owner) {}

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
     * @return whether the node can serve calls
     * @since 1.10
     */
    boolean canServe();

    /**
     * Writes a value, and waits for the result.
     *
     * @param map the name of the map
     * @param lease the entry
     * @param value the encoded value
     * @param owner the owner
     * @return the new version, or 0 if the entry does not have the expected one
     * @since 1.10
     */
    long put(String map, Lease lease, byte[] value, Owner owner);

    /**
     * Like {@link #put}, but blocks only while the node has too many pending calls. Requires a result of {@link #find}.
     *
     * @param map the name of the map
     * @param lease the entry, whose version may also be {@link #ABSENT}
     * @param value the encoded value
     * @param owner the owner
     * @return the new version, or 0 if the entry does not have the expected one
     * @since 1.10
     */
    CompletableFuture<Long> putAsync(String map, Lease lease, byte[] value, Owner owner);

    /**
     * Renews owners in one write, which overtakes other writes and never blocks.
     *
     * @param map the name of the map
     * @param renewals the owners
     * @return the positions of the listed entries that do not have the expected version, counted through all renewals
     * @since 1.10
     */
    CompletableFuture<List<Integer>> renewOwners(String map, List<Renewal> renewals);

    /**
     * Removes all entries of an owner.
     *
     * @param map the name of the map
     * @param owner the ID of the owner
     * @return completes when the cluster has begun to remove them
     * @since 1.10
     */
    CompletableFuture<?> release(String map, UUID owner);

    /**
     * Examines this node's replica.
     *
     * @param map the name of the map
     * @param lease the entry; a replica that has not applied its version gives no result
     * @return null if the replica does not have the map
     * @since 1.10
     */
    @Nullable
    Stored find(String map, Lease lease);
}
