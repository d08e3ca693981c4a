package io.ngrid.node.backup;

import io.ngrid.api.Codecs;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.spi.FeatureLevel;
import java.util.List;

/** Finds out whether the cluster can take queues and maps, before {@link ClusterLoad} changes anything. */
final class ClusterCheck implements Content {
    private final NGridNode node;
    private final GridClient client;
    private final boolean append;

    /** @param append whether there may be elements and entries already */
    ClusterCheck(NGridNode node, GridClient client, boolean append) {
        this.node = node;
        this.client = client;
        this.append = append;
    }

    @Override
    public void queue(Queue queue) {
        QueueSettings asked = queue.settings();
        checkLevel("queue " + asked.name(), asked.codec(), queue.level());
        for (QueueSettings there : node.queues()) {
            if (there.name().equals(asked.name())) {
                long size = node.queue(there, Codecs.bytes()).sizeAsLong();
                refuseContent("queue " + there.name(), size, "ngrid:queue-purge " + there.name());
                refuseOther("queue " + there.name(), "codec", there.codec(), asked.codec());
                refuseOther("queue " + there.name(), there.classes(), asked.classes());
                if (queue.elements() > there.capacity() - size) {
                    throw new IllegalArgumentException(
                            "queue " + there.name() + " has a capacity of " + there.capacity()
                                    + " elements, and " + (size + queue.elements())
                                    + " would be in it: enlarge it with ngrid:queue-set --capacity");
                }
            }
        }
    }

    @Override
    public void map(Map map) {
        MapSettings asked = map.settings();
        String what = "map " + asked.name();
        checkLevel(what, asked.valueCodec(), map.level());
        checkLevel(what, asked.keyCodec(), map.level());
        int keyLevel = FeatureLevel.ofKeys(client.level());
        for (MapSettings there : node.maps()) {
            if (there.name().equals(asked.name())) {
                refuseContent(
                        what,
                        node.map(there, Codecs.bytes(), Codecs.bytes()).size(),
                        "ngrid:map-delete " + there.name());
                refuseOther(what, "codec of its keys", there.keyCodec(), asked.keyCodec());
                refuseOther(what, "codec of its values", there.valueCodec(), asked.valueCodec());
                refuseOther(what, there.keyClasses(), asked.keyClasses());
                refuseOther(what, there.valueClasses(), asked.valueClasses());
                keyLevel = client.keyLevel(there.name());
            }
        }
        if (!hasOneFormat(asked.keyCodec(), keyLevel, map.keyLevel())) {
            throw new IllegalArgumentException(
                    what + " would not find its entries: its keys are encoded for feature level "
                            + map.keyLevel() + ", and those of the map here are for " + keyLevel
                            + ". Make a new cluster of the backup with bin/ngrid-restore, or copy the entries in a program");
        }
    }

    private void refuseContent(String what, long size, String wayOut) {
        if (size > 0 && !append) {
            throw new IllegalArgumentException(what + " is not empty, it has " + size + ": empty it with " + wayOut
                    + ", choose another name, or add to what there is with --append");
        }
    }

    private static void refuseOther(String what, String setting, String there, String asked) {
        if (!there.equals(asked)) {
            throw new IllegalArgumentException(what + " has another " + setting + " here, " + there + " instead of "
                    + asked + ": choose another name, or delete it first");
        }
    }

    /** Stored bytes name a class by its position: one list has to be the beginning of the other. */
    private static void refuseOther(String what, List<String> there, List<String> asked) {
        int both = Math.min(there.size(), asked.size());
        if (!there.subList(0, both).equals(asked.subList(0, both))) {
            throw new IllegalArgumentException(what + " has other classes here, " + there + " instead of " + asked
                    + ": choose another name, or delete it first");
        }
    }

    private void checkLevel(String what, String codec, int level) {
        if (!isPlain(codec) && level > client.level()) {
            throw new IllegalArgumentException(what + " needs feature level " + level + ", and the cluster is at "
                    + client.level() + ": see ngrid:upgrade");
        }
    }

    /** Whether a codec is known to write the same bytes for two levels. Kryo's format has changed once, at level 1. */
    private static boolean hasOneFormat(String codec, int level, int other) {
        return level == other
                || isPlain(codec)
                || (codec.equals("kryo") && Math.min(level, other) > FeatureLevel.FIRST);
    }

    /** Whether a codec has one format for all levels. */
    private static boolean isPlain(String codec) {
        return codec.equals(Codecs.string().name())
                || codec.equals(Codecs.bytes().name());
    }

    @Override
    public void element(byte[] body) {}

    @Override
    public void entry(byte[] key, byte[] value) {}

    @Override
    public void end() {}
}
