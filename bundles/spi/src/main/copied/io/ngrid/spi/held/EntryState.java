package io.ngrid.spi.held;

import io.ngrid.api.LossPolicy;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Stored;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one held entry [Q52] [Q55]. It has no clock, thread or lock: its caller passes in the time and what the node's replica
 * shows, sends the writes that it returns, and passes in their results. Not thread-safe.
 *
 * <table>
 * <caption>The phases</caption>
 * <tr><th>phase<th>policy<th>invariant<th>write in flight<th>next phases
 * <tr><td>{@code HELD}<td>both<td>At the last check, the entry or its owner had an acknowledgement within the lease, and the version was not known
 *     to be gone<td>update<td>{@code LAPSED}, {@code RECOVERING}, {@code LOST}, {@code CLOSING}
 * <tr><td>{@code LAPSED}<td>{@code HOLD_AGAIN}<td>A lease has passed without an acknowledgement. The version may still exist, so it is still
 *     renewed<td>update<td>{@code HELD}, {@code RECOVERING}, {@code CLOSING}
 * <tr><td>{@code RECOVERING}<td>{@code HOLD_AGAIN}<td>The version is gone, and there is no owner. A rewrite replaces only an absent key or an
 *     uncertain write of this entry<td>rewrite, earlier update<td>{@code HELD}, {@code CLOSING}, {@code CLOSED}
 * <tr><td>{@code LOST}<td>{@code GIVE_UP}<td>There is no owner, and nothing is renewed or put<td>earlier update<td>{@code CLOSING}
 * <tr><td>{@code CLOSING}<td>both<td>The version may still exist. Nothing is listed or put, and the removal waits for an earlier put, whose
 *     version it needs<td>removal, earlier put<td>{@code CLOSED}
 * <tr><td>{@code CLOSED}<td>both<td>The version is gone or will expire. There is no owner, and no write starts<td>earlier removal<td>none
 * </table>
 *
 * <p>Each transition from {@code HELD} to {@code LAPSED}, {@code RECOVERING} or {@code LOST} is one loss, and no other transition is.
 *
 * @param <O> the caller's type of owner
 */
public final class EntryState<O extends EntryState.Owner> {
    private static final String TIMED_OUT = "this node could not renew it within its lease";
    private static final String REPLACED = "it has expired, or another call has replaced or removed it";
    private static final String OTHER_CLUSTER = "the cluster was restored or replaced";

    /** The lease that several entries share. */
    public interface Owner {
        /** Whether an entry is still valid although its own lease has ended. */
        boolean covers(long now);

        /** Whether the application has ended, so that one write removes all its entries. */
        boolean isReleased();
    }

    /** See the table of {@link EntryState}. */
    public enum Phase {
        HELD,
        LAPSED,
        RECOVERING,
        LOST,
        CLOSING,
        CLOSED
    }

    /** The write that is in flight, apart from renewals. There is at most one, because each needs the version that the previous one left. */
    public enum Write {
        NONE,
        /** Another version in the replica may be this entry's own, so it is no loss. */
        UPDATE,
        REWRITE,
        REMOVAL
    }

    /** Whether the version has the application's latest value. With {@code GIVE_UP}, this is always {@link #WRITTEN}. */
    private enum Content {
        WRITTEN,
        /** An update has an unknown outcome, and must be repeated. */
        UNCERTAIN,
        /** An update has returned false. The entry does not count as held until that value is written. */
        DEFERRED
    }

    /** What is known about the entry's relation to its owner. */
    private enum Link {
        /** The entry may have another owner, or none. */
        UNKNOWN,
        /** The entry has that owner, but expires unless a renewal lists it. */
        WRITTEN,
        /** The renewals of that owner include the entry. */
        CONFIRMED
    }

    /** A conditional put to send. Its result goes to {@link #written} or {@link #writeFailed}. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Put(String cluster, Lease expected, byte[] value) {}

    /**
     * A removal to send. Its result goes to {@link #removalEnded}.
     *
     * @param released if not null, the owner whose release removes the entry instead
     */
    public record Removal<O>(Lease lease, @Nullable O released) {}

    private final LossPolicy policy;

    /** A map that was created again with other codecs must not get the encoded value. */
    private final @Nullable String codecs;

