package io.ngrid.node.state;

import io.ngrid.node.command.DeclarationRecord;
import io.vavr.collection.Map;
import io.vavr.collection.TreeMap;

/**
 * The records of declarations of all queues, topics and maps [Q57]. Empty records are omitted. Immutable.
 *
 * @param queues by the name of the queue, or the qualified name of the topic
 * @param memoryBytes the sum of their estimates, which counts towards the budget of the queues [Q33]
 */
public record DeclarationRecords(
        Map<String, DeclarationRecord> queues, Map<String, DeclarationRecord> maps, long memoryBytes) {
    public static final DeclarationRecords NONE = new DeclarationRecords(TreeMap.empty(), TreeMap.empty());

    public DeclarationRecords(Map<String, DeclarationRecord> queues, Map<String, DeclarationRecord> maps) {
        this(
                queues,
                maps,
                queues.values().appendAll(maps.values()).foldLeft(0L, (sum, record) -> sum + record.memoryBytes()));
    }

    public DeclarationRecord ofQueue(String name) {
        return queues.getOrElse(name, DeclarationRecord.EMPTY);
    }

    public DeclarationRecord ofMap(String name) {
        return maps.getOrElse(name, DeclarationRecord.EMPTY);
    }

    DeclarationRecords withQueue(String name, DeclarationRecord record) {
        return new DeclarationRecords(
                with(queues, name, record),
                maps,
                memoryBytes + record.memoryBytes() - ofQueue(name).memoryBytes());
    }

    DeclarationRecords withMap(String name, DeclarationRecord record) {
        return new DeclarationRecords(
                queues,
                with(maps, name, record),
                memoryBytes + record.memoryBytes() - ofMap(name).memoryBytes());
    }

    private static Map<String, DeclarationRecord> with(
            Map<String, DeclarationRecord> records, String name, DeclarationRecord record) {
        return record.equals(DeclarationRecord.EMPTY) ? records.remove(name) : records.put(name, record);
    }
}
