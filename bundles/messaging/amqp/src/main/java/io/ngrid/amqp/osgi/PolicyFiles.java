package io.ngrid.amqp.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.RefusedFiles;
import java.io.IOException;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files {@code io.ngrid.policy-*.cfg}. It lists them instead of waiting for their delivery, so that a server never creates a queue before
 * it knows all of them. Not thread-safe.
 */
final class PolicyFiles {
    /** It includes near misses such as {@code io.ngrid.policies}, which would otherwise be ignored. */
    static final String PID_PREFIX = "io.ngrid.polic";

    private static final Logger LOG = LoggerFactory.getLogger(PolicyFiles.class);

    private final ConfigurationAdmin admin;
    private final RefusedFiles refused;

    // By PID.
    private final Map<String, Policy> lastValid = new HashMap<>();
    private Map<String, String> refusals = Map.of();

    PolicyFiles(ConfigurationAdmin admin, RefusedFiles refused) {
        this.admin = admin;
        this.refused = refused;
    }

    /**
     * Reads all files again. An invalid one keeps its previous policy. Of two with one pattern, the first by name applies, so that a restart
     * changes nothing.
     *
     * @param target the service for which Karaf replaces variables
     */
    Policies read(ServiceReference<?> target) {
        Map<String, ConfigFile> files = list(target);
        lastValid.keySet().retainAll(files.keySet());
        Map<String, String> problems = new HashMap<>();
        Map<String, String> sourceByPattern = new HashMap<>();
        Policies all = Policies.NONE;
        for (Map.Entry<String, ConfigFile> entry : files.entrySet()) {
            String pid = entry.getKey();
            String source = entry.getValue().source();
            try {
                MergedDeclarations.refuse(entry.getValue());
                lastValid.put(pid, Policy.read(entry.getValue()));
            } catch (ConfigurationException e) {
                problems.put(
                        pid,
                        e.getMessage()
                                + (lastValid.containsKey(pid)
                                        ? "; its previous policy remains in effect"
                                        : "; the file is ignored"));
            }
            Policy policy = lastValid.get(pid);
            String rival = policy == null ? null : sourceByPattern.putIfAbsent(policy.pattern(), source);
            if (rival != null) {
                problems.putIfAbsent(
                        pid,
                        source + ": " + rival
                                + " has the same pattern, and applies instead; remove one file, or change its pattern");
            } else if (policy != null) {
                all = all.with(policy);
            }
        }
        report(problems);
        return all;
    }

    /** Withdraws the reports of refused files. */
    void close() {
        report(Map.of());
    }

    private void report(Map<String, String> problems) {
        refusals.keySet().stream().filter(pid -> !problems.containsKey(pid)).forEach(refused::accept);
        problems.forEach((pid, reason) -> {
            if (!reason.equals(refusals.get(pid))) {
                LOG.error("{}", Printable.message(reason));
                refused.refuse(pid, reason);
            }
        });
        refusals = problems;
    }

    private Map<String, ConfigFile> list(ServiceReference<?> target) {
        Configuration[] found;
        try {
            found = admin.listConfigurations("(service.pid=" + PID_PREFIX + "*)");
        } catch (IOException | InvalidSyntaxException e) {
            throw new ConfigurationException("the policies cannot be listed: " + e.getMessage(), e);
        }
        Map<String, ConfigFile> files = new TreeMap<>();
        for (Configuration each : Objects.requireNonNullElse(found, new Configuration[0])) {
            try {
                Dictionary<String, Object> properties = each.getProcessedProperties(target);
                if (properties != null) {
                    files.put(each.getPid(), new ConfigFile(FrameworkUtil.asMap(properties)));
                }
            } catch (IllegalStateException deleted) {
                // It was deleted after the listing.
            }
        }
        return files;
    }
}
