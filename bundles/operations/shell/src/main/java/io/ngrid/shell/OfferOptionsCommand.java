package io.ngrid.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Option;
import org.jspecify.annotations.Nullable;

/** A command that takes the options of an offer. */
abstract class OfferOptionsCommand extends NodeCommand {
    @Option(name = "--priority", description = "0 to 9; the highest is delivered first, and the default is 4")
    private @Nullable String priority;

    @Option(name = "--ttl", description = "Time after which the element expires, such as 1h")
    private @Nullable String ttl;

    @Option(name = "--delay", description = "Time before the element can be delivered, such as 30s")
    private @Nullable String delay;

    @Option(name = "--dedup-key", description = "Deduplication key: a repetition with the same key adds nothing")
    private @Nullable String dedupKey;

    @Option(name = "--ordering-key", description = "Ordering key: elements with the same key are delivered in order")
    private @Nullable String orderingKey;

    @Option(name = "--header", multiValued = true, description = "A header, as 'NAME=VALUE'; may be repeated")
    private @Nullable List<String> headers;

    final SettingsOptions options() {
        return new SettingsOptions()
                .with("priority", priority)
                .with("ttl", ttl)
                .with("delay", delay)
                .with("dedup.key", dedupKey)
                .with("ordering.key", orderingKey)
                .withPairs("--header", "header.", headers);
    }
}
