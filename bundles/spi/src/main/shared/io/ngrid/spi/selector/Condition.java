package io.ngrid.spi.selector;

import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Printable;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.qpid.selector.filter.Expression;

/** The condition of a JMS message selector. Immutable, and usable on any thread; nothing blocks. */
public final class Condition {
    /** The maximum number of characters. With {@link #NO_LOCAL}, the text still fits into the filter of a subscription. */
    public static final int MAX_LENGTH = 4_000;

    /** The maximum number of characters for {@link #parseLong}. */
    public static final int MAX_LONG_LENGTH = 128_000;

    /** The maximum number of {@code OR} operators for {@link #parseLong}, which do not count as operators, like the one after each. */
    public static final int MAX_ALTERNATIVES = 2_000;

    /** The maximum depth of parentheses and {@code NOT}. */
    public static final int MAX_NESTING = 32;

    /** The maximum number of logical, comparison and arithmetic operators, which bounds the depth of the expression. */
    public static final int MAX_OPERATORS = 400;

    /** The number of characters that the {@code LIKE} conditions may compare for one message. After that, their result is unknown. */
    public static final int MAX_LIKE_STEPS = 10_000_000;

    /** Matches every message. */
    public static final Condition ALL = new Condition("", evaluation -> true, false, null);

    /**
     * Precedes the condition in the stored filter of a subscription that excludes one AMQP sender, whose digest is its group. It is a comment, so
     * that the rest of the text keeps its meaning and its limits.
     */
    public static final Pattern NO_LOCAL =
            Pattern.compile("/\\* noLocal (\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}) \\*/ ?");

    /** The property by which requesters select their replies. */
    public static final String CORRELATION_ID = "JMSCorrelationID";

    /** The value of a property that is not known before the message has been stored. */
    static final Object UNDETERMINED = new Object();

    private final String text;
    private final Term term;
    private final boolean costly;
    private final @Nullable Set<String> correlationIds;

    private Condition(String text, Term term, boolean costly, @Nullable Set<String> correlationIds) {
        this.correlationIds = correlationIds;
        this.text = text;
        this.term = term;
        this.costly = costly;
    }

    /**
     * Parses a condition. A blank text matches every message.
     *
     * @throws IllegalArgumentException if the text is malformed or exceeds a limit; its message is a sentence for the user
     */
    public static Condition parse(String text) {
        return parse(text, MAX_LENGTH, false);
    }

    /** Like {@link #parse}, for a condition that is never stored, and may therefore list many alternatives. */
    public static Condition parseLong(String text) {
        return parse(text, MAX_LONG_LENGTH, true);
    }

    private static Condition parse(String text, int maxLength, boolean isLong) {
        if (text.isBlank()) {
            return ALL;
        }
        try {
            Source source = new Source(text, maxLength, isLong);
            Expression parsed = source.parse();
            return new Condition(
                    text,
                    new Terms(source.likes()).condition(parsed, true),
                    !source.likes().isEmpty(),
                    Terms.requiredValues(parsed, CORRELATION_ID));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "The selector \"" + Printable.value(text) + "\" is not allowed: " + e.getMessage() + ".", e);
        }
    }

    /** Like {@link #parse}, for the stored filter of a subscription. It ignores {@link #NO_LOCAL}, because an application is no AMQP sender. */
    public static Condition parseFilter(String text) {
        Matcher noLocal = NO_LOCAL.matcher(text);
        return parse(noLocal.lookingAt() ? text.substring(noLocal.end()) : text, HeaderFilter.MAX_SELECTOR, false);
    }

    /** Returns a condition that sees each message as it was published, whatever its earlier deliveries. */
    public Condition asPublished() {
        return new Condition(text, evaluation -> term.evaluate(evaluation.asPublished()), costly, correlationIds);
    }

    /**
     * Whether the condition is true, as opposed to false or unknown. For a {@link Publication}, it is also true if that depends on a value that
     * is not known yet. Never throws.
     */
    public boolean matches(Selectable message) {
        Evaluation evaluation = new Evaluation(message);
        return Boolean.TRUE.equals(term.evaluate(evaluation)) || evaluation.isInconclusive();
    }

    /** The text from which {@link #parse} restores this condition; empty for {@link #ALL}. */
    public String text() {
        return text;
    }

    /** Whether the two texts differ only in their spelling. Both must be within the limits of {@link #parse}. Conditions can still be logically equivalent if this is false. */
    public boolean isSameAs(Condition other) {
        return text.equals(other.text) || normalForm().equals(other.normalForm());
    }

    private String normalForm() {
        Source source = new Source(text.isEmpty() ? "TRUE" : text, HeaderFilter.MAX_SELECTOR, false);
        return new NormalForm(source.arguments()).of(source.parse());
    }

    /** The correlation IDs of which a message must have one to match; null if the condition does not list them. */
    public @Nullable Set<String> correlationIds() {
        return correlationIds;
    }

    /** Whether one evaluation can take tens of milliseconds, because it searches properties with {@code LIKE}. */
    public boolean isCostly() {
        return costly;
    }
}
