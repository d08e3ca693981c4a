package io.ngrid.management.service;

import io.ngrid.api.Printable;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Severity;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.GatewaySummary;
import io.ngrid.spi.gateway.GatewayHealth.Warning;
import java.util.ArrayList;
import java.util.List;

/** The findings about one gateway of this node. */
final class GatewayFindings {
    /** The JMS features register a gateway only to report a refused file. Their other factories keep working. */
    private static final List<String> JMS_FACTORIES = List.of("jms", "jakarta");

    private GatewayFindings() {}

    static List<Finding> of(String node, GatewaySummary gateway, long nowMillis) {
        List<Finding> found = new ArrayList<>();
        String name = "The " + gateway.protocol() + " gateway of " + node;
        if (!gateway.problem().isEmpty()) {
            found.add(new Finding(
                    Severity.WARNING,
                    "gateway",
                    Subject.NODE,
                    node,
                    JMS_FACTORIES.contains(gateway.protocol())
                            ? "The file of a JMS connection factory is not applied on " + node + "."
                            : name + " does not accept connections as configured.",
                    gateway.problem()));
        }
        String advice =
                "Replace the files of its tls.certificate and tls.key; it reloads them without a restart. Clients refuse an expired certificate.";
        CertificateFinding.of(node, name, gateway.health().certificateExpiryMillis(), nowMillis, advice)
                .ifPresent(found::add);
        for (Warning warning : gateway.health().warnings()) {
            found.add(new Finding(
                    Severity.WARNING,
                    warning.code(),
                    Subject.NODE,
                    node,
                    Printable.message(warning.summary()),
                    Printable.message(warning.advice())));
        }
        return found;
    }
}