    private Phase phase = Phase.HELD;
    private Write write = Write.NONE;
    private Content content = Content.WRITTEN;
    private Link link = Link.UNKNOWN;

    /** The cluster in which the version of {@link #lease} has a meaning. */
    private String cluster;

    private Lease lease;

    /** When the last write or listing was acknowledged. An entry excludes no other writer, so a late loss is harmless. */
    private long renewedAt;

    /** Null in the phases that have none. */
    private @Nullable O owner;

    /** The owner whose renewal lists this version and is still unanswered. */
    private @Nullable O listedBy;

    /** The application's latest value. Null with {@code GIVE_UP}, which never writes it again. */
    private byte @Nullable [] value;

    /** The values of the puts that may have left an unknown version. */
    private List<byte[]> uncertain = List.of();

    private @Nullable String unreportedLoss;

    /**
     * Creates the state of an entry whose first put has been acknowledged.
     *
     * @param codecs those of the map, or null if they are unknown
     */
    public EntryState(LossPolicy policy, @Nullable String codecs, Put first, long version, @Nullable O by, long now) {
        this.policy = policy;
        this.codecs = codecs;
        this.cluster = first.cluster;
        this.lease = first.expected;
        this.value = policy == LossPolicy.HOLD_AGAIN ? first.value : null;
        adopt(version, by, now);
    }

    public Phase phase() {
        return phase;
    }

    public Write write() {
        return write;
    }

    /** The key, and the last version that is known to be this entry's. */
    public Lease lease() {
        return lease;
    }

    /** The owner that must be renewed for this entry, if any. */
    public @Nullable O owner() {
        return owner;
    }

    /** The time since the cluster last acknowledged this very entry. */
    public long age(long now) {
        return now - renewedAt;
    }

    /** Whether the entry counts as held for the application, as of the last {@link #check}. */
    public boolean isHeld() {
        return phase == Phase.HELD && isRenewed() && content != Content.DEFERRED;
    }

    /** Whether the version is kept alive. The release of an owner precedes the closing of its entries, and is no loss. */
    public boolean isRenewed() {
        return (phase == Phase.HELD || phase == Phase.LAPSED) && (owner == null || !owner.isReleased());
    }

    /** Whether the latest loss still lasts. */
    public boolean isLost() {
        return phase == Phase.LAPSED || phase == Phase.RECOVERING || phase == Phase.LOST;
    }

    /** Whether the application has closed the entry. */
    public boolean isClosed() {
        return phase == Phase.CLOSING || phase == Phase.CLOSED;
    }

    /** Whether the entry needs no periodic work any more. */
    public boolean isFinished() {
        return phase == Phase.LOST || phase == Phase.CLOSED;
    }

    /** The cause of a loss. It remains until {@link #lossReported}, so that a report that runs out of memory is repeated [D5]. */
    public @Nullable String unreportedLoss() {
        return unreportedLoss;
    }

    public void lossReported() {
        unreportedLoss = null;
    }

    /**
     * Applies the passage of time and the content of the replica.
     *
     * @param current the ID of the node's cluster; empty if there is no node, or if it does not know the ID
     * @param gone whether the replica proves that the version of {@link #lease} no longer exists
     */
    public void check(long now, String current, boolean gone) {
        boolean otherCluster = !current.isEmpty() && !current.equals(cluster);
        if (phase == Phase.CLOSING) {
            // A removal is repeated for as long as the entry's owner is renewed.
            boolean renewedForever = policy == LossPolicy.HOLD_AGAIN && owner != null && !owner.isReleased();
            if (write != Write.UPDATE && write != Write.REWRITE && (renewedForever ? otherCluster : hasTimedOut(now))) {
                enter(Phase.CLOSED);
            }
        } else if (isRenewed()) {
            if (otherCluster) {
                lose(OTHER_CLUSTER);
            } else if (policy == LossPolicy.GIVE_UP && hasTimedOut(now)) {
                lose(TIMED_OUT);
            } else if (gone && !current.isEmpty() && write != Write.UPDATE) {
                lose(REPLACED);
            } else if (policy == LossPolicy.HOLD_AGAIN && hasTimedOut(now)) {
                enterLoss(Phase.LAPSED, TIMED_OUT);
            } else {
                enter(Phase.HELD);
            }
        }
    }

