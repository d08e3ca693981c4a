package io.ngrid.amqp.message;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Printable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** The ways in which clients schedule a message: the annotations of AMQP, and the properties of ActiveMQ and Artemis. */
final class Schedule {
    private static final String DELAY = "AMQ_SCHEDULED_DELAY";
    private static final String CRON = "AMQ_SCHEDULED_CRON";
    private static final String REPEAT = "AMQ_SCHEDULED_REPEAT";
    private static final List<String> TIMES =
            List.of("_AMQ_SCHED_DELIVERY", "_HQ_SCHED_DELIVERY", "AMQ_SCHEDULED_TIME");
    private static final List<String> PROPERTIES = Stream.concat(
                    Stream.of(DELAY, CRON, REPEAT, "AMQ_SCHEDULED_PERIOD"), TIMES.stream())
            .toList();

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
        long delay = Math.max(standard, lifeExtension(properties));
        for (String name : TIMES) {
            delay = Math.max(delay, until(number(properties, name), now));
        }
        return delay;
    }

    /** Returns the delay after which a message's time to live begins. That is so only for the property of ActiveMQ. */
    static long lifeExtension(Map<String, Object> properties) {
        return Math.max(0, number(properties, DELAY));
    }

    /** Adds the {@link #lifeExtension} to the expiry time of a stored message. */
    static Sections withExtendedLife(Sections message) {
        long extension;
        try {
            extension = lifeExtension(message.entries(Section.APPLICATION_PROPERTIES));
        } catch (Refusal storedByAnEarlierRelease) {
            return message;
        }
        long expiry = Message.millis(message.fields(Section.PROPERTIES)[Section.EXPIRY_TIME]);
        if (extension == 0 || expiry <= 0 || expiry + extension < 0) {
            return message;
        }
        List<byte[]> fields = message.encodedFields(Section.PROPERTIES, 0);
        fields.set(Section.EXPIRY_TIME, Encoded.timestamp(expiry + extension));
        return message.with(Section.PROPERTIES, fields);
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
