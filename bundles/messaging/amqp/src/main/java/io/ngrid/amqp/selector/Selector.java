package io.ngrid.amqp.selector;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Message;
import io.ngrid.spi.Digests;
import io.ngrid.spi.selector.Condition;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** A JMS message selector, which can also exclude the messages of one sender. Immutable, and usable on any thread; nothing blocks. */
public final class Selector {
    /** Matches every message. */
    public static final Selector ALL = new Selector(Condition.ALL, null);

    private static final int MAX_QUICK_LENGTH = 1_000;

    private final Condition condition;
    private final @Nullable UUID excluded;

    private Selector(Condition condition, @Nullable UUID excluded) {
        this.condition = condition;
        this.excluded = excluded;
    }

    /**
     * Parses a client's selector, or the result of {@link #text}. A blank text matches every message.
     *
     * @throws Refusal with the condition {@code amqp:invalid-field} if the text is malformed or exceeds a limit
     */
    public static Selector parse(String text) {
        return parse(text, Condition::parse);
    }

    /** Like {@link #parse}, with the limits of a selector that is not stored. */
    public static Selector parseLong(String text) {
        return parse(text, Condition::parseLong);
    }

    /** Like {@link #parse}, with the limits of a stored filter, which an application may have defined. */
    public static Selector parseFilter(String text) {
        return parse(text, Condition::parseFilter);
    }

    private static Selector parse(String text, Function<String, Condition> parser) {
        Matcher noLocal = Condition.NO_LOCAL.matcher(text);
        UUID excluded = noLocal.lookingAt() ? UUID.fromString(noLocal.group(1)) : null;
        String condition = excluded == null ? text : text.substring(noLocal.end());
        try {
            return new Selector(parser.apply(condition), excluded);
        } catch (IllegalArgumentException e) {
            throw new Refusal(AmqpError.INVALID_FIELD, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns a selector that also excludes the messages that were stored with this origin, in place of any other origin. */
    public Selector excluding(String origin) {
        return new Selector(condition, Digests.of(origin));
    }

    /**
     * Returns a selector that also requires the condition of another one.
     *
     * @throws Refusal if the two together exceed a limit
     */
    public Selector and(Selector other) {
        String first = condition.text();
        String second = other.condition.text();
        Selector both = parseLong(
                first.isEmpty() || second.isEmpty() ? first + second : "(" + first + ") AND (" + second + ")");
        return new Selector(both.condition, excluded != null ? excluded : other.excluded);
    }

    /**
     * Returns a selector that sees each message as it was published. A subscription selects a message once, and must not
     * discard it after a failed delivery.
     */
    public Selector asPublished() {
        return new Selector(condition.asPublished(), excluded);
    }

    /** Whether the condition is true, as opposed to false or unknown. Never throws. */
    public boolean matches(Message message) {
        return (excluded == null || !excluded.equals(message.origin())) && condition.matches(message);
    }

    /** The text from which {@link #parse} restores this selector; empty for {@link #ALL}. */
    public String text() {
        if (excluded == null) {
            return condition.text();
        }
        return "/* noLocal " + excluded + (condition.text().isEmpty() ? " */" : " */ " + condition.text());
    }

    /** The {@link #text} without the excluded sender. */
    public String condition() {
        return condition.text();
    }

    /** Whether it excludes the messages of one sender. */
    public boolean excludesSender() {
        return excluded != null;
    }

    /** Whether the two differ only in their spelling. */
    public boolean isSameAs(Selector other) {
        return Objects.equals(excluded, other.excluded) && condition.isSameAs(other.condition);
    }

    /** Whether there is nothing to evaluate. */
    public boolean isAll() {
        return excluded == null && condition.text().isEmpty();
    }

    /** Whether an event loop may evaluate it. A search with {@code LIKE} can take tens of milliseconds. */
    public boolean isQuick() {
        return !condition.isCostly() && condition.text().length() <= MAX_QUICK_LENGTH;
    }

    /** Returns the hash by which later selectors recognize a message that they cannot match, without reading it. */
    public static int label(Message message) {
        return Objects.hashCode(message.property(Condition.CORRELATION_ID));
    }

    /** Returns a test that is true for the {@link #label} of every message that matches. */
    public IntPredicate labels() {
        Set<String> ids = condition.correlationIds();
        int[] hashes = ids == null
                ? null
                : ids.stream().mapToInt(String::hashCode).sorted().toArray();
        return label -> hashes == null || Arrays.binarySearch(hashes, label) >= 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Selector that && text().equals(that.text());
    }

    @Override
    public int hashCode() {
        return text().hashCode();
    }

    @Override
    public String toString() {
        return text();
    }
}
