package io.ngrid.spi.admin;

import java.util.Map;

/** Gives the management service access to the ordering keys in a node's replica. A real node's {@link io.ngrid.spi.view.NodeView} implements it. */
public interface KeyHost {
    /**
     * Ranks the keys of a queue on the calling thread, in a time that is proportional to their number. Reads from disk, but needs no quorum.
     *
     * @param max the maximum number of keys in the list
     * @throws io.ngrid.api.NotExecutedException if the queue does not exist, or the replica must not be read
     */
    KeyBacklogs keyBacklogs(String queue, int max);

    /** The waits at the time of the latest {@link io.ngrid.spi.view.NodeView#status}, by queue. It omits {@link KeyWaits#NONE}, and does not block. */
    Map<String, KeyWaits> keyWaits();
}
