package io.ngrid.shell;

import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.Settings;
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
        List<Policy> policies = policies().list();
        policies.forEach(out::print);
        for (Policy policy : policies) {
            if (policy.targetsDeadLetters()) {
                out.note("The policy for " + policy.pattern() + " has no effect on dead-letter queues. Set "
                        + Settings.DEAD_LETTERS_MAX.key() + " in the policy of their source queues instead.");
            }
        }
        if (policies.isEmpty()) {
            out.note("There are no policies. Write one in etc/io.ngrid.policy-NAME.cfg.");
        }
    }
}
