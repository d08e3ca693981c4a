package io.ngrid.itests.processes.guest.blueprint;

import io.ngrid.api.DistributedQueue;
import io.ngrid.itests.processes.guest.Events;
import java.io.IOException;
import java.nio.file.Files;

/** A Blueprint bean that fails once if the file {@link #FAIL} exists. */
public final class Ledger {
    public static final String FAIL = "ledger-fails";

    public Ledger(DistributedQueue<String> queue) throws IOException {
        if (Files.deleteIfExists(Events.inBase(FAIL))) {
            throw new IOException("the ledger cannot use " + queue.name());
        }
        Events.add("ledger activated");
    }
}
