package io.ngrid.spi.admin;

import io.ngrid.api.DeadLetter;
import io.ngrid.api.ElementState;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Units;
import io.ngrid.spi.view.HeldElement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Operations on queues, which may be temporary. They reflect earlier changes made on any node.
 *
 * <p>Settings use the keys and value syntax of a queue's configuration file, without {@code name}; {@code none} clears an optional limit.
 */
public interface QueueOperations {
    /** The characters of content in a page. */
    int PREVIEW_LENGTH = 200;
    /** The characters of content of a single element, key or value. */
    int CONTENT_LENGTH = 1 << 20;
    /**
     * A page of elements.
     *
     * @param next the sequence at which the next page starts; -1 on the last page
     */
    record Page(List<ElementView> elements, long next) {}
    /**
     * The result of a redrive.
     *
     * @param remaining the number of dead letters shortly afterwards
     * @param reason why those were not requeued; empty if there are none, or the redrive reached its maximum
     */
    record Redriven(long count, long remaining, String reason) {
        /** Describes both numbers. */
        public String text() {
            return "requeued " + Units.count(count, "dead letter")
                    + (remaining == 0 ? "" : " and left " + remaining)
                    + (reason.isEmpty() ? "" : ": " + reason);
        }
    }
    /** The settings in effect, with defaults filled in, in the order of the manual. */
    Map<String, String> settings(String queue);
    /** The settings as stored. */
    QueueSettings storedSettings(String queue);
    /** Creates a queue, even if it was deleted. */
    ChangeResult create(String queue, Map<String, String> settings);
    /** Changes the given settings and keeps the others. */
    ChangeResult set(String queue, Map<String, String> settings);
    /** Deletes a queue and its dead letters; without {@code force}, only if both are empty. */
    ChangeResult delete(String queue, boolean force);
    /** Drops all elements. */
    ChangeResult purge(String queue);
    /** Requeues up to {@code max} dead letters. */
    Redriven redrive(String queue, long max);
    /** Pauses consumption on all nodes. */
    ChangeResult pause(String queue);
    /** Resumes consumption. */
    ChangeResult resume(String queue);
    /** Appends a text, and returns false if the queue is full. */
    boolean offer(String queue, String text);
    /**
     * Appends a text with options.
     *
     * @param options any of {@code priority}, {@code ttl}, {@code delay}, {@code dedup.key}, {@code ordering.key}, {@code job.id},
     *     {@code job.mode} ({@code keep} or {@code replace}), {@code attachment} in Base64, and {@code header.NAME}
     * @since 1.5
     */
    OfferResult offer(String queue, String text, Map<String, String> options);
    /** Names the limits that can have refused an offer with these options. The result {@code FULL} does not distinguish them. */
    String explainFull(String queue, Map<String, String> options);
    /** Removes the head, and returns it as text or hexadecimal. */
    @Nullable
    String poll(String queue);
    /** Returns the head as text or hexadecimal. */
    @Nullable
    String peek(String queue);
    /** Returns ready elements by their position in delivery order, as text or hexadecimal. */
    List<String> browse(String queue, long offset, int max);
    /** Lists up to 100 leases, those that expire first. */
    List<HeldElement> held(String queue);
    /** Lists dead letters without their content. */
    List<DeadLetter> deadLetters(String queue, long fromSequence, int max);
    /** Lists up to 1,000 elements in a state, with a preview of their content. */
    Page elements(String queue, ElementState state, long fromSequence, int max);
    /** Returns an element with its content. */
    ElementView element(String queue, long sequence);
    /** Returns the stack trace of a dead letter as untrusted lines; empty if the element has none, or does not exist. */
    String stackTrace(String queue, long sequence);
    /** Deletes an element. */
    ChangeResult deleteElement(String queue, long sequence);

    /** Returns the current element with a job ID, with its content. */
    ElementView job(String queue, JobId job);

    /** Cancels the current element with a job ID. */
    ChangeResult.Cancelled cancelJob(String queue, JobId job);

    /** Returns the job ID that an operator has entered, where an empty ordering key means none. */
    static JobId jobId(String id, String orderingKey) {
        return orderingKey.isEmpty() ? JobId.of(id) : JobId.of(orderingKey, id);
    }

    /** Counts the elements and dead letters of a queue that are set aside as damaged. */
    DamagedElements damagedElements(String queue);

    /** Present if an element is damaged, so that it can be deleted but not read. */
    Optional<DamagedElements> damagedElement(String queue, long sequence);

    /**
     * Deletes all {@link #damagedElements}.
     *
     * @param confirmed their number
     * @throws IllegalArgumentException if the queue has another number of them; nothing was changed
     */
    ChangeResult deleteDamagedElements(String queue, long confirmed);
    /** Returns a dead letter to its queue. */
    ChangeResult retryElement(String queue, long sequence);
    /** Ends the delay of an element. */
    ChangeResult deliverElement(String queue, long sequence);
    /** Moves an element to another queue. */
    ChangeResult moveElement(String queue, long sequence, String target);

    /**
     * As {@link #elements}, for a group.
     *
     * @since 1.5
     */
    Page elementsIn(String queue, ElementGroup group, long fromSequence, int max);

    /**
     * Lists the ordering keys with the most elements. It visits all keys of the queue, so do not poll it.
     *
     * @param max 1 to {@link KeyBacklogs#MAX_KEYS}
     * @since 1.12
     */
    KeyBacklogs keys(String queue, int max);
}
