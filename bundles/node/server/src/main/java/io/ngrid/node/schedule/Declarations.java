package io.ngrid.node.schedule;

import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Which definitions of a schedule the nodes have declared. Immutable.
 *
 * @param byNode what each node declared last, whether or not it still runs the schedule; empty if the schedule is deleted
 * @param superseded the unordered digests of the latest definitions that another one has replaced, oldest first
 */
public record Declarations(Map<String, Declared> byNode, List<UUID> superseded) {
    static final Declarations NONE = new Declarations(Map.of(), List.of());
    static final int MAX_SUPERSEDED = 16;

    /** The {@link Definition#digest} and {@link Definition#unorderedDigest} of a definition. */
    public record Declared(UUID digest, UUID unorderedDigest) {}

    Declarations with(String node, Definition own) {
        Map<String, Declared> all = new TreeMap<>(byNode);
        all.put(node, new Declared(own.digest, own.unorderedDigest));
        return new Declarations(all, superseded);
    }

    Declarations without(Set<String> nodes) {
        Map<String, Declared> rest = new TreeMap<>(byNode);
        rest.keySet().removeAll(nodes);
        return new Declarations(rest, superseded);
    }

    /** Whether a node has changed its definition. A superseded one that a restart has merely encoded in another order is unchanged. */
    boolean isEdit(String node, Definition own, Definition effective) {
        Declared before = byNode.get(node);
        return before != null
                && !before.digest().equals(own.digest)
                && (!before.unorderedDigest().equals(own.unorderedDigest)
                        || own.unorderedDigest.equals(effective.unorderedDigest));
    }

    /** The nodes that declared exactly this definition last. */
    List<String> nodesOf(Definition definition) {
        return byNode.entrySet().stream()
                .filter(each -> each.getValue().digest().equals(definition.digest))
                .map(Map.Entry::getKey)
                .toList();
    }

    Declarations replacing(Definition before, Definition after) {
        List<UUID> all = new ArrayList<>(superseded);
        all.add(before.unorderedDigest);
        all.removeIf(after.unorderedDigest::equals);
        return new Declarations(byNode, List.copyOf(all.subList(Math.max(0, all.size() - MAX_SUPERSEDED), all.size())));
    }

    boolean hasSuperseded(Definition definition) {
        return superseded.contains(definition.unorderedDigest);
    }

    void write(ByteWriter out) {
        out.varint(byNode.size());
        byNode.forEach((node, declared) -> {
            out.string(node);
            out.uuid(declared.digest());
            out.uuid(declared.unorderedDigest());
        });
        out.varint(superseded.size());
        superseded.forEach(out::uuid);
    }

    static Declarations read(ByteReader in, boolean history) {
        Map<String, Declared> byNode = new TreeMap<>();
        for (long left = in.varint(); left > 0; left--) {
            String node = in.string();
            UUID digest = in.uuid();
            byNode.put(node, new Declared(digest, history ? in.uuid() : digest));
        }
        return new Declarations(byNode, history ? in.list(in.varint(), ByteReader::uuid) : List.of());
    }
}
