package io.ngrid.amqp.message;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Printable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** The ways in which clients schedule a message: the annotations of AMQP, and the properties of ActiveMQ and Artemis. */
final class Schedule {
    private static final String DELAY = "AMQ_SCHEDULED_DELAY";
    private static final String CRON = "AMQ_SCHEDULED_CRON";
    private static final String REPEAT = "AMQ_SCHEDULED_REPEAT";
    private static final String DELIVERY = "_AMQ_SCHED_DELIVERY";
    private static final List<String> PROPERTIES = List.of(DELAY, CRON, REPEAT, "AMQ_SCHEDULED_PERIOD", DELIVERY);

    private Schedule() {}

    /** Returns the longest delay that a message asks for, in milliseconds. Throws a {@link Refusal} if it asks for repetitions. */
    static long delay(Message message, long now) {
        Map<String, Object> properties = message.properties();
        if (isSet(properties.get(CRON))
                || isSet(message.annotation("x-opt-delivery-cron"))
                || number(properties, REPEAT) != 0
                || Message.millis(message.annotation("x-opt-delivery-repeat")) != 0) {
            throw new Refusal(
                    AmqpError.NOT_IMPLEMENTED,
                    "Cron schedules and repetitions are not supported. Remove " + CRON + " and " + REPEAT
                            + ", and send each occurrence with a delay, or from a scheduler.");
        }
        long time = Message.millis(message.annotation(Message.DELIVERY_TIME));
        long standard = time != 0 ? until(time, now) : Message.millis(message.annotation("x-opt-delivery-delay"));
        return Math.max(Math.max(standard, lifeExtension(message)), until(number(properties, DELIVERY), now));
    }

    /** Returns the delay after which a message's time to live begins. That is so only for the property of ActiveMQ. */
    static long lifeExtension(Message message) {
        return Math.max(0, number(message.properties(), DELAY));
    }

    /** Whether the expiry time in a message is too early, because it lacks the {@link #lifeExtension}. */
    static boolean extendsLife(Map<String, Object> properties) {
        return properties.containsKey(DELAY);
    }

    /** Removes the properties for a delivery. Frameworks copy properties, and would delay a forwarded message again. */
    static Sections removed(Sections message, Map<String, Object> properties) {
        Sections result = message;
        for (String name : PROPERTIES) {
            result = properties.containsKey(name) ? result.withProperty(name, null) : result;
        }
        return result;
    }

    static long until(long time, long now) {
        return Math.max(time, now) - now;
    }

    private static boolean isSet(@Nullable Object value) {
        return value != null && !value.equals("");
    }

    private static long number(Map<String, Object> properties, String name) {
        Object value = properties.get(name);
        if (!isSet(value) || value instanceof Number || value instanceof Instant) {
            return Message.millis(value);
        }
        try {
            return Long.parseLong(String.valueOf(value).strip());
        } catch (NumberFormatException e) {
            throw new Refusal(
                    AmqpError.INVALID_FIELD,
                    "The property " + name + " is " + Printable.value(Headers.text(value))
                            + ". Set it to a whole number, or remove it.",
                    e);
        }
    }
}
