package io.ngrid.node.state.map;

import io.ngrid.api.MapSettings;

/** The part of the state of a map that rarely changes, which a client knows too [K6]. Immutable. */
public interface MapProfile {
    /** The index of the entry that created it. */
    long created();

    MapSettings settings();

    /** The feature level for which its keys are encoded. */
    int keyLevel();

    boolean hasEntries();
}
