package io.ngrid.node.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.Printable;
import io.ngrid.node.schedule.CronFields;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The checks of settings that depend on the data directory. None of them stops a node that has data. */
public final class StartChecks {
    private static final Logger LOG = LoggerFactory.getLogger(StartChecks.class);
    private static final Path UNSET = NGridConfig.builder().build().dataDirectory();

    private StartChecks() {}

    /**
     * Refuses to create the default directory. It is relative, so a start from another working directory would serve an empty cluster.
     *
     * @param line how this application sets the directory
     */
    @SuppressWarnings("ReferenceEquality") // an equal path was set on purpose
    public static void requireDirectory(NGridConfig config, String line) {
        if (config.dataDirectory() == UNSET && Files.notExists(UNSET)) {
            throw new ConfigurationException("the data directory is not set, and " + UNSET.toAbsolutePath()
                    + " does not exist. Name the node's existing directory, or a new one for a new node: " + line);
        }
    }

    /** Refuses a step beyond its field in {@code backup.cron}. A node with data may have had it under an earlier release, and gets a warning. */
    public static void checkBackupCron(NGridConfig config) {
        CronFields cron = NodeSettings.BACKUP_CRON.in(config);
        if (cron == null || cron.excessiveStep() == null) {
            return;
        }
        String setting = NodeSettings.BACKUP_CRON.key() + " = " + Printable.value(cron.text());
        if (!DataFiles.holdsData(config.dataDirectory())) {
            throw new ConfigurationException(setting + " is not allowed: " + cron.excessiveStep());
        }
        LOG.warn("event=backup_cron_step: a new node would refuse {}, because {}", setting, cron.excessiveStep());
    }
}
