package io.ngrid.benchmarks.sustained;

import io.ngrid.benchmarks.cluster.Peer;
import java.nio.file.Path;
import java.util.Locale;

/** The clusters that the rows need. */
enum Setup {
    NGRID,
    SINGLE,
    KARAF,
    SMALL_HEAP,
    NGRID_DELAYED,
    NGRID_JMS,
    RELEASE,
    RELEASE_SMALL_HEAP,
    RELEASE_DELAYED,
    RELEASE_JMS,
    RABBITMQ,
    RABBITMQ_LARGE,
    RABBITMQ_DELAYED,
    RABBITMQ_JMS,
    ARTEMIS_JMS,
    BARE_GROWING,
    BARE;

    static final int SMALL_HEAP_MIB = 128;

    /** The name by which {@code --only} selects it. */
    String system() {
        return switch (this) {
            case NGRID, KARAF, SMALL_HEAP, NGRID_DELAYED, NGRID_JMS -> "NGrid";
            case SINGLE -> "NGrid on one node";
            case RELEASE, RELEASE_SMALL_HEAP, RELEASE_DELAYED, RELEASE_JMS -> Peer.NGRID_RELEASE.toString();
            case ARTEMIS_JMS -> "Artemis";
            case RABBITMQ, RABBITMQ_LARGE, RABBITMQ_DELAYED, RABBITMQ_JMS -> "RabbitMQ";
            case BARE -> "bare log (ring)";
            case BARE_GROWING -> "bare log (growing)";
        };
    }

    boolean isNGrid() {
        return this == SINGLE || system().equals(NGRID.system());
    }

    boolean isRelease() {
        return system().equals(RELEASE.system());
    }

    boolean isJms() {
        return this == NGRID_JMS || this == RELEASE_JMS || this == RABBITMQ_JMS || this == ARTEMIS_JMS;
    }

    boolean isDelayed() {
        return this == NGRID_DELAYED || this == RELEASE_DELAYED || this == RABBITMQ_DELAYED;
    }

    /** Whether it runs so much Java code that it needs the full warm-up. */
    boolean warmsSlowly() {
        return isNGrid() || isRelease() || isJms();
    }

    int heapMib() {
        return this == SMALL_HEAP || this == RELEASE_SMALL_HEAP ? SMALL_HEAP_MIB : Nodes.HEAP_MIB;
    }

    /** The name of its directory, and in progress messages. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Throws an {@link IllegalArgumentException} that says what to install, if anything is missing. */
    void requireInstalled() {
        switch (this) {
            case KARAF -> KarafProcesses.requireInstalled();
            case RABBITMQ, RABBITMQ_LARGE, RABBITMQ_DELAYED, RABBITMQ_JMS -> RabbitProcesses.scripts();
            default -> {}
        }
    }

    Nodes create(Path directory) {
        return switch (this) {
            case NGRID,
                    NGRID_DELAYED,
                    NGRID_JMS,
                    SMALL_HEAP,
                    RELEASE,
                    RELEASE_SMALL_HEAP,
                    RELEASE_DELAYED,
                    RELEASE_JMS -> new NGridProcesses(directory, this);
            case SINGLE -> new NGridProcesses(directory, 1);
            case KARAF -> new KarafProcesses(directory);
            case ARTEMIS_JMS -> new ArtemisProcesses(directory, true);
            case RABBITMQ, RABBITMQ_LARGE, RABBITMQ_DELAYED, RABBITMQ_JMS -> new RabbitProcesses(directory, this);
            case BARE, BARE_GROWING -> new BareProcesses(directory, this == BARE_GROWING);
        };
    }
}
