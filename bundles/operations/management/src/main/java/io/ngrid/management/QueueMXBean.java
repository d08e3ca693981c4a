package io.ngrid.management;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/** The JMX interface of a queue. Each member is documented by its {@link Description}. */
@Description("A queue of the cluster, as applied on this node.")
@ProviderType
public interface QueueMXBean {
    @Description("Name of the queue.")
    String getName();

    /** @since 1.6 */
    @Description("What applications call it: its address, or the topic, name and client ID of a subscription.")
    String getDisplayName();

    @Description("Codec of the elements.")
    String getCodec();

    @Description(value = "Elements in the queue.", unit = "elements")
    long getSize();

    @Description(value = "Maximum number of elements; 9223372036854775807 if unlimited.", unit = "elements")
    long getCapacity();

    @Description(value = "Maximum number of elements; -1 if unlimited, like CapacityBytes.", unit = "elements")
    long getCapacityElements();

    @Description("Behavior of an offer when the queue is full: REJECT or DROP_OLDEST.")
    String getFullPolicy();

    @Description(value = "Elements offered since the queue was created.", unit = "elements")
    long getOffered();

    @Description(
            value = "Elements removed by polls since the queue was created; see Acknowledged for those of workers.",
            unit = "elements")
    long getPolled();

    @Description(value = "Calls on this node that are blocked on the queue.", unit = "calls")
    long getWaiters();

    @Description(value = "Elements that can be taken now; the same as Size.", unit = "elements")
    long getReady();

    @Description(value = "Elements delivered to a consumer but not yet acknowledged or released.", unit = "elements")
    long getInFlight();

    @Description(
            value = "Elements whose delay has not elapsed, or that wait for their ordering key.",
            unit = "elements")
    long getDelayed();

    @Description(value = "Delayed elements whose delay has not elapsed.", unit = "elements")
    long getScheduled();

    @Description(
            value = "Delayed elements that wait only for an earlier element with their ordering key.",
            unit = "elements")
    long getBlocked();

    @Description("Sequence of an element that blocks others, preferably one that keeps failing; -1 if none is blocked.")
    long getBlocker();

    @Description(value = "Dead letters of the queue.", unit = "elements")
    long getDeadLetters();

    @Description("Name of the dead letter queue; empty if this is a dead letter queue.")
    String getDeadLetterQueue();

    @Description(value = "Elements acknowledged since the queue was created.", unit = "elements")
    long getAcknowledged();

    @Description(value = "Elements whose TTL has expired since the queue was created.", unit = "elements")
    long getExpired();

    @Description(value = "Elements cleared or dropped for newer ones since the queue was created.", unit = "elements")
    long getDropped();

    @Description(value = "Dead letters dropped at dead.letters.max since the queue was created.", unit = "elements")
    long getDeadLettersDropped();

    @Description(value = "Redeliveries since the queue was created.", unit = "deliveries")
    long getRedelivered();

    @Description(
            value = "Age of the oldest element, excluding those offered for a later time; 0 if there is none.",
            unit = "ms")
    long getOldestMillis();

    @Description("Node that holds the oldest in-flight element; empty if there is none.")
    String getOldestHolder();

    @Description(value = "Offer rate over the last ten seconds.", unit = "elements/s")
    double getOfferedPerSecond();

    @Description(value = "Rate of polls and acknowledgements over the last ten seconds.", unit = "elements/s")
    double getTakenPerSecond();

    @Description("Whether consumption is paused.")
    boolean isPaused();

    @Description(
            "What holds all ready elements back: in.flight.max, delivery.rate, key.rate or release. It is empty if nothing does.")
    String getLimitedBy();

    @Description(
            value = "Bundles and remote consumers that consume from the queue, on all connected nodes.",
            unit = "consumers")
    int getConsumerCount();

    @Description("One line per consuming bundle and node.")
    List<String> getConsumers();

    @Description(
            value = "Highest 99th percentile of handling time among the consumers in the last minute.",
            unit = "microseconds")
    long getHandlingP99Micros();

    @Description(
            value = "Deliveries after which an element becomes a dead letter; 0 if unlimited.",
            unit = "deliveries")
    int getMaxDeliveries();

    @Description(value = "Default time to live of an element; 0 if there is none.", unit = "ms")
    long getElementTtlMillis();

    @Description(value = "Maximum total size of the elements; -1 if unlimited.", unit = "bytes")
    long getCapacityBytes();

    @Description(value = "Time for which deduplication keys are remembered.", unit = "ms")
    long getDedupWindowMillis();

    @Description("Whether the queue has the setting order = strict.")
    boolean isStrictOrder();

    /**
     * The value of the setting {@code order}.
     *
     * @since 1.12
     */
    @Description("Delivery order: normal, strict or fair.")
    String getOrder();

    @Description("Topic that the queue subscribes to; empty if there is none.")
    String getTopic();

    @Description("Publications of that topic that enter the queue; empty if all do.")
    String getFilter();

