package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** A command that takes, as options, the queue settings that a topic does not determine. */
abstract class SubscriptionSettingsCommand extends SettingsCommand {
    private static final String FILTER_HELP =
            "Publications that enter the subscription, as 'region=eu|us, type=order'; all for no filter";

    @Option(name = "--capacity", description = "Maximum number of elements; none for no limit")
    private @Nullable String capacity;

    @Option(name = "--full-policy", description = "Behavior when the queue is full: reject or drop-oldest")
    @Completion(
            value = StringsCompleter.class,
            values = {"reject", "drop-oldest"})
    private @Nullable String fullPolicy;

    @Option(
            name = "--capacity-bytes",
            description = "Maximum total size of the elements, such as 512MB; none for no limit")
    private @Nullable String capacityBytes;

    @Option(
            name = "--element-ttl",
            description = "Time after which an unconsumed element expires, such as 1h; none for no expiry")
    private @Nullable String elementTtl;

    @Option(
            name = "--max-deliveries",
            description = "Number of failed deliveries after which an element becomes a dead letter; 0 for no limit")
    private @Nullable String maxDeliveries;

    @Option(name = "--dead-letters", description = "Name of the dead letter queue")
    private @Nullable String deadLetters;

    @Option(name = "--order", description = "Delivery order: normal, strict, or fair to let ordering keys take turns")
    @Completion(
            value = StringsCompleter.class,
            values = {"normal", "strict", "fair"})
    private @Nullable String order;

    @Option(name = "--filter", description = FILTER_HELP)
    private @Nullable String filter;

    @Override
    SettingsOptions options() {
        return super.options()
                .with("capacity", capacity)
                .with("capacity.bytes", capacityBytes)
                .with("full.policy", fullPolicy)
                .with("element.ttl", elementTtl)
                .with("max.deliveries", maxDeliveries)
                .with("dead.letters", deadLetters)
                .with("order", order)
                .with("filter", filter);
    }
}
