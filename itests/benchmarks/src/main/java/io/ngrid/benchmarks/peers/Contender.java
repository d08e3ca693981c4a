package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.peers.driver.KafkaMain;
import io.ngrid.benchmarks.peers.driver.Row;

/** The compared systems and configurations. */
enum Contender {
    NGRID("NGrid", "two of three disks", "native"),
    CLIENT("NGrid client", "two of three disks", "client"),
    JMS("NGrid JMS", "two of three disks", "jms"),
    ETCD("etcd", "two of three disks", "-"),
    HAZELCAST("Hazelcast", "two members' memory", "-"),
    HAZELCAST_CLIENT("Hazelcast client", "two members' memory", "-"),
    KAFKA("Kafka without fsync", "three page caches", KafkaMain.CACHED),
    KAFKA_SYNCED("Kafka with fsync", "three disks", KafkaMain.SYNCED),
    KAFKA_SHARED("Kafka share group", "three page caches", KafkaMain.SHARED);

    private final String title;

    /** Where an acknowledged write is. */
    final String durability;

    final String queue;

    Contender(String title, String durability, String queue) {
        this.title = title;
        this.durability = durability;
        this.queue = queue;
    }

    boolean supports(Row row) {
        return switch (this) {
            case NGRID -> row.kind() == Row.Kind.MAP || row.usesQueue();
            case CLIENT -> true;
            case ETCD, HAZELCAST -> row.kind() == Row.Kind.MAP;
            case HAZELCAST_CLIENT -> row == Row.FIRST_RESULT;
            case JMS -> row.usesQueue() && row != Row.BATCH_PIPELINE;
            case KAFKA, KAFKA_SYNCED -> row.usesQueue();
            case KAFKA_SHARED -> row.isPipeline(); // it sends like the others
        };
    }

    @Override
    public String toString() {
        return title;
    }
}