    @Description(
            "Offers a text element and returns false if the queue is full. Requires the string, bytes, json or ngrid.amqp codec.")
    boolean offerText(@Description("The element.") String text);

    @Description(
            "Offers a text element with options. Returns ADDED, DUPLICATE, KEPT, or FULL if the queue is full or the ordering key has reached key.capacity.")
    String offerTextWith(
            @Description("The element.") String text,
            @Description(
                            "Options, as in 'priority=9; ttl=1h; delay=5s; dedup.key=k; ordering.key=k; job.id=j; header.region=eu'; may be empty.")
                    String options);

    @Description("As offerTextWith, but returns the status and the element's sequence as structured data.")
    OfferInfo offerElement(
            @Description("The element.") String text,
            @Description("Options, as for offerTextWith; may be empty.") String options);

    @Description(
            "WARNING: consumes an element. Removes and returns the head, or null if the queue is empty. Binary data is shown in hexadecimal.")
    @Nullable
    String pollText();

    @Description(value = "Returns the head without removing it, or null if the queue is empty.", reads = true)
    @Nullable
    String peekText();

    @Description(
            value = "Skips offset elements and returns up to max in delivery order, without removing them.",
            reads = true)
    List<String> browse(
            @Description("Number of elements to skip.") long offset,
            @Description("Maximum number of elements, up to 10,000; 0 for 100.") int max);

    @Description("Moves up to max dead letters back to their original positions, oldest first, while the queue has"
            + " room. Skips those whose job ID is taken. Returns the number moved; DeadLetters counts the rest.")
    long redrive(@Description("Maximum number of dead letters.") long max);

    @Description("WARNING: loses data. Removes all elements, except the dead letters.")
    void purge();

    @Description(
            "WARNING: loses data. JConsole fills in true for force, so prefer deleteIfEmpty. Deletes this queue on all nodes. A non-empty queue is deleted only with force, and its elements"
                    + " and dead letters are lost.")
    void delete(@Description("Whether to delete the queue even if it has elements or dead letters.") boolean force);

    /**
     * Unlike {@link #delete}, this is safe in JConsole, which fills in true for a boolean.
     *
     * @since 1.10
     */
    @Description("WARNING: cannot be undone. Deletes this queue on all nodes, unless it has elements or dead letters.")
    void deleteIfEmpty();

    @Description("Stops polls and deliveries on all nodes until 'resume', also across restarts. Offers continue.")
    String pause();

    @Description("Ends a pause.")
    String resume();

    @Description(
            value = "Shows up to 100 dead letters, with their reasons and the beginning of their content.",
            reads = true)
    String showDeadLetters(@Description("Sequence at which the page starts; 0 for the first page.") long fromSequence);

    @Description(value = "Shows up to 100 elements in a state, with the beginning of their content.", reads = true)
    String showElements(
            @Description("'ready', 'delayed', 'scheduled', 'blocked', 'in-flight' or 'dead'.") String state,
            @Description("Sequence at which the page starts; 0 for the first page.") long fromSequence);

    @Description(
            value =
                    "Shows an element in any state, and the stack trace of a dead letter. A Kryo element is shown by its fields if a bundle on this node has opened the queue with its classes.",
            reads = true)
    String showElement(@Description("Sequence of the element, as the show operations list it.") long sequence);

    @Description(value = "Returns a page of elements in a state as structured data.", reads = true)
    ElementPageInfo readElements(
            @Description("'ready', 'delayed', 'scheduled', 'blocked', 'in-flight' or 'dead'.") String state,
            @Description("Sequence at which the page starts; 0 for the first page.") long fromSequence,
            @Description("Maximum number of elements, up to 1,000; 0 for 100.") int max);

    @Description(value = "Returns an element in any state as structured data.", reads = true)
    ElementInfo readElement(@Description("Sequence of the element, as the show operations list it.") long sequence);

    /**
     * Visits all ordering keys of the queue, so it is not meant to be polled.
     *
     * @since 1.12
     */
    @Description(value = "Shows the ordering keys with the most elements, and what holds each back.", reads = true)
    String showKeys(@Description("Maximum number of keys, up to 100; 0 for 20.") int max);

    @Description("Returns one dead letter to the queue, with its attempts reset.")
    String retryElement(@Description("Sequence of the element, as the show operations list it.") long sequence);

    @Description("Ends the delay of one element. Fails if the element waits for its ordering key.")
    String deliverElement(@Description("Sequence of the element, as the show operations list it.") long sequence);

    @Description("Atomically moves one element to the end of another queue.")
    String moveElement(
            @Description("Sequence of the element, as the show operations list it.") long sequence,
            @Description("Name of a queue with a compatible codec.") String targetQueue);

    @Description("WARNING: loses data. Deletes one element in any state.")
    String deleteElement(@Description("Sequence of the element, as the show operations list it.") long sequence);

