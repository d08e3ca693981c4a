package io.ngrid.management;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JMX interface of a map. Each member is documented by its {@link Description}. */
@Description("A map of the cluster, as applied on this node.")
public interface MapMXBean {
    @Description("Name of the map.")
    String getName();

    @Description("Codec of the keys.")
    String getKeyCodec();

    @Description("Codec of the values.")
    String getValueCodec();

    @Description(value = "Entries in the map.", unit = "entries")
    long getSize();

    @Description(value = "Total size of the keys and values.", unit = "bytes")
    long getBytes();

    @Description("Puts since the map was created.")
    long getPuts();

    @Description("Removals since the map was created.")
    long getRemoves();

    @Description(value = "Returns the value of a key, or null if there is none.", reads = true)
    @Nullable
    String getText(String key);

    @Description("Puts a value and returns the previous one, or null. Requires the string or bytes codec.")
    @Nullable
    String putText(String key, String value);

    @Description("Removes a key and returns its value, or null. Requires the string or bytes key codec.")
    @Nullable
    String removeText(String key);

    @Description(value = "Returns up to max keys of the map.", reads = true)
    List<String> keys(int max);

    @Description(
            "Deletes this map on all nodes. A non-empty map is deleted only with force, and its entries are" + " lost.")
    void delete(boolean force);
}
