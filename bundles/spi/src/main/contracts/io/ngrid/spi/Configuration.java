package io.ngrid.spi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The voters, replication quorum and feature level of a cluster, as recorded in a log entry [E7], [U1]. While the
 * voters or W are being changed, the configuration is <i>joint</i>: it holds the old and the new voters, and every
 * quorum must be reached in both sets [M3].
 *
 * @param cluster the cluster
 * @param current the voters and W; the new ones while joint
 * @param former the old voters and W while joint, otherwise null
 * @param removed the nodes removed by an operator, oldest first; they are notified and no longer participate [M5]
 * @param level the {@link FeatureLevel}, which every voter supports
 */
public record Configuration(
        ClusterId cluster, VoterSet current, @Nullable VoterSet former, List<Member> removed, int level) {
    /** Version 1 has no level; version 2 appends it; version 3 appends the former voters and removed nodes. */
    private static final int WITHOUT_LEVEL = 1;

    private static final int WITH_LEVEL = 2;
    private static final int WITH_CHANGES = 3;

    /** Maximum number of removed nodes to remember. */
    static final int MAX_REMOVED = 100;

    /** Drops the oldest removed nodes if there are too many. */
    public Configuration {
        removed = List.copyOf(removed.subList(Math.max(0, removed.size() - MAX_REMOVED), removed.size()));
    }

    /**
     * A configuration at the first feature level.
     *
     * @param cluster the cluster
     * @param voters the voters
     * @param replicationQuorum W as configured, 0 for a majority
     */
    public Configuration(ClusterId cluster, List<Member> voters, int replicationQuorum) {
        this(cluster, voters, replicationQuorum, ReplayLevels.FIRST);
    }

    /**
     * A configuration that is not joint.
     *
     * @param cluster the cluster
     * @param voters the voters
     * @param replicationQuorum W as configured, 0 for a majority
     * @param level the feature level
     */
    public Configuration(ClusterId cluster, List<Member> voters, int replicationQuorum, int level) {
        this(cluster, new VoterSet(voters, replicationQuorum), null, List.of(), level);
    }

    /**
     * Returns a copy with another feature level.
     *
     * @param newLevel the level
     * @return the configuration
     */
    public Configuration atLevel(int newLevel) {
        return new Configuration(cluster, current, former, removed, newLevel);
    }

    /**
     * Starts a change.
     *
     * @param next the new voters and W
     * @param removedNode the node being removed, or null
     * @return the joint configuration, or a non-joint one if the voters and W do not change
     */
    public Configuration changedTo(VoterSet next, @Nullable Member removedNode) {
        if (isJoint()) {
            throw new IllegalStateException("a membership change is already in progress: " + this);
        }
        List<Member> stillRemoved = new ArrayList<>(removed);
        if (removedNode != null) {
            stillRemoved.add(removedNode);
        }
        stillRemoved.removeAll(next.members());
        return new Configuration(cluster, next, next.equals(current) ? null : current, stillRemoved, level);
    }

    /**
     * Completes a change.
     *
     * @return the configuration with only the new voters
     */
    public Configuration settled() {
        return new Configuration(cluster, current, null, removed, level);
    }

    /**
     * Reverts a change.
     *
     * @return the configuration with only the former voters
     */
    public Configuration reverted() {
        VoterSet before = Objects.requireNonNull(former);
        List<Member> stillRemoved = new ArrayList<>(removed);
        stillRemoved.removeAll(before.members());
        return new Configuration(cluster, before, null, stillRemoved, level);
    }

    /**
     * Whether a change is in progress.
     *
     * @return true if joint
     */
    public boolean isJoint() {
        return former != null;
    }

    /**
     * The voters; the new ones while joint.
     *
     * @return the voters, sorted by node ID
     */
    public List<Member> voters() {
        return current.members();
    }

    /**
     * W as configured.
     *
     * @return 1 to the number of voters, or 0 for a majority
     */
    public int replicationQuorum() {
        return current.replicationQuorum();
    }

    /**
     * The quorums of the voters; of the new ones while joint.
     *
     * @return N, W, E and C
     */
    public Quorums quorums() {
        return current.quorums();
    }

    /**
     * The voters, including the former ones while joint.
     *
     * @return the distinct voters, sorted by node ID
     */
    public List<Member> allVoters() {
        VoterSet before = former;
        if (before == null) {
            return current.members();
        }
        List<Member> all = new ArrayList<>(current.members());
        before.members().stream().filter(member -> !all.contains(member)).forEach(all::add);
        all.sort(Comparator.comparing(Member::node)
                .thenComparing(member -> member.storage().value()));
        return all;
    }

    /**
     * The voter sets that must each reach a quorum.
     *
     * @return one set, or two while joint, the new one first
     */
    public List<VoterSet> voterSets() {
        return former == null ? List.of(current) : List.of(current, former);
    }

    /**
     * Whether the given voters can elect a leader.
     *
     * @param votes selects the voters
     * @return true if there are at least E, in both sets while joint
     */
    public boolean canElect(Predicate<Member> votes) {
        return current.count(votes) >= current.quorums().election()
                && (former == null || former.count(votes) >= former.quorums().election());
    }

    /**
     * Whether the given voters can commit an entry or confirm a read.
     *
     * @param selected selects the voters
     * @return true if there are at least C, in both sets while joint
     */
    public boolean canCommit(Predicate<Member> selected) {
        return current.count(selected) >= current.quorums().commit()
                && (former == null || former.count(selected) >= former.quorums().commit());
    }

    /**
     * Whether the given voters suffice to acknowledge a write.
     *
     * @param selected selects the voters
     * @return true if there are at least W, in both sets while joint
     */
    public boolean canAcknowledge(Predicate<Member> selected) {
        return current.count(selected) >= current.quorums().replication()
                && (former == null || former.count(selected) >= former.quorums().replication());
    }

    /**
     * Whether a member is a voter, or a former voter while joint. The storage ID must match too.
     *
     * @param member the member
     * @return true if it is
     */
    public boolean isVoter(Member member) {
        return current.members().contains(member)
                || former != null && former.members().contains(member);
    }

    /**
     * The removed nodes, except one whose removal is in progress and can still be reverted.
     *
     * @return the nodes
     */
    public List<Member> finallyRemoved() {
        return removed.stream().filter(member -> !isVoter(member)).toList();
    }

    /**
     * Whether a node with this ID was removed, with any storage.
     *
     * @param node the node ID
     * @return true if it is among the remembered removals
     */
    public boolean hasRemoved(NodeId node) {
        return removed.stream().anyMatch(member -> member.node().equals(node));
    }

    /**
     * Finds the voter with a node ID.
     *
     * @param node the node ID
     * @return the voter, or null
     */
    public @Nullable Member voter(NodeId node) {
        for (Member voter : current.members()) {
            if (voter.node().equals(node)) {
                return voter;
            }
        }
        return null;
    }

    /**
     * Encodes the payload of a {@link EntryKind#CONFIGURATION} entry, in the lowest version that can represent it.
     *
     * @return u8 version, cluster ID, u16 W, u16 number of voters, and each voter's node ID and storage ID; since
     *     version 2, u16 feature level; since version 3, a flag, then u16 W and the former voters if it is set, then
     *     the removed nodes
     */
    public byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            int version = former != null || !removed.isEmpty()
                    ? WITH_CHANGES
                    : level == ReplayLevels.FIRST ? WITHOUT_LEVEL : WITH_LEVEL;
            out.writeByte(version);
            writeUuid(out, cluster.value());
            write(out, current);
            if (version >= WITH_LEVEL) {
                out.writeShort(level);
            }
            if (version >= WITH_CHANGES) {
                out.writeBoolean(former != null);
                if (former != null) {
                    write(out, former);
                }
                writeMembers(out, removed);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes the output of {@link #encode}.
     *
     * @param payload the bytes
     * @return the configuration
     * @throws IllegalArgumentException if the payload is malformed
     */
    public static Configuration decode(byte[] payload) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(payload))) {
            int version = in.readUnsignedByte();
            if (version < WITHOUT_LEVEL || version > WITH_CHANGES) {
                throw new IllegalArgumentException("configuration entry has version " + version + ", expected "
                        + WITHOUT_LEVEL + " to " + WITH_CHANGES);
            }
            ClusterId cluster = new ClusterId(readUuid(in));
            VoterSet current = readVoters(in);
            int level = version >= WITH_LEVEL ? in.readUnsignedShort() : ReplayLevels.FIRST;
            boolean isJoint = version >= WITH_CHANGES && in.readBoolean();
            VoterSet former = isJoint ? readVoters(in) : null;
            List<Member> removed = version >= WITH_CHANGES ? readMembers(in) : List.of();
            return new Configuration(cluster, current, former, removed, level);
        } catch (IOException e) {
            throw new IllegalArgumentException("configuration entry is truncated", e);
        } catch (ConfigurationException e) { // not a user error here
            throw new IllegalArgumentException("invalid configuration entry: " + e.getMessage(), e);
        }
    }

    private static void write(DataOutputStream out, VoterSet voters) throws IOException {
        out.writeShort(voters.replicationQuorum());
        writeMembers(out, voters.members());
    }

    private static void writeMembers(DataOutputStream out, List<Member> members) throws IOException {
        out.writeShort(members.size());
        for (Member member : members) {
            out.writeUTF(member.node().value());
            writeUuid(out, member.storage().value());
        }
    }

    private static VoterSet readVoters(DataInputStream in) throws IOException {
        int replicationQuorum = in.readUnsignedShort();
        return new VoterSet(readMembers(in), replicationQuorum);
    }

    private static List<Member> readMembers(DataInputStream in) throws IOException {
        int count = in.readUnsignedShort();
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            NodeId node = new NodeId(in.readUTF());
            members.add(new Member(node, new StorageId(readUuid(in))));
        }
        return members;
    }

    private static void writeUuid(DataOutputStream out, UUID value) throws IOException {
        out.writeLong(value.getMostSignificantBits());
        out.writeLong(value.getLeastSignificantBits());
    }

    private static UUID readUuid(DataInputStream in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }
}