    /**
     * Does not find dead letters; {@link #startSearch} does.
     *
     * @since 1.13
     */
    @Description(value = "Shows the current element with a job ID.", reads = true)
    String showJob(
            @Description("The job ID.") String id,
            @Description("Ordering key of the job; empty if it has none.") String orderingKey);

    /**
     * The structured form of {@link #showJob}.
     *
     * @since 1.13
     */
    @Description(value = "Returns the current element with a job ID as structured data.", reads = true)
    ElementInfo readJob(
            @Description("The job ID.") String id,
            @Description("Ordering key of the job; empty if it has none.") String orderingKey);

    /**
     * The result starts with {@code cancelled}, {@code may have started} or {@code not found}.
     *
     * @since 1.13
     */
    @Description("WARNING: loses data. Cancels a job by its ID, and reports whether it may have started.")
    String cancelJob(
            @Description("The job ID.") String id,
            @Description("Ordering key of the job; empty if it has none.") String orderingKey);

    @Description(
            "WARNING: loses data. Deletes all elements and dead letters of which no reachable member has an intact copy.")
    String deleteDamagedElements(
            @Description(
                            "Their number. Any other value deletes nothing, and reports the number and the members that could not be asked.")
                    long count);

    @Description(
            value = "Shows who changed the queue or its elements, from the cluster's retained events, newest first.",
            reads = true)
    String showEvents();

    @Description(value = "Shows the settings in effect, one 'key = value' per line.", reads = true)
    String showSettings();

    @Description("Changes the given settings on all nodes and keeps the others.")
    String changeSettings(
            @Description(
                            "Keys of a queue's configuration file, as in 'capacity=1000; max.deliveries=3'; 'none' removes a limit.")
                    String settings);

    @Description(value = "Starts a search in the background, and returns its ID for showSearch.", reads = true)
    String startSearch(
            @Description("Text that an element must contain, ignoring case; empty for all elements.") String text,
            @Description(
                            "Any of 'ready', 'delayed', 'scheduled', 'blocked', 'in-flight' and 'dead', separated by commas; empty for all.")
                    String states,
            @Description(
                            "Where to look: any of 'content', 'header', 'key', 'job' and 'reason', separated by commas; empty for all.")
                    String fields);

    @Description(
            value =
                    "Starts a search for the dead letters with one cause among the matches of another search, and returns its ID.",
            reads = true)
    String startCauseSearch(
            @Description("ID of the search, from startSearch.") String search,
            @Description("ID of the cause, from showCauses.") String cause);

    @Description(
            value = "Shows the progress of a search and up to 100 of its matches. Waits up to a second for its end.",
            reads = true)
    String showSearch(
            @Description("ID of the search, from startSearch.") String search,
            @Description("Number of matches to skip; 0 for the first page.") long offset);

    @Description(
            value =
                    "Groups the dead letters among the matches by cause, largest group first. Waits up to a second for the end of the search.",
            reads = true)
    String showCauses(@Description("ID of the search, from startSearch.") String search);

    @Description(value = "Returns the progress of a search as structured data.", reads = true)
    SearchInfo readSearch(
            @Description("ID of the search, from startSearch.") String search,
            @Description("Maximum time to wait for its end, 0 to 5,000 ms.") long waitMillis);

    @Description(
            value = "Returns the matches so far as structured data. Omits those that no longer exist.",
            reads = true)
    List<ElementInfo> readMatches(
            @Description("ID of the search, from startSearch.") String search,
            @Description("Number of matches to skip; 0 for the first page.") long offset,
            @Description("Maximum number of matches, up to 1,000; 0 for 100.") int max);

    @Description(
            value = "Returns the causes of the dead letters among the matches so far as structured data.",
            reads = true)
    List<CauseInfo> readCauses(@Description("ID of the search, from startSearch.") String search);

    @Description("Stops a search or a change that you started. Changes that have been made remain.")
    String cancelSearch(@Description("ID of the search, from startSearch.") String search);

    @Description(
            "Returns the dead letters that a search found to the queue. Waits for the end, and fails with the counts if the result is partial.")
    String retryMatches(
            @Description("ID of the search, from startSearch.") String search,
            @Description("Number of matches, as showSearch reports it. Nothing is changed if it differs.")
                    long confirmedMatches);

    @Description(
            "Moves the matches of a search to the end of another queue. Waits for the end, and fails with the counts if the result is partial.")
    String moveMatches(
            @Description("ID of the search, from startSearch.") String search,
            @Description("Name of a queue with a compatible codec.") String targetQueue,
            @Description("Number of matches, as showSearch reports it. Nothing is changed if it differs.")
                    long confirmedMatches);

    @Description(
            "WARNING: loses data. Deletes the matches of a search. Waits for the end, and fails with the counts if the result is partial.")
    String deleteMatches(
            @Description("ID of the search, from startSearch.") String search,
            @Description("Number of matches, as showSearch reports it. Nothing is changed if it differs.")
                    long confirmedMatches);
}
