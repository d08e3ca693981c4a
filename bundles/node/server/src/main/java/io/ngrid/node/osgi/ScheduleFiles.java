package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.node.schedule.Definition;
import io.ngrid.node.schedule.ScheduleFile;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.RefusedFiles;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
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

    private record Valid(Definition definition, String source) {}

    private final RefusedFiles refused;

    // Guarded by this. The keys are the PIDs of the files.
    private final Map<String, Valid> valid = new LinkedHashMap<>();
    private final Map<String, Scheduler.Registration> running = new HashMap<>();
    private @Nullable NGridNode node;

    @Activate
    public ScheduleFiles(BundleContext bundle) {
        refused = new RefusedFiles(bundle);
    }

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY,
            target = "(ngrid.node=*)")
    synchronized void bindNode(NGridNode started) {
        stopAll();
        node = started;
        startWaiting();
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
        ConfigFile file = new ConfigFile(NodeComponent.toMap(properties));
        Definition definition;
        try {
            MergedDeclarations.refuse(file);
            definition = ScheduleFile.read(file);
        } catch (ConfigurationException e) {
            refuse(
                    pid,
                    e.getMessage()
                            + (valid.containsKey(pid)
                                    ? "; its previous settings remain in effect"
                                    : "; the file is ignored"));
            return;
        }
        refused.accept(pid);
        Valid previous = valid.put(pid, new Valid(definition, file.source()));
        stop(pid, previous);
    }

    @Override
    public synchronized void deleted(String pid) {
        refused.accept(pid);
        refused.accept(conflictId(pid));
        stop(pid, valid.remove(pid));
    }

    /** Ends the previous declaration of a file. The schedule is deleted only if no file has its name any more. */
    private void stop(String pid, @Nullable Valid previous) {
        Scheduler.Registration registration = running.remove(pid);
        if (registration != null && previous != null) {
            String name = previous.definition().name();
            if (valid.values().stream()
                    .anyMatch(each -> each.definition().name().equals(name))) {
                registration.close();
            } else {
                registration.deleteLater();
            }
        }
        startWaiting();
    }

    /** Also retries the files whose names were in use. */
    private void startWaiting() {
        if (!(node instanceof Scheduler.Host host)) {
            return;
        }
        valid.forEach((pid, file) -> {
            try {
                running.computeIfAbsent(pid, waiting -> host.scheduler().register(file.definition(), file.source()));
                refused.accept(conflictId(pid));
            } catch (ConfigurationException e) {
                refuse(conflictId(pid), file.source() + " is ignored: " + e.getMessage());
            } catch (NodeClosedException e) {
                LOG.debug("{} waits for the next node", file.source());
            }
        });
    }

    /** A conflict of names ends independently of an invalid edit of the same file. */
    private static String conflictId(String pid) {
        return pid + "/name";
    }

    private void refuse(String id, String reason) {
        LOG.error(reason);
        refused.refuse(id, reason);
    }
}
