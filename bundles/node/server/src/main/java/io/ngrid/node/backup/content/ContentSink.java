package io.ngrid.node.backup.content;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.spi.gateway.Provenance;
import org.jspecify.annotations.Nullable;

/** Receives saved data as a stream: each queue or map followed by its content, and the producers. */
public interface ContentSink {
    /** Marks a count that the source does not specify. */
    long UNKNOWN = -1;

    /**
     * A queue. Its elements and dead letters follow, in the order in which they were offered. A topic is a queue with its qualified name
     * and no elements [Q36].
     *
     * @param settings its settings
     * @param level feature level that readers of its elements need [U1]
     * @param elements number of elements, or {@link #UNKNOWN}
     * @param deadLetters number of dead letters, or {@link #UNKNOWN}
     * @param deadLetterQueue name of its dead-letter queue at the source, if known
     * @param dedupKeys number of deduplication keys, or {@link #UNKNOWN}
     * @param provenance who created it, if it is a subscription and the source records that [Q44]
     * @param declarations its record of declarations [Q57]; empty below feature level 15
     */
    record Queue(
            QueueSettings settings,
            int level,
            long elements,
            long deadLetters,
            @Nullable String deadLetterQueue,
            boolean paused,
            long dedupKeys,
            @Nullable Provenance provenance,
            DeclarationRecord declarations) {}

    /**
     * A map. Its entries follow.
     *
     * @param settings its settings
     * @param level feature level that readers of its values need
     * @param keyLevel feature level for which its keys are encoded
     * @param entries number of entries, or {@link #UNKNOWN}
     * @param declarations as for a queue
     */
    record Map(MapSettings settings, int level, int keyLevel, long entries, DeclarationRecord declarations) {}

    /** Called first, if the source knows these totals. */
    default void begin(long queues, long topics, long maps, long producers) {}

    void queue(Queue queue);

    void element(SavedElement element);

    /** A deduplication key of the current queue, after its elements. */
    void key(SavedKey key);

    /** The last fencing token of the source. */
    void lastToken(long token);

    void map(Map map);

    void entry(SavedEntry entry);

    void producer(SavedProducer producer);

    void end();
}
