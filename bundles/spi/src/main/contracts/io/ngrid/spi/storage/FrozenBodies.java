package io.ngrid.spi.storage;

/** The bodies that were live at one log index, from which a checkpoint is written. Opaque outside the storage. */
public interface FrozenBodies {
    /**
     * The applied index at that point.
     *
     * @return the index
     */
    long index();
}
