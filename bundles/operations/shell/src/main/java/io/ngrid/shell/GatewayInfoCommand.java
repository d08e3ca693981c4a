package io.ngrid.shell;

import io.ngrid.spi.admin.GatewaySummary;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "gateway-info",
        description = "Shows the endpoint and the counters of this node's servers for remote clients, such as AMQP")
public final class GatewayInfoCommand extends TableCommand {
    @Override
    void run(Output out) {
        List<GatewaySummary> gateways = monitoring().gateways();
        report(out, gateways, ConnectionTables.gateways(gateways));
    }
}
