package io.ngrid.testkit.worker;

import io.ngrid.api.QueueListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** A listener that appends each element, and each notification of missed ones, to a journal. */
public final class SubscriberProbe implements QueueListener<String> {
    private Path journal = Path.of("");

    /** Instantiated by Declarative Services. */
    public SubscriberProbe() {}

    /** Called by Declarative Services. */
    public void activate(Map<String, Object> properties) {
        journal = Path.of(String.valueOf(properties.get("journal")));
    }

    @Override
    public void onElement(String element) throws IOException {
        Files.writeString(journal, element + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public void onMissed() throws IOException {
        onElement("missed");
    }
}
