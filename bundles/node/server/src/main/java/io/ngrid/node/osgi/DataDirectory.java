package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.node.settings.DataFiles;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the data directory of a node in Karaf.
 *
 * <p>There are two standard locations: {@code ${karaf.base}/ngrid}, and the legacy {@code ${karaf.data}/ngrid}, which
 * {@code bin/karaf clean} deletes. The file may specify one while the data is in the other, if a newer distribution was
 * installed over old data or the data was moved without editing the file. The node then uses the existing data, because
 * starting empty would lose its votes and acknowledged writes.
 */
final class DataDirectory {
    private DataDirectory() {}

    /** The default location, which {@code bin/karaf clean} does not delete. */
    static Path preferred(KarafPaths karaf) {
        return karaf.base().resolve("ngrid");
    }

    /** The directory of a new node that has none configured, inside or outside Karaf. */
    static Path byDefault(@Nullable KarafPaths karaf) {
        return karaf == null ? Path.of(System.getProperty("karaf.data", "data"), "ngrid") : preferred(karaf);
    }

    /** The location that early configuration files specified. */
    static Path legacy(KarafPaths karaf) {
        return karaf.data().resolve("ngrid");
    }

    /**
     * Chooses the directory.
     *
     * @param configured the value of {@code data.directory}, or null if it is not set
     * @param misread how earlier releases parsed that value; the data may be there
     * @throws ConfigurationException if no directory is configured and both standard locations contain data
     */
    static Path choose(@Nullable Path configured, @Nullable Path misread, KarafPaths karaf) {
        Path preferred = preferred(karaf);
        Path legacy = legacy(karaf);
        if (configured == null) {
            if (!preferred.equals(legacy) && DataFiles.holdsData(preferred) && DataFiles.holdsData(legacy)) {
                throw new ConfigurationException("data.directory is not set, and both " + preferred + " and " + legacy
                        + " hold data of a node; set it to the one to use");
            }
            return DataFiles.holdsData(legacy) ? legacy : preferred;
        }
        if (misread != null
                && !misread.equals(configured)
                && DataFiles.holdsData(misread)
                && !DataFiles.holdsData(configured)) {
            return misread;
        }
        Path path = configured.toAbsolutePath().normalize();
        if (path.equals(preferred)) {
            return DataFiles.holdsData(preferred) || !DataFiles.holdsData(legacy) ? configured : legacy;
        }
        if (path.equals(legacy)) {
            return DataFiles.holdsData(legacy) || !DataFiles.holdsData(preferred) ? configured : preferred;
        }
        return configured;
    }
}
