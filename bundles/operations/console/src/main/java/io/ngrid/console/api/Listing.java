package io.ngrid.console.api;

import io.ngrid.console.http.Parameters;
import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Filters, sorts and pages queues, topics, maps, locks or connections.
 *
 * @param member the name of the list in the result
 * @param orders the values of the parameter {@code sort}
 */
record Listing<T>(String member, Function<T, String> name, Map<String, Comparator<T>> orders) {
    static final Listing<QueueSummary> QUEUES = new Listing<>(
            "queues",
            QueueSummary::name,
            Map.ofEntries(
                    Map.entry("name", Comparator.comparing(QueueSummary::name)),
                    Map.entry("ready", Comparator.comparingLong(QueueSummary::ready)),
                    Map.entry("delayed", Comparator.comparingLong(QueueSummary::delayed)),
                    Map.entry("blocked", Comparator.comparingLong(QueueSummary::blocked)),
                    Map.entry("inFlight", Comparator.comparingLong(QueueSummary::inFlight)),
                    Map.entry("dead", Comparator.comparingLong(QueueSummary::dead)),
                    Map.entry("offeredPerSecond", Comparator.comparingDouble(QueueSummary::offeredPerSecond)),
                    Map.entry("takenPerSecond", Comparator.comparingDouble(QueueSummary::takenPerSecond)),
                    Map.entry("oldestMillis", Comparator.comparingLong(QueueSummary::oldestMillis)),
                    Map.entry("consumers", Comparator.comparingInt(QueueSummary::consumers)),
                    Map.entry("handlingP99Micros", Comparator.comparingLong(QueueSummary::handlingP99Micros))));

    static final Listing<TopicSummary> TOPICS = new Listing<>(
            "topics",
            TopicSummary::name,
            Map.of(
                    "name", Comparator.comparing(TopicSummary::name),
                    "published", Comparator.comparingLong(TopicSummary::published),
                    "publishedPerSecond", Comparator.comparingDouble(TopicSummary::publishedPerSecond)));

    static final Listing<MapSummary> MAPS = new Listing<>(
            "maps",
            MapSummary::name,
            Map.of(
                    "name", Comparator.comparing(MapSummary::name),
                    "size", Comparator.comparingLong(MapSummary::size),
                    "bytes", Comparator.comparingLong(MapSummary::bytes),
                    "memoryBytes", Comparator.comparingLong(MapSummary::memoryBytes)));

    static final Listing<LockSummary> LOCKS = new Listing<>(
            "locks",
            LockSummary::name,
            Map.of("name", Comparator.comparing(LockSummary::name), "node", Comparator.comparing(LockSummary::node)));

    static final Listing<ConnectionSummary> CONNECTIONS = new Listing<>(
            "connections",
            ConnectionSummary::id,
            Map.of(
                    "name", ConnectionSummary.BY_ID,
                    "clientId", Comparator.comparing(ConnectionSummary::clientId),
                    "user", Comparator.comparing(ConnectionSummary::user),
                    "producers", Comparator.comparingInt(ConnectionSummary::producers),
                    "blockedProducers", Comparator.comparingInt(ConnectionSummary::blockedProducers),
                    "consumers", Comparator.comparingInt(ConnectionSummary::consumers),
                    "unsettled", Comparator.comparingLong(ConnectionSummary::unsettled),
                    "openTransactions", Comparator.comparingInt(ConnectionSummary::openTransactions)));

    Object page(Call call, Stream<T> all) {
        Predicate<String> filter = call.filter();
        return pageOfMatches(call, all.filter(each -> filter.test(name.apply(each))));
    }

    /** Sorts and pages items that the caller has filtered. */
    Map<String, Object> pageOfMatches(Call call, Stream<T> filtered) {
        Parameters parameters = call.parameters();
        Comparator<T> ascending = parameters.choice("sort", orders, "name");
        Comparator<T> order = parameters.choice("order", Map.of("asc", ascending, "desc", ascending.reversed()), "asc");
        long offset = parameters.number("offset", 0, Long.MAX_VALUE, 0);
        List<T> matches = filtered.sorted(order.thenComparing(name)).toList();
        Map<String, Object> page = new LinkedHashMap<>();
        page.put("total", matches.size());
        page.put("offset", offset);
        page.put(member, matches.stream().skip(offset).limit(call.limit()).toList());
        return page;
    }
}
