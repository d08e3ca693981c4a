package io.ngrid.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Lists the policies of this node. */
@Service
@Command(
        scope = "ngrid",
        name = "policy-list",
        description = "Lists this node's policies for the queues that clients create; the first match applies")
public final class PolicyListCommand extends NodeCommand {
    @Override
    void run(Output out) {
        List<String> policies = policies().list().stream().map(Object::toString).toList();
        policies.forEach(out::print);
        if (policies.isEmpty()) {
            out.note("There are no policies. Write one in etc/io.ngrid.policy-NAME.cfg.");
        }
    }
}
