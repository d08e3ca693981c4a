package io.ngrid.benchmarks.sustained;

import java.nio.file.Path;
import java.util.Locale;

/** The clusters that the rows need. */
enum Setup {
    NGRID,
    KARAF,
    SMALL_HEAP,
    NGRID_DELAYED,
    RABBITMQ,
    RABBITMQ_DELAYED,
    BARE;

    static final int SMALL_HEAP_MIB = 128;

    /** The name by which {@code --only} selects it. */
    String system() {
        return switch (this) {
            case NGRID, KARAF, SMALL_HEAP, NGRID_DELAYED -> "NGrid";
            case RABBITMQ, RABBITMQ_DELAYED -> "RabbitMQ";
            case BARE -> "bare log";
        };
    }

    boolean isNGrid() {
        return system().equals(NGRID.system());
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
            case RABBITMQ, RABBITMQ_DELAYED -> RabbitProcesses.requireInstalled();
            default -> {}
        }
    }

    Nodes create(Path directory) {
        return switch (this) {
            case NGRID, NGRID_DELAYED ->
                new NGridProcesses(directory, Nodes.HEAP_MIB, new Network(this == NGRID_DELAYED));
            case KARAF -> new KarafProcesses(directory);
            case SMALL_HEAP -> new NGridProcesses(directory, SMALL_HEAP_MIB, new Network(false));
            case RABBITMQ, RABBITMQ_DELAYED -> new RabbitProcesses(directory, new Network(this == RABBITMQ_DELAYED));
            case BARE -> new BareProcesses(directory);
        };
    }
}
