package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.node.settings.DataFiles;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NodeSetup;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.tls.SetupFile;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies setup files. The node starts with its new settings before they are written to the configuration file, so Karaf never reads
 * settings that have to be reverted. When Karaf delivers the file, the node already runs with it.
 */
@Component(service = NodeSetup.class)
public final class SetupService implements NodeSetup {
    private static final Logger LOG = LoggerFactory.getLogger(SetupService.class);

    private final NodeRunner runner;
    private final StorageFactory storage;
    private final @Nullable KarafPaths karaf;

    /**
     * A file that has passed all checks.
     *
     * @param properties the configuration with the values of the plan
     * @param owner the node whose data conflicts with the file, or null
     */
    private record Checked(
            SetupFile setup,
            SetupPlan plan,
            Path etc,
            Map<String, Object> properties,
            NGridConfig config,
            @Nullable NodeId owner) {
        String conflict() {
            return config.dataDirectory() + " holds the data of " + owner + ", a single-node cluster";
        }
    }

    @Activate
    public SetupService(@Reference NodeRunner runner, @Reference StorageFactory storage) {
        this(runner, storage, KarafPaths.from(System::getProperty));
    }

    SetupService(NodeRunner runner, StorageFactory storage, @Nullable KarafPaths karaf) {
        this.runner = runner;
        this.storage = storage;
        this.karaf = karaf;
    }

    @Override
    public Optional<String> conflictingData(Path file) {
        return exclusively(() ->
                Optional.of(check(file)).filter(found -> found.owner() != null).map(Checked::conflict));
    }

    @Override
    public List<String> apply(Path file, ExistingData data, Actor actor) {
        return exclusively(() -> new Audit(this::audit, actor)
                .run("tls-apply", file.toString(), () -> apply(check(file), data), lines -> String.join(" ", lines)));
    }

    /** The events are stored with the data, so this records in whichever node runs after the change. */
    private void audit(Actor actor, String action, String target, boolean succeeded, String result) {
        NodeAdmin node = runner.view();
        if (node != null) {
            node.audit(actor, action, target, succeeded, result);
        } else {
            LOG.warn("{} {} by {}: {}", action, Printable.of(target), Printable.of(actor.user()), Printable.of(result));
        }
    }

