package io.ngrid.spi.admin;

import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Units;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.gateway.Wildcards;
import io.ngrid.spi.settings.Escapes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * Applies the policies of this node's AMQP server to the queues and subscriptions that clients have created.
 *
 * @since 1.6
 */
public interface PolicyOperations {
    /**
     * What a policy would do to a queue.
     *
     * @param policy its pattern
     * @param differences the settings that would change, with both values; empty if only the policy is new
     * @param expiring the number of elements that are older than the new time to live
     * @param effects what the change would discard, or why it is not made; empty if neither applies
     * @param skipped whether the change is not made
     */
    record Change(
            QueueSettings before,
            QueueSettings after,
            String policy,
            String differences,
            long expiring,
            String effects,
            boolean skipped) {
        /** The name of the queue. */
        public String queue() {
            return before.name();
        }

        /** Describes the change to an operator: the settings first, and then any effects. */
        public List<String> lines() {
            String settings =
                    queue() + ", policy " + policy + ": " + (differences.isEmpty() ? "same settings" : differences);
            return effects.isEmpty() ? List.of(settings) : List.of(settings, (skipped ? "skipped: " : "") + effects);
        }

        /**
         * Returns a code that identifies the queues and settings that a preview changes. It ignores the numbers of elements, which change
         * continuously under traffic.
         */
        public static String confirmation(List<Change> preview) {
            CRC32 checksum = new CRC32();
            applicable(preview).stream()
                    .map(change -> String.join("\n", change.queue(), change.policy(), change.differences(), ""))
                    .sorted()
                    .forEach(text -> checksum.update(text.getBytes(StandardCharsets.UTF_8)));
            return HexFormat.of().toHexDigits((int) checksum.getValue());
        }

        /** Returns the changes of a preview that are not skipped. */
        public static List<Change> applicable(List<Change> preview) {
            return preview.stream().filter(change -> !change.skipped()).toList();
        }
    }

    /** The numbers of queues that {@link #applyConfirmed} has changed and skipped. */
    record Applied(int changed, int skipped) {
        /** Describes the result to an operator. */
        public String summary() {
            return "changed " + Units.count(changed, "queue")
                    + (skipped == 0
                            ? ""
                            : "; skipped " + Units.count(skipped, "queue") + "; the preview has the reasons");
        }
    }

    /** Whether the argument of {@link #preview} matches a stored name, or its address. */
    static boolean matches(String queues, String name) {
        return Wildcards.matches(queues, name) || Wildcards.matches(queues, Escapes.toAddress(name));
    }

    /** Lists the policies with their settings, in the order of their precedence. */
    List<Policy> list();

    /**
     * Lists the queues whose settings differ from those of their policy, and changes nothing. A subscription of which only the topic matches
     * is listed as skipped.
     *
     * @param queues the name of a queue, with {@code *} for any text
     */
    List<Change> preview(String queues);

    /** Makes a change of a {@link #preview}. Fails if the queue's settings have changed since. */
    void apply(Change change);

    /**
     * Makes changes one at a time, and continues after one that is refused.
     *
     * @param onRefused receives a change that was not made, and the reason
     * @throws IllegalStateException unless all were made; the others remain in effect
     */
    void applyAll(List<Change> changes, Consumer<Change> onChanged, BiConsumer<Change, String> onRefused);

    /**
     * Makes the changes of a new preview, for channels that cannot ask for confirmation.
     *
     * @param confirmation the {@link Change#confirmation} of the preview that the operator has seen
     * @throws io.ngrid.spi.view.RefusedException if the preview has changed, or every change was refused; nothing is changed
     * @throws IllegalStateException if only some queues were changed
     */
    Applied applyConfirmed(String queues, String confirmation);
}
