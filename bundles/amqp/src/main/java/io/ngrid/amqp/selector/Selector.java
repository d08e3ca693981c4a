package io.ngrid.amqp.selector;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Digests;
import io.ngrid.amqp.message.Message;
import io.ngrid.api.Printable;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** A JMS message selector, which can also exclude the messages of one sender. Immutable, and usable on any thread; nothing blocks. */
public final class Selector {
    /** The maximum number of characters. With {@link #excluding}, the text still fits into the filter of a subscription. */
    public static final int MAX_LENGTH = 4_000;

    /** The maximum depth of parentheses and {@code NOT}. */
    public static final int MAX_NESTING = 32;

    /** The maximum number of logical, comparison and arithmetic operators, which bounds the depth of the expression. */
    public static final int MAX_OPERATORS = 400;

    /** The number of characters that the {@code LIKE} conditions may compare for one message. After that, their result is unknown. */
    public static final int MAX_LIKE_STEPS = 10_000_000;

    /** Matches every message. */
    public static final Selector ALL = new Selector("", evaluation -> true, false, null);

    /** Part of the stored filter of subscriptions. It is a comment, so that the rest of the text keeps its meaning and its limits. */
    private static final Pattern NO_LOCAL =
            Pattern.compile("/\\* noLocal (\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}) \\*/ ?");

    private final String condition;
    private final Term term;
    private final boolean costly;
    private final @Nullable UUID excluded;

    private Selector(String condition, Term term, boolean costly, @Nullable UUID excluded) {
        this.condition = condition;
        this.term = term;
        this.costly = costly;
        this.excluded = excluded;
    }

    /**
     * Parses a client's selector, or the result of {@link #text}. A blank text matches every message.
     *
     * @throws Refusal with the condition {@code amqp:invalid-field} if the text is malformed or exceeds a limit
     */
    public static Selector parse(String text) {
        Matcher noLocal = NO_LOCAL.matcher(text);
        UUID excluded = noLocal.lookingAt() ? UUID.fromString(noLocal.group(1)) : null;
        String condition = excluded == null ? text : text.substring(noLocal.end());
        if (condition.isBlank()) {
            return excluded == null ? ALL : new Selector("", ALL.term, false, excluded);
        }
        try {
            Source source = new Source(condition);
            return new Selector(
                    condition,
                    new Terms(source.likes()).compile(source.parse()),
                    !source.likes().isEmpty(),
                    excluded);
        } catch (IllegalArgumentException e) {
            throw new Refusal(
                    AmqpError.INVALID_FIELD,
                    "The selector \"" + Printable.value(condition) + "\" is not allowed: " + e.getMessage() + ".",
                    e);
        }
    }

    /** Returns a selector that also excludes the messages that were stored with this origin, in place of any other origin. */
    public Selector excluding(String origin) {
        return new Selector(condition, term, costly, Digests.of(origin));
    }

    /**
     * Returns a selector that also requires the condition of another one.
     *
     * @throws Refusal if the two together exceed a limit
     */
    public Selector and(Selector other) {
        Selector both = condition.isEmpty() || other.condition.isEmpty()
                ? parse(condition + other.condition)
                : parse("(" + condition + ") AND (" + other.condition + ")");
        return new Selector(both.condition, both.term, both.costly, excluded != null ? excluded : other.excluded);
    }

    /**
     * Returns a selector that sees each message as it was published. A subscription selects a message once, and must not
     * discard it after a failed delivery.
     */
    public Selector asPublished() {
        return isAll()
                ? this
                : new Selector(condition, evaluation -> term.evaluate(evaluation.asPublished()), costly, excluded);
    }

    /** Whether the condition is true, as opposed to false or unknown. Never throws. */
    public boolean matches(Message message) {
        return (excluded == null || !excluded.equals(message.origin()))
                && Boolean.TRUE.equals(term.evaluate(new Evaluation(message)));
    }

    /** The text from which {@link #parse} restores this selector; empty for {@link #ALL}. */
    public String text() {
        if (excluded == null) {
            return condition;
        }
        return "/* noLocal " + excluded + (condition.isEmpty() ? " */" : " */ " + condition);
    }

    /** Whether there is nothing to evaluate. */
    public boolean isAll() {
        return excluded == null && condition.isEmpty();
    }

    /** Whether one evaluation can take tens of milliseconds, because it searches properties with {@code LIKE}. */
    public boolean isCostly() {
        return costly;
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
