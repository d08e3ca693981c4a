package io.ngrid.spi.selector;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The evaluation of one selector for one message. */
final class Evaluation {
    private static final Pattern INTEGER = Pattern.compile("[+-]?\\d{1,18}");
    private static final Pattern DECIMAL = Pattern.compile("[+-]?\\d++(\\.\\d++)?([eE][+-]?\\d++)?");
    private static final int MAX_NUMBER_LENGTH = 40;
    private static final Map<String, Object> FIRST_DELIVERY = Map.of("JMSRedelivered", false, "JMSXDeliveryCount", 1L);

    private final Selectable message;
    private boolean asPublished;
    private int steps;
    private int undetermined;

    Evaluation(Selectable message) {
        this.message = message;
    }

    /** Makes the rest of this evaluation ignore earlier deliveries. */
    Evaluation asPublished() {
        asPublished = true;
        return this;
    }

    /** A property, with the AMQP types that selectors lack converted to the nearest that they have. */
    @Nullable
    Object property(String name) {
        Object value =
                asPublished && FIRST_DELIVERY.containsKey(name) ? FIRST_DELIVERY.get(name) : message.property(name);
        if (Condition.UNDETERMINED.equals(value)) {
            undetermined++;
            return null;
        }
        if (value instanceof BigInteger number) {
            return number.bitLength() < Long.SIZE ? (Object) number.longValue() : (Object) number.doubleValue();
        }
        if (value instanceof Instant time) {
            return time.toEpochMilli();
        }
        return value instanceof UUID ? value.toString() : value;
    }

    /** The value as a number, or null. Text is one only in a header of an element, which cannot have another type. */
    @Nullable
    Number number(@Nullable Object value) {
        if (value instanceof String text && message.isUntyped() && text.length() <= MAX_NUMBER_LENGTH) {
            if (INTEGER.matcher(text).matches()) {
                return Long.valueOf(text);
            }
            return DECIMAL.matcher(text).matches() ? Double.valueOf(text) : null;
        }
        return value instanceof Number number ? number : null;
    }

    /** Like {@link #number}, for a boolean. */
    @Nullable
    Boolean truth(@Nullable Object value) {
        if (message.isUntyped() && ("true".equals(value) || "false".equals(value))) {
            return "true".equals(value);
        }
        return value instanceof Boolean truth ? truth : null;
    }

    /** The result of a predicate, or the assumed one if it reads a value that is not known yet. */
    @Nullable
    Object assuming(Boolean assumed, Term predicate) {
        int before = undetermined;
        Object result = predicate.evaluate(this);
        return undetermined == before ? result : assumed;
    }

    /** Whether an assumption may have used up steps that a later evaluation, which knows the value, still has. */
    boolean isInconclusive() {
        return undetermined > 0 && steps > Condition.MAX_LIKE_STEPS;
    }

    /** Counts a step of a {@code LIKE} condition, and returns whether it is within the limit. */
    boolean step() {
        return ++steps <= Condition.MAX_LIKE_STEPS;
    }
}
