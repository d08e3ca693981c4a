package io.ngrid.amqp.destination;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.amqp.settings.AmqpSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.protonj2.types.DescribedType;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnknownDescribedType;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/**
 * What a client has asked for in the source of a link. Immutable.
 *
 * @param subscription the named subscription that it means if the address is that of a topic
 * @param copying whether it browses if the address is that of a queue
 */
record SourceRequest(
        Selector selector, boolean noLocal, @Nullable SubscriptionId subscription, boolean shared, boolean copying) {
    private static final Symbol SELECTOR_NAME = Symbol.valueOf("apache.org:selector-filter:string");
    private static final Symbol NO_LOCAL_NAME = Symbol.valueOf("apache.org:no-local-filter:list");
    private static final Set<Object> SELECTOR = Set.of(SELECTOR_NAME, UnsignedLong.valueOf(0x0000468C00000004L));
    private static final Set<Object> NO_LOCAL = Set.of(NO_LOCAL_NAME, UnsignedLong.valueOf(0x0000468C00000003L));

    static SourceRequest of(Client client, String linkName, Source source) {
        List<Object> selectors = List.copyOf(filters(source, SELECTOR).values());
        if (selectors.size() > 1) {
            throw new Refusal(AmqpError.INVALID_FIELD, "A source can have only one selector: join them with AND.");
        }
        boolean shared = Termini.has(source.getCapabilities(), Termini.SHARED);
        boolean durable = source.getDurable() != null && source.getDurable() != TerminusDurability.NONE;
        return new SourceRequest(
                selectors.isEmpty() ? Selector.ALL : selector((DescribedType) selectors.getFirst()),
                !filters(source, NO_LOCAL).isEmpty(),
                shared || durable ? subscription(client, linkName, source.getCapabilities(), durable) : null,
                shared,
                Termini.COPY.equals(source.getDistributionMode()));
    }

    /** The links of a shared subscription need different names, so only the part before {@code |} names the subscription. */
    static SubscriptionId subscription(
            Client client, String linkName, Symbol @Nullable [] capabilities, boolean durable) {
        boolean shared = Termini.has(capabilities, Termini.SHARED);
        int end = shared ? linkName.indexOf('|') : -1;
        return new SubscriptionId(
                shared && Termini.has(capabilities, Termini.GLOBAL) ? null : client.containerId(),
                end < 0 ? linkName : linkName.substring(0, end),
                durable);
    }

    /** Returns the filters that the server applies, which its answer must list. */
    static Map<Symbol, Object> appliedFilters(Source source, boolean topic) {
        Map<Symbol, Object> applied = filters(source, SELECTOR);
        if (topic) {
            applied.putAll(filters(source, NO_LOCAL));
        }
        return applied;
    }

    /** Returns the filters that ask for a selector, under the names that Qpid JMS gives them; null if it needs none. */
    static @Nullable Map<Symbol, Object> filtersOf(Selector selector) {
        Map<Symbol, Object> filters = new LinkedHashMap<>();
        if (!selector.condition().isEmpty()) {
            filters.put(Symbol.valueOf("jms-selector"), new UnknownDescribedType(SELECTOR_NAME, selector.condition()));
        }
        if (selector.excludesSender()) {
            filters.put(Symbol.valueOf("no-local"), new UnknownDescribedType(NO_LOCAL_NAME, List.of()));
        }
        return filters.isEmpty() ? null : filters;
    }

    private static Map<Symbol, Object> filters(Source source, Set<Object> descriptors) {
        Map<Symbol, Object> found = new LinkedHashMap<>();
        if (source.getFilter() != null) {
            source.getFilter().forEach((name, filter) -> {
                if (filter instanceof DescribedType described
                        && described.getDescriptor() != null
                        && descriptors.contains(described.getDescriptor())) {
                    found.put(name, filter);
                }
            });
        }
        return found;
    }

    private static Selector selector(DescribedType filter) {
        if (!(filter.getDescribed() instanceof String text)) {
            throw new Refusal(AmqpError.INVALID_FIELD, "The value of a selector filter must be a string.");
        }
        return Selector.parseLong(text);
    }

    /** Returns the selector for a subscription. Every node stores it and evaluates it for each publication, so its limits are lower. */
    Selector storedSelector(Client client) {
        String text = selector.text();
        int max = client.config().get(AmqpSettings.SELECTOR_LENGTH_MAX);
        if (text.length() > max) {
            throw new Refusal(
                    AmqpError.INVALID_FIELD,
                    "The selector of the subscription has " + text.length() + " characters, and selector.length.max is "
                            + max + ". Shorten the selector, or raise the limit.");
        }
        Selector stored = Selector.parse(text);
        return noLocal ? stored.excluding(client.containerId()) : stored;
    }
}
