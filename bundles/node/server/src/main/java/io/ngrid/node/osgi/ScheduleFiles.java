package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.node.schedule.Definition;
import io.ngrid.node.schedule.ScheduleFile;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.settings.RefusedFiles.Cause;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the io.ngrid.schedule-*.cfg files, and declares their schedules on each node that the container runs. */
@Component(
        service = {ManagedService.class, ManagedServiceFactory.class},
        immediate = true,
        name = ScheduleFiles.PID,
        property = "service.pid=" + ScheduleFiles.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE)
public final class ScheduleFiles implements ManagedService, ManagedServiceFactory {
    static final String PID = "io.ngrid.schedule";
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleFiles.class);
    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** @param ambiguous whether another file has the same name */
    private record Valid(String pid, Definition definition, String source, boolean ambiguous) {}

    /**
     * The last update of a file.
     *
     * @param modified the time of the file when it was read
     * @param merged whether it was refused because of its original text
     */
    private record Delivered(Map<String, Object> properties, File file, long modified, boolean merged) {}

    private final TaskTimer timer = new TaskTimer("ngrid-schedule-files");
    private final BundleContext bundle;
    private final RefusedFiles refused;

    // Guarded by this.
    private final Map<String, Delivered> deliveredByPid = new HashMap<>();
    private final Map<String, Valid> validByPid = new HashMap<>();
    private final Map<Valid, Scheduler.Registration> running = new HashMap<>();
    /** The name in each existing file, even if the file is invalid. */
    private final Map<String, String> namesByPid = new HashMap<>();
    /** The names that files have had, until a node has withdrawn them. It may have declared them before its last start. */
    private final Set<String> seenNames = new HashSet<>();

    private @Nullable NGridNode node;
    private boolean rechecking;

    @Activate
    public ScheduleFiles(BundleContext bundle) {
        this.bundle = bundle;
        refused = new RefusedFiles(bundle);
    }

    @Deactivate
    void deactivate() {
        timer.close();
    }

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY,
            target = "(ngrid.node=*)")
    synchronized void bindNode(NGridNode started) {
        stopAll();
        node = started;
        reconcile();
    }

    synchronized void unbindNode(NGridNode stopping) {
        if (node == stopping) {
            stopAll();
            node = null;
        }
    }

    private void stopAll() {
        running.values().forEach(Scheduler.Registration::close);
        running.clear();
    }

    @Override
    public String getName() {
        return PID;
    }

    @Override
    public void updated(@Nullable Dictionary<String, ?> properties) {
        if (properties == null) {
            deleted(PID);
        } else {
            updated(PID, properties);
        }
    }

    @Override
    public synchronized void updated(String pid, Dictionary<String, ?> properties) {
        read(pid, NodeComponent.toMap(properties));
        recheckLater();
    }

    private void recheckLater() {
        if (!rechecking && !deliveredByPid.isEmpty()) {
            var _ = timer.schedule(RECHECK_NANOS, this::recheck);
            rechecking = true;
        }
    }

    /** Karaf delivers no update for a correction that yields the same values, such as doubled backslashes or a removed line. */
    private synchronized void recheck() {
        rechecking = false;
        recheckLater();
        Map.copyOf(deliveredByPid).forEach((pid, last) -> {
            if ((last.merged() || last.file().lastModified() != last.modified())
                    && MergedDeclarations.isConfirmed(new ConfigFile(last.properties()))) {
                read(pid, last.properties());
            }
        });
    }

    private void read(String pid, Map<String, Object> properties) {
        ConfigFile file = new ConfigFile(properties);
        if (file.source().endsWith(".cfg")) {
            File source = new File(file.source());
            deliveredByPid.put(
                    pid,
                    new Delivered(
                            properties,
                            source,
                            source.lastModified(),
                            MergedDeclarations.in(file).isPresent()));
        }
        String name = file.delivered("name").strip();
        seenNames.add(name);
        // Karaf keeps the configuration of a file that was deleted while it was stopped.
        if (!validByPid.containsKey(pid) && file.source().endsWith(".cfg") && Files.notExists(Path.of(file.source()))) {
            refuse(
                    pid,
                    Cause.DELETED_FILE,
                    file.source()
                            + " no longer exists, so this node does not run its schedule; remove its configuration with config:delete \""
                            + pid + "\"");
            namesByPid.remove(pid);
            reconcile();
            return;
        }
        namesByPid.put(pid, name);
        Definition definition;
        try {
            MergedDeclarations.refuse(file);
            definition = ScheduleFile.read(file);
        } catch (ConfigurationException e) {
            refuse(
                    pid,
                    Cause.FILE,
                    e.getMessage()
                            + (validByPid.containsKey(pid)
                                    ? "; its previous settings remain in effect until NGrid restarts"
                                    : "; the file is ignored"));
            return;
        }
        refused.accept(pid);
        validByPid.put(pid, new Valid(pid, definition, file.source(), false));
        reconcile();
    }

    @Override
    public synchronized void deleted(String pid) {
        refused.accept(pid);
        refused.accept(conflictId(pid));
        validByPid.remove(pid);
        deliveredByPid.remove(pid);
        namesByPid.remove(pid);
        reconcile();
    }

    /** Makes the node run the chosen files. A schedule is deleted only if no file has its name any more. */
    private void reconcile() {
        Map<String, Valid> chosen = chooseByName();
        running.forEach((file, registration) -> {
            Valid next = chosen.get(file.definition().name());
            if (next == null) {
                registration.deleteLater();
            } else if (!next.equals(file)) {
                registration.close();
            }
        });
        running.keySet().retainAll(new HashSet<>(chosen.values()));
        if (node instanceof Scheduler.Host host) {
            chosen.values().forEach(file -> start(file, host.scheduler()));
            seenNames.removeIf(name -> !chosen.containsKey(name)
                    && !namesByPid.containsValue(name)
                    && host.scheduler().withdrawLater(name));
        }
    }

    /** The choice must not depend on the order of delivery, so that all nodes agree on a new schedule. */
    private Map<String, Valid> chooseByName() {
        Map<String, Valid> chosen = new HashMap<>();
        for (Valid file : validByPid.values().stream()
                .sorted(Comparator.comparing(Valid::source))
                .toList()) {
            Valid first = chosen.putIfAbsent(file.definition().name(), file);
            if (first != null) {
                chosen.put(first.definition().name(), new Valid(first.pid(), first.definition(), first.source(), true));
                refuse(
                        conflictId(file.pid()),
                        Cause.FILE,
                        file.source() + ": schedule " + file.definition().name() + " is already declared by "
                                + first.source()
                                + ". It keeps its definition until you remove one of these files, or change its name");
            }
        }
        return chosen;
    }

    private void start(Valid file, Scheduler scheduler) {
        try {
            running.computeIfAbsent(
                    file, waiting -> scheduler.register(file.definition(), file.source(), file.ambiguous()));
            refused.accept(conflictId(file.pid()));
        } catch (ConfigurationException e) {
            refuse(conflictId(file.pid()), Cause.FILE, file.source() + " is ignored: " + e.getMessage());
        } catch (NodeClosedException e) {
            LOG.debug("{} waits for the next node", file.source());
        }
    }

    /** A conflict of names ends independently of an invalid edit of the same file. */
    private static String conflictId(String pid) {
        return pid + "/name";
    }

    private void refuse(String id, Cause cause, String reason) {
        if (!RefusedFiles.all(bundle).contains(new RefusedFiles.Refusal(cause, reason))) {
            LOG.error(reason);
        }
        refused.refuse(id, cause, reason);
    }
}
