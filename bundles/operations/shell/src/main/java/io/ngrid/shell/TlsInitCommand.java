package io.ngrid.shell;

import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.settings.Value;
import io.ngrid.spi.transport.CertificateGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.CommandException;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/** Generates TLS certificates. Needs no running node, because a node may be unable to start without them. */
@Service
@Command(
        scope = "ngrid",
        name = "tls-init",
        description = "Generates a certificate authority, and a key, certificate and setup file for each node")
public final class TlsInitCommand implements Action {
    private static final String NODE = "io.ngrid.node";

    @Reference
    private BundleContext context;

    @Reference
    private CertificateGenerator generator;

    @Reference
    private ConfigurationAdmin configurations;

    @Reference(optional = true)
    private @Nullable Management management;

    @Argument(
            name = "directory",
            description = "Output directory; an existing authority in it is reused",
            required = true)
    private String directory;

    @Argument(
            index = 1,
            name = "nodes",
            description =
                    "The nodes, as in node-1@10.0.0.1 or node-1@10.0.0.1:7401; defaults to the host and peers in this node's configuration",
            multiValued = true)
    private @Nullable List<String> nodes;

    @Override
    public @Nullable Object execute() throws CommandException {
        AccessList.check(context, getClass().getAnnotation(Command.class).name());
        try {
            List<String> named = nodes == null ? configured() : nodes;
            if (management == null) {
                generate(named);
            } else {
                management.cluster(CurrentUser.actor()).audited("tls-init", directory, () -> generate(named));
            }
        } catch (NGridException | IllegalArgumentException | IllegalStateException | IOException e) {
            throw new CommandException(Printable.message(e.getMessage()), e);
        }
        return null;
    }

    /** Returns a description for the audit trail. */
    private String generate(List<String> named) {
        generator.generate(UserPaths.of(directory), named).forEach(line -> System.out.println(Printable.of(line)));
        return "created certificates for " + Formats.join(named);
    }

    private List<String> configured() throws IOException {
        Configuration node = configurations.getConfiguration(NODE, null);
        // The node receives the properties after the plugins have applied placeholders and overrides.
        Dictionary<String, Object> properties = node.getProperties() == null
                ? null
                : node.getProcessedProperties(context.getServiceReference(ConfigurationAdmin.class));
        Map<String, Object> settings = new TreeMap<>();
        if (properties != null) {
            Collections.list(properties.keys()).forEach(key -> settings.put(key, properties.get(key)));
        }
        return nodes(new ConfigFile(settings));
    }

    /** Lists this node and its peers. The configured peers may include this node, by ID or by host. */
    static List<String> nodes(ConfigFile file) {
        Value<String> text = Value.TEXT;
        String id = Objects.requireNonNullElse(file.read("node.id", text), "node-1");
        String host = Objects.requireNonNullElse(file.read("host", text), "127.0.0.1");
        List<String> peers = file.read("peers", Value.list("host:port or id@host:port", ",;\\s"), List.of());
        List<String> nodes = new ArrayList<>();
        String port = file.read("port", text, "0");
        String ownAddress = host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
        nodes.add(id + "@" + (port.equals("0") ? host : ownAddress));
        for (String peer : peers) {
            String address = peer.substring(peer.indexOf('@') + 1);
            boolean isSelf = peer.startsWith(id + "@") || address.startsWith(host + ":") && peer.equals(address);
            if (!isSelf && !nodes.contains(peer)) {
                nodes.add(peer);
            }
        }
        return nodes;
    }
}
