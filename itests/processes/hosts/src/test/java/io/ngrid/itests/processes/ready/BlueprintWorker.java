package io.ngrid.itests.processes.ready;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.QueueListener;

/** A worker that Blueprint registers. It records its context class loader in a map. */
public class BlueprintWorker implements QueueListener<Parcel> {
    private DistributedMap<String, String> seen;

    public void setSeen(DistributedMap<String, String> seen) {
        this.seen = seen;
    }

    public void listen() {
        var _ = seen.addListener((key, value, index) -> {
            if (key.equals("probe")) {
                seen.put("map listener", contextLoader());
            }
        });
    }

    @Override
    public void onElement(Parcel parcel) {
        seen.put("probe", "");
        seen.put(parcel.recipient(), contextLoader());
    }

    private String contextLoader() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return loader == getClass().getClassLoader() ? "own loader" : String.valueOf(loader);
    }
}
