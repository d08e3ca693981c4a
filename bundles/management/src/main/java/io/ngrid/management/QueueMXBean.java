package io.ngrid.management;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JMX interface of a queue. Each member is documented by its {@link Description}. */
@Description("A queue of the cluster, as applied on this node.")
public interface QueueMXBean {
    @Description("Name of the queue.")
    String getName();

    @Description("Codec of the elements.")
    String getCodec();

    @Description(value = "Elements in the queue.", unit = "elements")
    long getSize();

    @Description(value = "Maximum number of elements.", unit = "elements")
    long getCapacity();

    @Description("Behavior of an offer when the queue is full: REJECT or DROP_OLDEST.")
    String getFullPolicy();

    @Description(value = "Elements offered since the queue was created.", unit = "elements")
    long getOffered();

    @Description(value = "Elements taken since the queue was created.", unit = "elements")
    long getPolled();

    @Description(value = "Calls on this node that are blocked on the queue.", unit = "calls")
    long getWaiters();

    @Description(value = "Elements that can be taken now; the same as Size.", unit = "elements")
    long getReady();

    @Description(value = "Elements delivered to a consumer but not yet acknowledged or released.", unit = "elements")
    long getInFlight();

    @Description(value = "Elements whose delay has not elapsed.", unit = "elements")
    long getDelayed();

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

    @Description(value = "Redeliveries since the queue was created.", unit = "deliveries")
    long getRedelivered();

    @Description(value = "Age of the oldest element; 0 if the queue is empty.", unit = "ms")
    long getOldestMillis();

    @Description("Node that holds the oldest in-flight element; empty if there is none.")
    String getOldestHolder();

    @Description(value = "Offer rate over the last ten seconds.", unit = "elements/s")
    double getOfferedPerSecond();

    @Description(value = "Rate of polls and acknowledgements over the last ten seconds.", unit = "elements/s")
    double getTakenPerSecond();

    @Description("Offers a text element and returns false if the queue is full. Requires the string or bytes codec.")
    boolean offerText(String text);

    @Description("Removes and returns the head, or null if the queue is empty. Binary data is shown in hexadecimal.")
    @Nullable
    String pollText();

    @Description(value = "Returns the head without removing it, or null if the queue is empty.", reads = true)
    @Nullable
    String peekText();

    @Description(
            value = "Skips offset elements and returns up to max (1 to 10,000) in queue order, without removing them.",
            reads = true)
    List<String> browse(long offset, int max);

    @Description("Moves up to max dead letters back to their original positions, oldest first, while the queue has"
            + " room. Returns the number moved.")
    long redrive(long max);

    @Description("Removes all elements.")
    void purge();

    @Description("Deletes this queue on all nodes. A non-empty queue is deleted only with force, and its elements"
            + " and dead letters are lost.")
    void delete(boolean force);
}
