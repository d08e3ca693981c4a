package io.ngrid.services;

import io.ngrid.runtime.ContainerProblem;
import io.ngrid.spi.settings.ConfigFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the files whose names only resemble that of a queue, topic, map or schedule file, such as io.ngrid.queues-orders.cfg. */
@Component(service = ConfigurationListener.class, immediate = true)
public final class IgnoredFiles implements ConfigurationListener {
    private static final Logger LOG = LoggerFactory.getLogger(IgnoredFiles.class);
    private static final String PREFIX = "io.ngrid.";
    private static final List<String> KINDS = List.of("queue", "topic", "map", "schedule");

    private final ConfigurationAdmin admin;
    private final SetupProblems problems;
    private boolean closed;

    @Activate
    public IgnoredFiles(@Reference ConfigurationAdmin admin, @Reference GridServices grid) {
        this.admin = admin;
        this.problems = grid.problems();
        update();
    }

    @Override
    public void configurationEvent(ConfigurationEvent event) {
        if (intendedKind(Objects.requireNonNullElse(event.getFactoryPid(), event.getPid())) != null) {
            update();
        }
    }

    /** Returns the kind of object that a PID or factory PID fails to declare, or null if it is correct or unrelated. */
    static @Nullable String intendedKind(String pid) {
        String name = pid.startsWith(PREFIX) ? pid.substring(PREFIX.length()) : "";
        if (KINDS.contains(name)) {
            return null;
        }
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return KINDS.stream()
                .filter(kind -> lowerCase.startsWith(kind) || Spelling.isSimilar(lowerCase, kind))
                .findFirst()
                .orElse(null);
    }

    private synchronized void update() {
        if (closed) {
            return;
        }
        List<ContainerProblem> ignored = new ArrayList<>();
        try {
            Configuration[] all = admin.listConfigurations("(service.pid=io.ngrid.*)");
            for (Configuration each : Objects.requireNonNullElse(all, new Configuration[0])) {
                addIfIgnored(each, ignored);
            }
        } catch (IOException | InvalidSyntaxException e) {
            LOG.warn("cannot check the names of the configuration files", e);
        }
        problems.setIgnoredFiles(ignored);
    }

    private static void addIfIgnored(Configuration configuration, List<ContainerProblem> ignored) {
        try {
            String kind =
                    intendedKind(Objects.requireNonNullElse(configuration.getFactoryPid(), configuration.getPid()));
            Dictionary<String, Object> properties = configuration.getProperties();
            if (kind != null && properties != null) {
                String file = new ConfigFile(FrameworkUtil.asMap(properties)).source();
                ignored.add(new ContainerProblem(
                        ContainerProblem.Kind.FILE_IGNORED,
                        "",
                        file,
                        file + " is ignored because of its name; to declare a " + kind + ", rename it to io.ngrid."
                                + kind + "-NAME.cfg"));
            }
        } catch (IllegalStateException deleted) {
            // It was deleted after the listing, and is no longer a problem.
        }
    }

    @Deactivate
    synchronized void deactivate() {
        closed = true;
        problems.setIgnoredFiles(List.of());
    }
}
