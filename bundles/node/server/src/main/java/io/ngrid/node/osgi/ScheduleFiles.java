package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.node.schedule.Definition;
import io.ngrid.node.schedule.ScheduleFile;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Declaration;
import io.ngrid.spi.settings.Declaration.Status;
import io.ngrid.spi.settings.DeclaredFiles;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.RefusedFiles;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ConfigurationAdmin;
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

/** Declares the schedules of the io.ngrid.schedule-*.cfg files on each node that the container runs. */
@Component(
        immediate = true,
        service = {},
        name = "io.ngrid.schedule",
        configurationPolicy = ConfigurationPolicy.IGNORE)
public final class ScheduleFiles extends DeclaredFiles<Definition> {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleFiles.class);

    /** @param shared whether another file has the same name */
    private record Wanted(Definition definition, String source, boolean shared) {}

    private record Running(Wanted file, Scheduler.Registration registration) {}

    private final BundleContext bundle;
    private final RefusedFiles refused;

    // Guarded by this.
    private Map<String, Declaration<Definition>> declared = Map.of();
    private final Map<String, Running> running = new HashMap<>();
    /** The names that files have had, until a node has withdrawn them. It may have declared them before its last start. */
    private final Set<String> seenNames = new HashSet<>();

    private @Nullable NGridNode node;

    @Activate
    public ScheduleFiles(BundleContext bundle, @Reference ConfigurationAdmin admin) {
        super(bundle, "schedule");
        this.bundle = bundle;
        refused = new RefusedFiles(bundle);
        open(admin);
    }

    @Deactivate
    void deactivate() {
        close();
        seenNames.forEach(name -> refused.accept(id(name)));
    }

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY,
            target = "(ngrid.node=*)")
    synchronized void bindNode(NGridNode started) {
        stopAll();
        node = started;
        apply(declared);
    }

    synchronized void unbindNode(NGridNode stopping) {
        if (node == stopping) {
            stopAll();
            node = null;
        }
    }

    private void stopAll() {
        running.values().forEach(each -> each.registration().close());
        running.clear();
    }

    @Override
    protected Definition read(String pid, ConfigFile file, @Nullable Definition previous) {
        MergedDeclarations.refuse(file);
        return ScheduleFile.read(file);
    }

    @Override
    protected @Nullable String name(String pid, ConfigFile file) {
        return file.read("name", ScheduleFile.NAME);
    }

    /** A schedule is deleted only if no file has its name any more, not even an invalid one. */
    @Override
    protected void apply(Map<String, Declaration<Definition>> declarations) {
        declared = declarations;
        seenNames.addAll(declarations.keySet());
        if (node instanceof Scheduler.Host host) {
            for (String name : Set.copyOf(seenNames)) {
                Declaration<Definition> files = declarations.get(name);
                run(name, files == null ? null : wanted(files), host.scheduler());
                if ((files == null || files.files().isEmpty())
                        && host.scheduler().withdrawLater(name)) {
                    seenNames.remove(name);
                }
            }
        }
    }

    /** A new file waits until it has settled, because a second registration would no longer count as the node's first declaration. */
    private static @Nullable Wanted wanted(Declaration<Definition> files) {
        boolean shared = files.status() == Status.SHARED;
        return files.first()
                .filter(_ -> shared || files.status() == Status.SETTLED)
                .map(first -> new Wanted(
                        Objects.requireNonNull(first.content()), first.file().source(), shared))
                .orElse(null);
    }

    private void run(String name, @Nullable Wanted file, Scheduler scheduler) {
        Running current = running.get(name);
        if (current != null && current.file().equals(file)) {
            return;
        }
        if (current != null) {
            running.remove(name);
            current.registration().close();
        }
        try {
            if (file != null) {
                running.put(
                        name, new Running(file, scheduler.register(file.definition(), file.source(), file.shared())));
            }
            refused.accept(id(name));
        } catch (ConfigurationException e) {
            String reason = Objects.requireNonNull(file).source() + " is ignored: " + e.getMessage();
            if (!reason.equals(RefusedFiles.reason(bundle, id(name)))) {
                LOG.error(reason);
            }
            refused.refuse(id(name), reason);
        } catch (NodeClosedException e) {
            LOG.debug("schedule {} waits for the next node", name);
        }
    }

    /** Differs from the ID of the file, which may also be refused as invalid. */
    private static String id(String name) {
        return "schedule " + name;
    }
}
