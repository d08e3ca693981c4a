package io.ngrid.spi.gateway;

import io.ngrid.api.QueueScan;

/** A scan that leaves out, without reading them, the elements that earlier scans of this node have given an unwanted label [Q42]. */
public interface LabelledScan extends QueueScan<byte[]> {
    /**
     * Like {@link #skip(long)}, and records a label for the element. The node keeps a limited number of labels.
     *
     * @param sequence the sequence of an element that the latest call returned
     * @param label a hash of a property that never changes; all gateways must use the same property
     */
    void skip(long sequence, int label);
}
