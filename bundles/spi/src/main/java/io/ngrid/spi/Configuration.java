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
 * The voters of a cluster, its replication quorum and its feature level, as an entry of the log states them [E7], [U1]. While a
 * change of the voters or of W is under way, it is *joint*: it has the voters before and after, and each quorum is needed in
 * both [M3].
 *
 * @param cluster the cluster
 * @param present the voters and W; while joint, those that are to be
 * @param former the voters and W before the change that is under way, or null
 * @param removed nodes that an operator has removed, the latest last: they are told, and take no part [M5]
 * @param level the {@link FeatureLevel}, which every voter knows
 */
public record Configuration(
        ClusterId cluster, VoterSet present, @Nullable VoterSet former, List<Member> removed, int level) {
    /** Version 1 has no level; version 2 ends with it; version 3 goes on with former voters and removed nodes. */
    private static final int WITHOUT_LEVEL = 1;

    private static final int WITH_LEVEL = 2;
    private static final int WITH_CHANGES = 3;

    /** So many removed nodes are remembered. */
    static final int MOST_REMOVED = 100;

    /** Forgets the nodes that were removed first, if there are too many. */
    public Configuration {
        removed = List.copyOf(removed.subList(Math.max(0, removed.size() - MOST_REMOVED), removed.size()));
    }

    /**
     * A configuration at the first feature level.
     *
     * @param cluster the cluster
     * @param voters the voters
     * @param replicationQuorum W as configured, 0 for a majority
     */
    public Configuration(ClusterId cluster, List<Member> voters, int replicationQuorum) {
        this(cluster, voters, replicationQuorum, FeatureLevel.FIRST);
    }

    /**
     * A configuration without a change under way.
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
     * The same at another feature level.
     *
     * @param raised the level
     * @return the configuration
     */
    public Configuration atLevel(int raised) {
        return new Configuration(cluster, present, former, removed, raised);
    }

    /**
     * Begins a change.
     *
     * @param next the voters and W that are to be
     * @param nowRemoved a node that an operator removes, or null
     * @return the joint configuration; a settled one if voters and W stay the same
     */
    public Configuration changedTo(VoterSet next, @Nullable Member nowRemoved) {
        if (isJoint()) {
            throw new IllegalStateException("a change is under way already: " + this);
        }
        List<Member> gone = new ArrayList<>(removed);
        if (nowRemoved != null) {
            gone.add(nowRemoved);
        }
        gone.removeAll(next.members());
        return new Configuration(cluster, next, next.equals(present) ? null : present, gone, level);
    }

    /**
     * Ends a change.
     *
     * @return the configuration with the new voters alone
     */
    public Configuration settled() {
        return new Configuration(cluster, present, null, removed, level);
    }

    /**
     * Takes a change back.
     *
     * @return the configuration with the former voters alone
     */
    public Configuration takenBack() {
        VoterSet before = Objects.requireNonNull(former);
        List<Member> gone = new ArrayList<>(removed);
        gone.removeAll(before.members());
        return new Configuration(cluster, before, null, gone, level);
    }

    /**
     * Whether a change is under way.
     *
     * @return true if so
     */
    public boolean isJoint() {
        return former != null;
    }

    /**
     * The voters; while joint, those that are to be.
     *
     * @return the voters, in the order of their node IDs
     */
    public List<Member> voters() {
        return present.members();
    }

    /**
     * W as configured.
     *
     * @return 1 to the number of voters, or 0 for a majority
     */
    public int replicationQuorum() {
        return present.replicationQuorum();
    }

    /**
     * The quorums of the voters; while joint, of those that are to be.
     *
     * @return N, W, E and C
     */
    public Quorums quorums() {
        return present.quorums();
    }

    /**
     * The voters, and while joint also the former ones.
     *
     * @return each once, in the order of their node IDs
     */
    public List<Member> allVoters() {
        VoterSet before = former;
        if (before == null) {
            return present.members();
        }
        List<Member> all = new ArrayList<>(present.members());
        before.members().stream().filter(member -> !all.contains(member)).forEach(all::add);
        all.sort(Comparator.comparing(Member::node)
                .thenComparing(member -> member.storage().value()));
        return all;
    }

    /**
     * The sets of voters of which each has to have a quorum.
     *
     * @return one, or two while joint, the present one first
     */
    public List<VoterSet> voterSets() {
        return former == null ? List.of(present) : List.of(present, former);
    }

    /**
     * Whether voters are enough to elect a leader.
     *
     * @param votes whether a voter is one of them
     * @return true if they are E, in both sets while joint
     */
    public boolean canElect(Predicate<Member> votes) {
        return present.count(votes) >= present.quorums().election()
                && (former == null || former.count(votes) >= former.quorums().election());
    }

    /**
     * Whether voters are enough to commit an entry, and to confirm a read.
     *
     * @param has whether a voter is one of them
     * @return true if they are C, in both sets while joint
     */
    public boolean canCommit(Predicate<Member> has) {
        return present.count(has) >= present.quorums().commit()
                && (former == null || former.count(has) >= former.quorums().commit());
    }

    /**
     * Whether voters are enough to answer a write.
     *
     * @param has whether a voter is one of them
     * @return true if they are W, in both sets while joint
     */
    public boolean canAnswer(Predicate<Member> has) {
        return present.count(has) >= present.quorums().replication()
                && (former == null || former.count(has) >= former.quorums().replication());
    }

    /**
     * Whether a member, with that very storage, is a voter, also of the former ones while joint.
     *
     * @param member the member
     * @return true if it is
     */
    public boolean isVoter(Member member) {
        return present.members().contains(member)
                || former != null && former.members().contains(member);
    }

    /**
     * The removed nodes, without one whose removal is in progress and can still be reverted.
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
     * The voter of a node ID.
     *
     * @param node the node ID
     * @return the voter, or null
     */
    public @Nullable Member voter(NodeId node) {
        for (Member voter : present.members()) {
            if (voter.node().equals(node)) {
                return voter;
            }
        }
        return null;
    }

    /**
     * The payload of a {@link EntryKind#CONFIGURATION} entry.
     *
     * @return its bytes: u8 version, cluster ID, u16 W, u16 number of voters, for each node ID and storage ID; from version 2
     *     on u16 feature level; from version 3 on a flag, and if it is set u16 W and the list of the former voters, and the list of
     *     removed nodes. The lowest version that can hold it is written.
     */
    public byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            int version = former != null || !removed.isEmpty()
                    ? WITH_CHANGES
                    : level == FeatureLevel.FIRST ? WITHOUT_LEVEL : WITH_LEVEL;
            out.writeByte(version);
            writeUuid(out, cluster.value());
            write(out, present);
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
     * Reads what {@link #encode} wrote.
     *
     * @param payload the bytes
     * @return the configuration
     * @throws IllegalArgumentException if they are of another layout
     */
    public static Configuration decode(byte[] payload) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(payload))) {
            int version = in.readUnsignedByte();
            if (version < WITHOUT_LEVEL || version > WITH_CHANGES) {
                throw new IllegalArgumentException("configuration entry has version " + version + ", known are "
                        + WITHOUT_LEVEL + " to " + WITH_CHANGES);
            }
            ClusterId cluster = new ClusterId(readUuid(in));
            VoterSet present = readVoters(in);
            int level = version >= WITH_LEVEL ? in.readUnsignedShort() : FeatureLevel.FIRST;
            boolean isJoint = version >= WITH_CHANGES && in.readBoolean();
            VoterSet former = isJoint ? readVoters(in) : null;
            List<Member> removed = version >= WITH_CHANGES ? readMembers(in) : List.of();
            return new Configuration(cluster, present, former, removed, level);
        } catch (IOException e) {
            throw new IllegalArgumentException("configuration entry is cut short", e);
        } catch (ConfigurationException e) { // not a user's mistake here
            throw new IllegalArgumentException("configuration entry makes no sense: " + e.getMessage(), e);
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