    private boolean hasTimedOut(long now) {
        return age(now) >= lease.nanos() && (owner == null || !owner.covers(now));
    }

    private void lose(String cause) {
        if (phase == Phase.HELD || phase == Phase.LAPSED) {
            enterLoss(policy == LossPolicy.HOLD_AGAIN ? Phase.RECOVERING : Phase.LOST, cause);
        }
    }

    private void enterLoss(Phase next, String cause) {
        if (phase == Phase.HELD) {
            unreportedLoss = cause;
        }
        enter(next);
    }

    private void enter(Phase next) {
        phase = next;
        if (!mayHaveOwner()) {
            setOwner(null);
        }
    }

    private boolean mayHaveOwner() {
        return phase != Phase.RECOVERING && !isFinished();
    }

    private void setOwner(@Nullable O next) {
        if (next != owner) {
            owner = next;
            link = Link.UNKNOWN;
        }
    }

    private void adopt(long version, @Nullable O by, long now) {
        lease = withVersion(version);
        renewedAt = now;
        listedBy = null;
        owner = mayHaveOwner() ? by : null;
        link = owner == null ? Link.UNKNOWN : Link.WRITTEN;
    }

    private Lease withVersion(long version) {
        return new Lease(lease.key(), version, lease.nanos());
    }

    /** Whether renewals must still list this entry. */
    public boolean needsListing() {
        return link != Link.CONFIRMED && isRenewed();
    }

    /** Sets the owner whose next renewal lists this entry. */
    public void joinOwner(O next) {
        if (isRenewed()) {
            setOwner(next);
        }
    }

    /**
     * Returns whether a renewal of an owner is to list this entry, which is so unless an unanswered one does. Listing many entries again
     * would only delay the answer.
     */
    public boolean startListing(O by) {
        boolean first = listedBy != by;
        listedBy = by;
        return first;
    }

    /** Records that a renewal that has listed a version has succeeded or failed. */
    public void endListing(@Nullable O by, long version) {
        if (listedBy == by && version == lease.version()) {
            listedBy = null;
        }
    }

    /**
     * Applies the result of a renewal that has listed this entry, unless a put has made it obsolete.
     *
     * @param by the owner that renews the entry from now on, if any
     */
    public void renewed(long version, boolean found, @Nullable O by, long now) {
        if (version != lease.version()) {
            return;
        }
        if (found) {
            renewedAt = now;
            if (by != null && by == owner) {
                link = Link.CONFIRMED;
            }
        } else if (write != Write.UPDATE) {
            lose(REPLACED);
        }
    }

    /** Whether an update would be written, now or after a recovery. */
    public boolean acceptsUpdates() {
        return isRenewed() || phase == Phase.RECOVERING;
    }

    /** Returns whether an update should wait for a node. If not, its value is kept for the recovery, if there is one. */
    public boolean admitUpdate(byte[] next) {
        boolean admitted = phase == Phase.HELD && isRenewed();
        if (!admitted) {
            remember(next, Content.DEFERRED);
        }
        return admitted;
    }

    /** Starts an admitted update, after any earlier one has ended. Returns null if the entry was lost or closed in the meantime. */
    public @Nullable Put startUpdate(byte[] next) {
        if (!isRenewed()) {
            remember(next, Content.DEFERRED);
            return null;
        }
        Put put = new Put(cluster, lease, next);
        write = Write.UPDATE;
        return put;
    }

    private void remember(byte[] next, Content state) {
        if (policy == LossPolicy.HOLD_AGAIN) {
            value = next;
            content = state;
        }
    }

    /**
     * Applies the result of a put.
     *
     * @param version the new version, or 0 if the key did not have the expected one
     * @param by the owner that the put has named
     */
    public void written(Put put, long version, @Nullable O by, long now) {
        boolean update = write == Write.UPDATE;
        write = Write.NONE;
        if (version == 0) {
            if (update) {
                remember(put.value, Content.DEFERRED);
                lose(REPLACED);
            }
            return;
        }
        if (update) {
            remember(put.value, Content.WRITTEN);
        } else {
            content = Arrays.equals(put.value, value) ? Content.WRITTEN : Content.DEFERRED;
            if (phase == Phase.RECOVERING) {
                enter(Phase.HELD);
            }
        }
        cluster = put.cluster;
        uncertain = List.of();
        adopt(version, by, now);
    }

