package io.ngrid.management.findings;

import io.ngrid.api.ClientGateway;
import io.ngrid.api.Printable;
import io.ngrid.management.status.Gateways;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.spi.settings.RefusedFiles.Refusal;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The conditions that the management service observes in its own node and container. The node sends them to its peers. */
public final class LocalConditions {
    /** The JMS features register a gateway only to report a refused file. Their other factories keep working. */
    private static final List<String> JMS_FACTORIES = List.of("jms", "jakarta");

    private final String node;
    private final List<NodeCondition> found = new ArrayList<>();

    private LocalConditions(String node) {
        this.node = node;
    }

    public static List<NodeCondition> of(
            NodeStatus status, List<Refusal> refusals, FileChecks files, Gateways gateways, long nowMillis) {
        LocalConditions local = new LocalConditions(status.node().value());
        local.checkStatus(status);
        refusals.forEach(refusal -> local.found.add(condition(refusal)));
        local.found.addAll(files.conditions());
        gateways.all().forEach(entry -> local.checkGateway(entry.gateway(), nowMillis));
        gateways.policies()
                .ifPresent(policies ->
                        ConventionFindings.ofPolicies(local.node, policies).forEach(local::add));
        return local.found;
    }

    private void checkStatus(NodeStatus status) {
        String membership = status.quorums().warning();
        if (!membership.isEmpty()) {
            found.add(NodeCondition.of(FindingType.MEMBERSHIP, "cluster", "", "The membership needs a decision.")
                    .withAdvice(FindingType.MEMBERSHIP.advice(Map.of("remedy", membership))));
        }
        // A node has this value about itself only if it lacks another resource than disk space.
        if (status.disk().health() == DiskHealth.FULL_OR_SLOW
                && !status.disk().note().isEmpty()) {
            found.add(ofNode(
                    FindingType.SHORTAGE, node + " reports a " + status.disk().note()));
        }
        String memory = status.applied().queueResources().problem();
        if (!memory.isEmpty()) {
            found.add(ofNode(FindingType.NODE_MEMORY, node + " has too little memory: " + memory + "."));
        }
        found.addAll(ResourceFindings.ofDisk(status));
    }

    private static NodeCondition condition(Refusal refusal) {
        NodeCondition file = NodeCondition.of(FindingType.FILE_REFUSED, refusal.reason());
        return switch (refusal.cause()) {
            case FILE -> file;
            case DELETED_FILE -> file.withAdvice("Run that config:delete command, or put the file back.");
            case TWO_RELEASES -> file.withAdvice("Finish the upgrade before Karaf restarts.");
            case LISTENER -> NodeCondition.of(FindingType.LISTENER_REFUSED, refusal.reason());
        };
    }

    private void checkGateway(ClientGateway gateway, long nowMillis) {
        String name = "The " + gateway.protocol() + " gateway of " + node;
        String summary = JMS_FACTORIES.contains(gateway.protocol())
                ? "The file of a JMS connection factory is not applied on " + node + "."
                : name + " does not accept connections as configured.";
        gateway.problem()
                .filter(problem -> !problem.isEmpty())
                .ifPresent(problem -> found.add(ofNode(FindingType.GATEWAY, summary)
                        .withAdvice(FindingType.GATEWAY.advice(Map.of("remedy", Printable.message(problem))))));
        if (gateway instanceof GatewayHealth source) {
            GatewayHealth.Report health = source.health();
            CertificateFinding.of(node, name, health.certificateExpiryMillis(), nowMillis)
                    .ifPresent(finding -> add(finding.withAdvice(
                            "Replace the files of its tls.certificate and tls.key; it reloads them without a restart."
                                    + " Clients refuse an expired certificate.")));
            found.addAll(health.warnings());
        }
    }

    private NodeCondition ofNode(FindingType type, String summary) {
        return NodeCondition.of(type, "node", node, summary);
    }

    private void add(Finding ofThisNode) {
        boolean critical = ofThisNode.severity() == Finding.Severity.CRITICAL;
        found.add(new NodeCondition(
                ofThisNode.code(), critical, "node", node, ofThisNode.summary(), ofThisNode.advice(), false));
    }
}
