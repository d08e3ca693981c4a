package io.ngrid.power;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts nodes after a cut, and checks their content and their files before any new load. */
final class Audit {
    private final Cluster cluster;
    private final Ledger ledger;
    private final Map<String, String> storageIds = new HashMap<>();

    Audit(Cluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /**
     * Reads the content through the first of the nodes, which must form a quorum.
     *
     * @return an index that all of them have applied
     * @throws Violation if a check fails
     */
    long startAndCheck(List<String> nodes) throws IOException, InterruptedException {
        cluster.ask(nodes, "start");
        String reader = nodes.get(0);
        List<String> elements = cluster.ask(reader, "elements");
        Map<String, String> entries = new HashMap<>();
        for (String entry : cluster.ask(reader, "entries")) {
            String[] pair = entry.split("=", 2);
            entries.put(pair[0], pair[1]);
        }
        ledger.audit(elements, entries);

        long index = Long.parseLong(cluster.ask(reader, "applied 0").get(0));
        compareReplicas(cluster.ask(nodes, "applied " + index));
        cluster.ask(nodes, "verify");
        return index;
    }

    private void compareReplicas(Map<String, List<String>> answers) {
        Map<String, String> hashesByIndex = new HashMap<>();
        answers.forEach((node, answer) -> {
            String hash = answer.get(1);
            String storageId = answer.get(2);
            if (!hash.equals(hashesByIndex.computeIfAbsent(answer.get(0), index -> hash))) {
                throw new Violation("DIVERGED", "the state hashes differ at the same index: " + answers);
            }
            // A node that discards its data and is refilled by its peers would pass all other checks.
            if (!storageId.equals(storageIds.computeIfAbsent(node, id -> storageId))) {
                throw new Violation("LOST", node + " has discarded its storage");
            }
        });
    }
}
