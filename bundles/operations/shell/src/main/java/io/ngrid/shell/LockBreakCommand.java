package io.ngrid.shell;

import io.ngrid.spi.view.LockView;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "lock-break",
        description = "Refuses the renewals of a lock or singleton, so that it is free when its lease ends")
public final class LockBreakCommand extends ConfirmedCommand {
    @Option(name = "--token", description = "Break the lock only if it is held with this token")
    private long token;

    @Argument(index = 0, name = "lock", required = true, description = "Name of the lock or singleton")
    private String name;

    @Override
    void run(Output out) {
        monitoring().statusNow(); // waits for the changes made on other nodes
        Optional<LockView> holder = monitoring().locks().stream()
                .filter(lock -> lock.name().equals(name) && (token == 0 || lock.token() == token))
                .findFirst();
        long shown = holder.map(LockView::token).orElse(token); // the lock may move while the prompt waits
        confirm(
                "Break lock " + name
                        + holder.map(lock -> ", whose holder on " + lock.node() + " may still be working")
                                .orElse(""),
                () -> out.print(cluster().breakLock(name, shown)),
                out);
    }
}
