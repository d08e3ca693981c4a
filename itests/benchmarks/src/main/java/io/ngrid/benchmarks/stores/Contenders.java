package io.ngrid.benchmarks.stores;

import io.ngrid.benchmarks.Contender;
import io.ngrid.benchmarks.Contender.Guarantee;
import io.ngrid.storage.NQueueOptions.Durability;
import java.util.List;
import java.util.stream.Stream;

/** The stores under test. */
public final class Contenders {
    /** The baseline for stores that sync. */
    public static final String BARE = "bare group commit";

    /** The baseline for stores that do not sync. */
    public static final String CHRONICLE = "Chronicle Queue";

    /**
     * A complete single-node cluster. It is not part of {@link #all()}: only its startup with a backlog is measured,
     * and its components are measured separately.
     */
    public static final Contender NODE = new Contender("NGrid node", Guarantee.DISK, NodeStore::new);

    private Contenders() {}

    /**
     * Lists the stores under test.
     *
     * @return the contenders, with NGrid's first in each group
     */
    public static List<Contender> all() {
        String artemis = "Artemis journal " + (ArtemisStore.asynchronous() ? "ASYNCIO" : "NIO");
        return List.of(
                new Contender("NQueue fsync", Guarantee.DISK, d -> new NQueueStore(d, Durability.FSYNC)),
                new Contender("NGrid changelog", Guarantee.DISK, LogStore::new),
                new Contender(BARE, Guarantee.DISK, BareLog::new),
                new Contender(artemis, Guarantee.DISK, ArtemisStore::new),
                new Contender("RocksDB sync", Guarantee.DISK, d -> new RocksStore(d, true)),
                new Contender("tape2", Guarantee.DISK, TapeStore::new, true),
                new Contender("MVStore sync", Guarantee.DISK, d -> new MvStore(d, true)),
                new Contender("NQueue os", Guarantee.SYSTEM, d -> new NQueueStore(d, Durability.OS)),
                new Contender(CHRONICLE, Guarantee.SYSTEM, ChronicleStore::new),
                new Contender("RocksDB no sync", Guarantee.SYSTEM, d -> new RocksStore(d, false)),
                new Contender("NQueue interval", Guarantee.PROCESS, d -> new NQueueStore(d, Durability.INTERVAL)),
                new Contender("MVStore", Guarantee.PROCESS, d -> new MvStore(d, false)));
    }

    /**
     * Keeps one configuration per store, for measurements that do not depend on the sync mode. NQueue and RocksDB write
     * the same files in every mode.
     *
     * @param contenders the contenders to filter
     * @return those with distinct file formats
     */
    public static List<Contender> distinctFormats(List<Contender> contenders) {
        List<String> duplicates = List.of("NQueue fsync", "NQueue interval", "RocksDB sync", "MVStore sync");
        return contenders.stream().filter(c -> !duplicates.contains(c.name())).toList();
    }

    /**
     * Finds a contender, including {@link #NODE}.
     *
     * @param name its name
     * @return the contender
     */
    public static Contender named(String name) {
        return Stream.concat(all().stream(), Stream.of(NODE))
                .filter(contender -> contender.name().equals(name))
                .findAny()
                .orElseThrow();
    }
}
