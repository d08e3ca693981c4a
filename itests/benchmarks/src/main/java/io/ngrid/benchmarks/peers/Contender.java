package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.peers.driver.KafkaMain;
import io.ngrid.benchmarks.peers.driver.Row;

/** The compared systems and configurations. */
enum Contender {
    NGRID("NGrid", "two of three disks", "native", 1),
    JMS("NGrid JMS", "two of three disks", "jms", 1),
    ETCD("etcd", "two of three disks", "-", 0.6),
    HAZELCAST("Hazelcast", "two members' memory", "-", 0.6),
    KAFKA("Kafka without fsync", "three page caches", KafkaMain.CACHED, 2),
    KAFKA_SYNCED("Kafka with fsync", "three disks", KafkaMain.SYNCED, 0.5);

    private final String title;

    /** Where an acknowledged write is. */
    final String durability;

    final String queue;

    /** Its relative part of the warm-up. Both Kafka topics warm up the same JVMs. */
    final double warmUpShare;

    Contender(String title, String durability, String queue, double warmUpShare) {
        this.title = title;
        this.durability = durability;
        this.queue = queue;
        this.warmUpShare = warmUpShare;
    }

    boolean supports(Row row) {
        return switch (this) {
            case NGRID -> true;
            case ETCD, HAZELCAST -> !row.usesQueue();
            case JMS, KAFKA, KAFKA_SYNCED -> row.usesQueue();
        };
    }

    @Override
    public String toString() {
        return title;
    }
}
