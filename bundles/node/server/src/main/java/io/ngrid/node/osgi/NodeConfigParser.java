package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.settings.DataFiles;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Parses the configuration with PID io.ngrid.node. */
final class NodeConfigParser {
    private final ConfigFile file;

    private NodeConfigParser(ConfigFile file) {
        this.file = file;
    }

    /**
     * Parses and validates the settings. Any key that {@link NodeSettings} does not declare is rejected.
     *
     * @throws ConfigurationException if a setting is invalid; the message names the first one
     */
    static NGridConfig parse(ConfigFile file) {
        return new NodeConfigParser(file).parse();
    }

    private NGridConfig parse() {
        NGridConfig.Builder config = NGridConfig.builder();
        NodeSettings.keys().forEach(key -> key.reader().accept(file, config));
        config.dataDirectory(directory());
        file.refuseOtherKeys();
        try {
            NGridConfig settings = config.build();
            NGridNodes.check(settings);
            return settings;
        } catch (ConfigurationException e) {
            throw new ConfigurationException(file.source() + ": " + e.getMessage() + file.invisibleValue(), e);
        }
    }

    /** Returns the configured data directory, or null. */
    static @Nullable Path dataDirectory(ConfigFile file) {
        return file.read(NodeSettings.DATA_DIRECTORY, Value.PATH);
    }

    /** Returns the data directory that a node with this file would use. */
    static Path effectiveDirectory(ConfigFile file) {
        return new NodeConfigParser(file).directory();
    }

    private Path directory() {
        Path misread = misread();
        Path configured;
        try {
            configured = dataDirectory(file);
        } catch (ConfigurationException e) {
            if (misread == null || !DataFiles.holdsData(misread)) {
                throw e;
            }
            throw new ConfigurationException(
                    e.getMessage() + ". An earlier version read " + misread.toAbsolutePath()
                            + " here, which holds the data of this node: configure that directory, or move it",
                    e);
        }
        KarafPaths karaf = KarafPaths.from(System::getProperty);
        if (karaf == null) {
            return Objects.requireNonNullElse(configured, DataDirectory.byDefault(null));
        }
        try {
            return DataDirectory.choose(configured, misread, karaf);
        } catch (ConfigurationException e) {
            throw new ConfigurationException(file.source() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the path as early releases parsed it: with any quotes kept, and with UTF-8 decoded as Latin-1. */
    private @Nullable Path misread() {
        try {
            String text = file.delivered(NodeSettings.DATA_DIRECTORY);
            return text.isEmpty() ? null : Path.of(text);
        } catch (InvalidPathException e) {
            return null; // so no node can have used it
        }
    }
}
