package io.ngrid.amqp.destination;

import io.ngrid.amqp.message.Addresses;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.spi.Digests;
import io.ngrid.spi.gateway.Subscription;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What identifies a named subscription in the cluster. The name of a durable one's queue follows from it and the topic, so the queues
 * are the only record of such subscriptions.
 *
 * @param clientId null for a global subscription
 */
record SubscriptionId(@Nullable String clientId, String name, boolean durable) {
    private static final String DEAD_LETTERS = ".dlq";
    private static final int MAX_QUEUE_NAME = Names.MAX_NAME - DEAD_LETTERS.length();
    private static final int MAX_PART = 32;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*+");
    private static final Pattern ENDS_WITH_DIGEST = Pattern.compile(".*-[0-9a-f]{" + Digests.SHORT_LENGTH + "}");
    private static final Pattern OTHER_CHARACTERS = Pattern.compile("[^A-Za-z0-9_-]+");

    private String digest() {
        return clientId == null ? Digests.shortHex(name) : Digests.shortHex(clientId, name);
    }

    /** Returns the key of its {@link Claim}. */
    String key() {
        return (durable ? "durable " : "volatile ") + readable() + "-" + digest();
    }

    /** Returns {@code TOPIC.NAME}, as native programs would name it, if it is global and that is a valid name. */
    Optional<String> nativeQueue(String topic) {
        String queue = topic + "." + name;
        return clientId == null
                        && queue.length() <= MAX_QUEUE_NAME
                        && PLAIN.matcher(queue).matches()
                        && !queue.endsWith(DEAD_LETTERS)
                        && !ENDS_WITH_DIGEST.matcher(queue).matches()
                ? Optional.of(queue)
                : Optional.empty();
    }

    /** Returns {@code TOPIC.CLIENT.NAME-DIGEST}, shortened as necessary. Only the digest makes it unique. */
    String queue(String topic) {
        String end = "." + readable() + "-" + digest();
        String start = topic.substring(0, Math.min(topic.length(), MAX_QUEUE_NAME - end.length()));
        return (start.endsWith(".") ? start.substring(0, start.length() - 1) : start) + end;
    }

    /** Returns {@code TOPIC.CLIENT.NAME}, under which an operator can declare it, if it has a client ID. */
    Optional<String> declaredQueue(String topic) {
        return Optional.ofNullable(clientId)
                .map(client -> Addresses.toName(Addresses.toAddress(topic) + "." + client + "." + name));
    }

    /** Returns the names that its queue can have, the preferred one first. */
    Stream<String> queues(String topic) {
        return Stream.concat(nativeQueue(topic).stream(), Stream.of(queue(topic)));
    }

    /** Returns its queue. A restore can leave a second one, which is newer than the one that the client has been using. */
    Optional<Subscription> among(List<Subscription> subscriptions) {
        String end = "-" + digest();
        return subscriptions.stream()
                .filter(each ->
                        each.name().endsWith(end) || nativeQueue(each.topic()).equals(Optional.of(each.name())))
                .filter(Subscription::isOfClient)
                .min(Comparator.comparingLong(Subscription::created));
    }

    private String readable() {
        return clientId == null ? readable(name) : readable(clientId) + "." + readable(name);
    }

    private static String readable(String text) {
        String part = OTHER_CHARACTERS
                .matcher(text.substring(0, Math.min(text.length(), MAX_PART)))
                .replaceAll("_");
        return part.isEmpty() ? "_" : part;
    }

    @Override
    public String toString() {
        return "subscription " + Printable.value(name)
                + (clientId == null ? "" : " of client " + Printable.value(clientId));
    }
}
