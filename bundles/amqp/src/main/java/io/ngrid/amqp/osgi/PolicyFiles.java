package io.ngrid.amqp.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.gateway.GatewayHealth.Warning;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.SettingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Dictionary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files {@code io.ngrid.policy-*.cfg}. It lists them instead of waiting for their delivery, so that a server never creates a queue before
 * it knows all of them. Only {@link #warnings} is thread-safe.
 */
final class PolicyFiles {
    /** It includes near misses such as {@code io.ngrid.policies}, which would otherwise be ignored. */
    static final String PID_PREFIX = "io.ngrid.polic";

    private static final Logger LOG = LoggerFactory.getLogger(PolicyFiles.class);

    private final ConfigurationAdmin admin;

    /** By PID. */
    private Map<String, Policy> applied = Map.of();

    private volatile List<Warning> warnings = List.of();

    PolicyFiles(ConfigurationAdmin admin) {
        this.admin = admin;
    }

    List<Warning> warnings() {
        return warnings;
    }

    /**
     * Reads all files again. An invalid one keeps its previous policy.
     *
     * @param target the service for which Karaf replaces variables
     */
    Policies read(ServiceReference<?> target) {
        Map<String, ConfigFile> files = list(target);
        Map<String, Policy> next = new LinkedHashMap<>();
        List<Warning> refused = new ArrayList<>();
        Policies all = Policies.NONE;
        // The files that are in effect come first, so that a copy of one is refused instead of replacing it.
        for (String pid : files.keySet().stream()
                .sorted(Comparator.comparing(each -> !applied.containsKey(each)))
                .toList()) {
            ConfigFile file = Objects.requireNonNull(files.get(pid));
            Policy policy;
            try {
                policy = Policy.read(file);
                all = all.with(policy);
            } catch (ConfigurationException e) {
                Policy previous = applied.get(pid);
                policy = previous == null
                                || next.values().stream()
                                        .anyMatch(other -> other.pattern().equals(previous.pattern()))
                        ? null
                        : previous;
                all = policy == null ? all : all.with(policy);
                refused.add(refusal(file, e, policy));
            }
            if (policy != null) {
                next.put(pid, policy);
            }
        }
        refused.stream()
                .filter(warning -> !warnings.contains(warning))
                .forEach(warning -> LOG.error("{}", warning.summary()));
        applied = next;
        warnings = List.copyOf(refused);
        return all;
    }

    private static Warning refusal(ConfigFile file, ConfigurationException cause, @Nullable Policy kept) {
        return new Warning(
                "file-refused",
                file.source() + ": " + SettingException.withoutSource(cause)
                        + (kept == null ? "; the file is ignored" : "; its previous policy remains in effect"),
                "Correct the file. Then run ngrid:policy-apply for the queues that clients have created meanwhile.");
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
