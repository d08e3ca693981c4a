package io.ngrid.spi.gateway;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Digests;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The policies of a gateway. Immutable. */
public final class Policies {
    /** Has no policy. */
    public static final Policies NONE = new Policies(List.of());

    private static final Comparator<String> MOST_SPECIFIC_FIRST = Comparator.<String>comparingInt(
                    pattern -> -pattern.replace("*", "").length())
            .thenComparingInt(String::length)
            .thenComparing(Comparator.reverseOrder());

    private final List<Policy> sorted;
    private final String digest;

    private Policies(List<Policy> sorted) {
        this.sorted = sorted;
        this.digest = Digests.shortHex(sorted.stream().map(Policy::toString).toArray(String[]::new));
    }

    /** Returns a copy with one more policy. Throws a {@link ConfigurationException} if another has its pattern. */
    public Policies with(Policy policy) {
        if (sorted.stream().anyMatch(other -> other.pattern().equals(policy.pattern()))) {
            throw new ConfigurationException("another policy has the pattern " + Printable.value(policy.pattern())
                    + "; join the two, or change one pattern");
        }
        return new Policies(Stream.concat(sorted.stream(), Stream.of(policy))
                .sorted(Comparator.comparing(Policy::pattern, MOST_SPECIFIC_FIRST))
                .toList());
    }

    /** Returns the policy for a queue, subscription or topic: the matching one with the most characters besides wildcards. */
    public Optional<Policy> of(QueueSettings queue) {
        return sorted.stream().filter(policy -> policy.covers(queue)).findFirst();
    }

    /** Returns the settings with which a client creates a queue, subscription or topic. */
    public QueueSettings applyTo(QueueSettings queue) {
        return of(queue).map(policy -> policy.applyTo(queue)).orElse(queue);
    }

    /** Lists the policies in the order of their precedence. */
    public List<Policy> list() {
        return sorted;
    }

    /** Is equal on nodes whose policies have the same effect. */
    public String digest() {
        return digest;
    }
}