    /** Applies the failure of a put, which has either had no effect or has an unknown outcome. */
    public void writeFailed(Put put, boolean outcomeUnknown) {
        boolean update = write == Write.UPDATE;
        write = Write.NONE;
        if (outcomeUnknown && policy == LossPolicy.HOLD_AGAIN) {
            if (update) {
                remember(put.value, content == Content.DEFERRED ? Content.DEFERRED : Content.UNCERTAIN);
            }
            if (!isUncertain(put.value)) {
                uncertain =
                        Stream.concat(uncertain.stream(), Stream.of(put.value)).toList();
            }
        }
    }

    private boolean isUncertain(byte[] bytes) {
        return uncertain.stream().anyMatch(known -> Arrays.equals(known, bytes));
    }

    /** Whether {@link #unwrittenValue} or {@link #planRewrite} will have a result, now or later. */
    public boolean needsRecovery() {
        return phase == Phase.RECOVERING || (isRenewed() && content != Content.WRITTEN);
    }

    /** The value of an uncertain or deferred update that the caller should repeat now, if any. */
    public byte @Nullable [] unwrittenValue() {
        return phase == Phase.HELD && write == Write.NONE && content != Content.WRITTEN ? value : null;
    }

    /** What to look up in a replica of the given cluster. A replica that has not applied the last version gives no result. */
    public Lease lookup(String current) {
        return current.equals(cluster) ? lease : withVersion(EntryLeases.ANY_VERSION);
    }

    /**
     * Returns the put that would hold the entry again, or null if the entry must wait. Changes nothing.
     *
     * @param stored the result of the {@link #lookup}
     * @param ours whether the owner of that result belongs to this application
     */
    public @Nullable Put planRewrite(String current, @Nullable Stored stored, boolean ours) {
        if (phase != Phase.RECOVERING || write != Write.NONE || value == null || current.isEmpty() || stored == null) {
            return null;
        }
        boolean free = stored.version() == EntryLeases.ABSENT || isFromUncertainWrite(stored, ours);
        return free && (codecs == null || codecs.equals(stored.codecs()))
                ? new Put(current, withVersion(stored.version()), value)
                : null;
    }

    /** Another entry of the same application can have the same owner, so the value is compared too. */
    private boolean isFromUncertainWrite(Stored stored, boolean ours) {
        return ours && isUncertain(stored.value());
    }

    /** Returns whether a planned rewrite is still to be sent. A caller that has run out of memory may repeat this call. */
    public boolean startRewrite() {
        if (phase == Phase.RECOVERING) {
            write = Write.REWRITE;
        }
        return write == Write.REWRITE;
    }

    /**
     * Closes the entry. The arguments are those of {@link #planRewrite}, and let it remove the version that an uncertain write has left.
     *
     * @return whether the entry probably exists, so that the application should wait for its removal
     */
    public boolean close(long now, String current, @Nullable Stored stored, boolean ours) {
        if (isClosed()) {
            return false;
        }
        boolean exists = phase == Phase.HELD || phase == Phase.LAPSED;
        if (stored != null
                && current.equals(cluster)
                && stored.version() != lease.version()
                && isFromUncertainWrite(stored, ours)) {
            adopt(stored.version(), null, now);
            exists = true;
        }
        enter(phase == Phase.RECOVERING && write == Write.NONE && !exists ? Phase.CLOSED : Phase.CLOSING);
        return exists;
    }

    /** Starts the next attempt to remove a closed entry through a node of the given cluster. Returns null if none is due. */
    public @Nullable Removal<O> startRemoval(String current) {
        if (phase != Phase.CLOSING || write != Write.NONE || current.isEmpty() || !current.equals(cluster)) {
            return null;
        }
        Removal<O> removal =
                new Removal<>(lease, owner != null && link != Link.UNKNOWN && owner.isReleased() ? owner : null);
        write = Write.REMOVAL;
        return removal;
    }

    public void removalEnded(boolean acknowledged) {
        write = Write.NONE;
        if (acknowledged) {
            enter(Phase.CLOSED);
        }
    }

    @Override
    public String toString() {
        return phase + " at version " + lease.version() + ", write " + write + ", content " + content + ", link "
                + link;
    }
}
