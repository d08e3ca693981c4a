package io.ngrid.services;

import io.ngrid.api.CodecFactory;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The codecs that bundles have registered as services. Thread-safe; calls no application code. */
final class CodecRegistry {
    /**
     * One registration.
     *
     * @param source identifies the service in messages
     */
    record Provider(String name, int ranking, String source, CodecFactory factory) {}

    /** Holds a codec, and must release it when its provider is no longer the selected one. */
    interface User {
        /** Called with the lock of the registry held. */
        void providersChanged();
    }

    static final List<String> BUILT_IN = List.of("string", "bytes", "kryo", "ngrid.amqp");

    private final Map<Long, Provider> providers = new HashMap<>();
    private final Set<User> users = Collections.newSetFromMap(new WeakHashMap<>());
    private final Set<String> everRegistered = new HashSet<>();
    private boolean closed;

    /** Adds or replaces the provider with a service ID. */
    synchronized void put(long id, Provider provider) {
        providers.put(id, provider);
        everRegistered.add(provider.name());
        changed();
    }

    synchronized void remove(long id) {
        providers.remove(id);
        changed();
    }

    private void changed() {
        users.forEach(User::providersChanged);
        notifyAll();
    }

    /** The user is weakly referenced. */
    synchronized void register(User user) {
        users.add(user);
    }

    /**
     * Returns the provider with the highest ranking, or null if there is none or a tie. Service IDs do not break a tie,
     * because they depend on the start order, and the stored format would change with it.
     */
    synchronized @Nullable Provider selected(String name) {
        List<Provider> best = best(name);
        return best.size() == 1 ? best.getFirst() : null;
    }

    private List<Provider> best(String name) {
        List<Provider> named = providers.values().stream()
                .filter(provider -> provider.name().equals(name))
                .toList();
        int highest = named.stream().mapToInt(Provider::ranking).max().orElse(0);
        return named.stream()
                .filter(provider -> provider.ranking() == highest)
                .sorted(Comparator.comparing(Provider::source))
                .toList();
    }

    /** Waits for {@link #selected}. Returns null if the deadline passes or the registry is closed. */
    synchronized @Nullable Provider await(String name, long deadlineNanos) throws InterruptedException {
        while (true) {
            Provider provider = selected(name);
            long remaining = deadlineNanos - System.nanoTime();
            if (provider != null || closed || remaining <= 0) {
                return provider;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
    }

    synchronized boolean isAvailable(String name) {
        return BUILT_IN.contains(name) || selected(name) != null;
    }

    /** The names of the built-in and registered codecs, in alphabetical order. */
    synchronized Set<String> available() {
        Set<String> names = new TreeSet<>(BUILT_IN);
        providers.values().forEach(provider -> names.add(provider.name()));
        return names;
    }

    /** Returns the known codec that a name probably stands for, or null. */
    synchronized @Nullable String similar(String name) {
        Set<String> known = available();
        known.add("json");
        return known.contains(name)
                ? null
                : known.stream()
                        .filter(other -> Spelling.isSimilar(name, other))
                        .findFirst()
                        .orElse(null);
    }

    /**
     * Whether a name is more probably a typing error than another codec. Related formats differ in their first letter ({@code bson}), a
     * suffix ({@code jsonl}) or a version number.
     */
    synchronized boolean looksMisspelt(String name) {
        String intended = similar(name);
        if (intended == null || everRegistered.contains(name) || !digits(name).equals(digits(intended))) {
            return false;
        }
        if (name.startsWith(intended)) {
            return intended.endsWith(name.substring(intended.length())); // a doubled last letter
        }
        return Spelling.hasSameLetters(name, intended) || name.regionMatches(0, intended, 0, 1);
    }

    private static String digits(String name) {
        return name.replaceAll("\\D", "");
    }

    /** Explains why no provider is selected. */
    synchronized String problem(String name) {
        List<Provider> best = best(name);
        if (best.size() > 1) {
            return "codec " + name + " is registered more than once with the same service.ranking, by "
                    + best.stream().map(Provider::source).collect(Collectors.joining(" and "))
                    + "; stop all but one, or give one a higher ranking";
        }
        return "codec " + name + " is not available in this container; "
                + (name.equals("json")
                        ? "install the feature ngrid-json"
                        : "start the bundle that registers it as a service with ngrid.codec=" + name
                                + ", or correct the name");
    }

    /** Ends all waits. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
