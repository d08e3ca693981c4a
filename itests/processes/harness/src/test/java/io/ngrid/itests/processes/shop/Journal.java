package io.ngrid.itests.processes.shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** What the bundle has done in one container. The bundle appends lines to these files, and the test reads them. */
public enum Journal {
    /** A line for each activation of a component. */
    ACTIVATED,
    /** IDs that were acknowledged by both queues. */
    OFFERED,
    /** Exceptions of offers. */
    FAILED,
    /** IDs with which {@link Billing} was called. */
    BILLING,
    /** IDs with which {@link Shipping} was called. */
    SHIPPING,
    /** Queues whose handler has stopped at the {@link Gate}. */
    HELD,
    /** Queues whose handler has left the {@link Gate} because the node was stopping. */
    DRAINED;

    /** The base directory of the container in which the bundle runs. */
    static Path base() {
        return Path.of(System.getProperty("karaf.base"));
    }

    synchronized void add(String line) {
        try {
            Files.writeString(file(base()), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The complete lines that the container with this base directory has written. */
    public List<String> read(Path base) {
        try {
            String text = Files.exists(file(base)) ? Files.readString(file(base)) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file(Path base) {
        return base.resolve(name() + ".journal");
    }
}