    /** Uses a private thread, because Ctrl-C interrupts that of the shell, which would abort both the change and its reversal [D4]. */
    private <T> T exclusively(Supplier<T> task) {
        try {
            return CompletableFuture.supplyAsync(
                            () -> runner.exclusively(task),
                            body -> Threads.daemon("ngrid-setup", body).start())
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private Checked check(Path file) {
        try {
            return check(SetupFile.read(file));
        } catch (IOException | GeneralSecurityException | ConfigurationException | StorageException e) {
            throw unchanged(describe(e));
        }
    }

    private Checked check(SetupFile setup) throws IOException, GeneralSecurityException {
        if (karaf == null) {
            throw unchanged("setup files require Karaf; configure this node as docs/operate/tls.md describes");
        }
        if (Files.exists(karaf.base().resolve("ngrid-run.lock"))) {
            throw unchanged("ngrid-run replaces the configuration at each start; set its NGRID_ variables instead");
        }
        Map<String, Object> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        properties.putAll(runner.properties());
        ConfigFile current = new ConfigFile(properties);
        if (!current.source().endsWith(".cfg")) {
            throw unchanged("the node's file is not loaded: " + MissingFile.reason(karaf));
        }
        boolean isMember = runner.isMember();
        SetupPlan plan =
                isMember ? SetupPlan.forMember(setup, NodeConfigParser.parse(current)) : SetupPlan.forNewNode(setup);
        Map<String, String> values = plan.values(karaf.etc());
        values.keySet().forEach(SetupService::refuseOverride);
        properties.putAll(values);
        ConfigFile file = new ConfigFile(properties);
        NGridConfig config = NodeConfigParser.parse(file);
        // New peers do not have the data of a missing volume. A crash after a confirmed move also leaves no data.
        runner.checkIdentity(file, config, !isMember && !SetupChanges.hasMovedAside(config.dataDirectory()));
        return new Checked(setup, plan, karaf.etc(), properties, config, isMember ? null : owner(config));
    }

    private static void refuseOverride(String key) {
        String property = NodeComponent.PID + "." + key;
        String variable = property.replace('.', '_').toUpperCase(Locale.ROOT);
        if (System.getenv(variable) != null || System.getProperty(property) != null) {
            throw unchanged("the variable " + variable + " or the system property " + property
                    + " overrides the configuration file; remove it, and restart Karaf");
        }
    }

    private @Nullable NodeId owner(NGridConfig config) throws IOException {
        Optional<Identity> stored = storage.identity(config.dataDirectory());
        if (!DataFiles.holdsGroup(config.dataDirectory())
                && stored.map(Identity::cluster).isEmpty()) {
            return null;
        }
        NodeId owner = stored.map(Identity::node).orElse(config.nodeId());
        return owner.equals(config.nodeId()) && config.peers().isEmpty() ? null : owner;
    }

    private List<String> apply(Checked checked, ExistingData data) {
        NodeId node = checked.setup().node();
        NodeId owner = checked.owner();
        if (owner != null && data == ExistingData.REFUSE) {
            throw unchanged(checked.conflict() + ". Confirm that it may be moved aside, or keep it on one node");
        }
        if (owner != null && data == ExistingData.KEEP && !owner.equals(node)) {
            throw unchanged(checked.conflict() + ", which " + node + " cannot keep. Name this node " + owner
                    + " in ngrid-tls-init, and apply that file here");
        }
        boolean moves = owner != null && data == ExistingData.MOVE_ASIDE;
        List<String> lines = new ArrayList<>();
        SetupChanges changes = new SetupChanges(storage);
        ConfigFile current = new ConfigFile(runner.properties());
        boolean restarted;
        try {
            SetupChanges.Step save = changes.edit(
                    Path.of(current.source()),
                    current.otherKeys(),
                    checked.plan().lines());
            restarted = runner.stopUnless(checked.config());
            for (SetupPlan.Credential credential : checked.plan().credentials().values()) {
                changes.writeSecret(checked.etc().resolve(credential.path()), credential.pem());
            }
            if (moves) {
                lines.add("The previous data is in "
                        + changes.moveAside(checked.config().dataDirectory()) + ".");
            }
            runner.startWith(checked.properties(), checked.config(), save);
        } catch (IOException | RuntimeException e) {
            throw revert(changes, e);
        }
        lines.addAll(result(checked, restarted));
        return lines;
    }

    private IllegalStateException revert(SetupChanges changes, Exception failure) {
        try {
            changes.revert();
        } catch (IOException | RuntimeException e) {
            // The node is not resumed, because without its data it would begin an empty cluster.
            String reason = describe(failure) + ". The changes could not all be reverted: " + describe(e)
                    + ". Remove the cause, and run ngrid:tls-apply again";
            runner.refuse(reason);
            return new IllegalStateException(reason, failure);
        }
        runner.resume();
        return new IllegalStateException(
                describe(failure) + ". The node has its previous settings, certificate and data", failure);
    }

    private static List<String> result(Checked checked, boolean restarted) {
        NGridConfig config = checked.config();
        String certificate = "a certificate that is valid until "
                + checked.setup().certificate().getNotAfter().toInstant() + ".";
        if (checked.plan().settings().isEmpty()) {
            return List.of(
                    config.nodeId()
                            + (restarted ? " has restarted with " : " loads, without a restart, ")
                            + certificate,
                    "It already has peers, so it keeps its address, peers and data.");
        }
        String runs = config.nodeId() + " runs at " + config.host() + ":" + config.port() + " with " + certificate;
        return config.peers().isEmpty()
                ? List.of(runs)
                : List.of(runs, "The cluster is complete once every node has its file; check it with ngrid:node-list.");
    }

    /** The message of a failed file operation may be only the path. */
    private static String describe(Exception e) {
        return e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
    }

    private static IllegalStateException unchanged(String reason) {
        return new IllegalStateException("nothing was changed: " + reason);
    }
}
