package io.ngrid.services;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.settings.SettingsTable;
import java.io.File;
import java.time.Duration;
import java.util.Collections;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the configuration files that declare queues, topics or maps: io.ngrid.queue-orders.cfg as a factory configuration,
 * and io.ngrid.queue.cfg as a singleton. Uses Configuration Admin directly, because Declarative Services ignores the
 * singleton when factory configurations exist.
 *
 * @param <S> the type of the settings
 */
abstract class DeclaredFiles<S> implements ManagedService, ManagedServiceFactory {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredFiles.class);

    /** A half-written file is often valid, so a file counts only when it has been unchanged for this time. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    private static final Duration RECHECK_TIME = Duration.ofSeconds(1);

    private final String pid;
    private final GridObjects<S> objects;
    private final RefusedFiles refused;
    private final Map<String, Runnable> retractions = new HashMap<>();
    private final Map<String, ConfigFile> rejected = new TreeMap<>();
    private final Map<String, ConfigFile> merged = new HashMap<>();
    private final Map<String, ConfigFile> unsettled = new HashMap<>();

    DeclaredFiles(String pid, GridObjects<S> objects, RefusedFiles refused) {
        this.pid = pid;
        this.objects = objects;
        this.refused = refused;
    }

    @Override
    public final String getName() {
        return pid;
    }

    @Override
    public final void updated(@Nullable Dictionary<String, ?> properties) {
        if (properties == null) {
            deleted(pid);
        } else {
            updated(pid, properties);
        }
    }

    @Override
    public final synchronized void updated(String file, Dictionary<String, ?> properties) {
        Map<String, Object> map = new TreeMap<>();
        Collections.list(properties.keys()).forEach(key -> map.put(key, properties.get(key)));
        ConfigFile content = new ConfigFile(map);
        unsettled.remove(file);
        if (mayBeHalfWritten(file, content)) {
            unsettled.put(file, content);
            awaitSettled(file, content);
        }
        read(file, content);
        retryRejected(); // this file may have released a name
    }

    /** The time of a file that is in use proves nothing, because Karaf may have read it before a copy restored an old time. */
    boolean mayBeHalfWritten(String file, ConfigFile content) {
        return content.source().endsWith(".cfg")
                && (retractions.containsKey(file)
                        || System.currentTimeMillis() - modified(content) < SETTLE_TIME.toMillis());
    }

    private static long modified(ConfigFile content) {
        return new File(content.source()).lastModified();
    }

    private void awaitSettled(String file, ConfigFile content) {
        long modified = modified(content);
        objects.later(SETTLE_TIME, () -> settle(file, content, modified));
    }

    private synchronized void settle(String file, ConfigFile content, long modified) {
        if (unsettled.get(file) != content) {
            return;
        }
        if (modified(content) == modified) {
            unsettled.remove(file);
            read(file, content);
            retryRejected();
        } else {
            awaitSettled(file, content);
        }
    }

    /** An invalid file changes nothing, nor does an edit before it has settled. A file with several declarations changes nothing in the cluster. */
    private void read(String file, ConfigFile content) {
        Runnable previous = retractions.get(file);
        boolean isMerged = isMerged(file, content);
        try {
            SettingsTable<S> table = objects.kind().table();
            S settings = table.read(content);
            boolean isSettled = !unsettled.containsKey(file);
            if (previous == null || (isSettled && !isMerged)) {
                FileVersion<S> version = new FileVersion<>(
                        settings,
                        table.keysIn(content),
                        content.source(),
                        completion(settings, content),
                        !isMerged,
                        isSettled);
                retractions.put(file, objects.declare(version));
                if (previous != null) {
                    previous.run(); // the previous declaration may have had a different name
                }
            }
            rejected.remove(file);
            refused.accept(file);
        } catch (ConfigurationException e) {
            String reason = e.getMessage()
                    + (previous == null ? "; the file is ignored" : "; its previous settings remain in effect");
            if (rejected.put(file, content) != content) {
                LOG.error(reason);
                refused.refuse(file, reason);
            }
        }
    }

    private boolean isMerged(String file, ConfigFile content) {
        if (merged.get(file) == content) {
            return true;
        }
        merged.remove(file);
        MergedDeclarations.in(content).ifPresent(problem -> {
            LOG.warn("{}. Nothing is created or changed until each has its own file", problem);
            merged.put(file, content);
            objects.later(RECHECK_TIME, () -> recheck(file, content));
        });
        return merged.containsKey(file);
    }

    private synchronized void recheck(String file, ConfigFile content) {
        if (merged.get(file) != content) {
            return;
        }
        if (MergedDeclarations.isConfirmed(content)) {
            merged.remove(file);
            read(file, content);
            retryRejected();
        } else {
            objects.later(RECHECK_TIME, () -> recheck(file, content));
        }
    }

    /** Supplies the settings of a file together with those that it inherits, or null while those are unknown. */
    Supplier<@Nullable S> completion(S settings, ConfigFile content) {
        return () -> settings;
    }

    private void retryRejected() {
        Map.copyOf(rejected).forEach(this::read);
    }

    @Override
    public final synchronized void deleted(String file) {
        merged.remove(file);
        unsettled.remove(file);
        Runnable retraction = retractions.remove(file);
        if (retraction != null) {
            retraction.run();
        }
        rejected.remove(file);
        refused.accept(file);
        retryRejected();
    }

    final synchronized void close() {
        retractions.values().forEach(Runnable::run);
        retractions.clear();
        merged.clear();
        unsettled.clear();
    }
}
