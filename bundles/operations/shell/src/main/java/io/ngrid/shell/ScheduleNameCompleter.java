package io.ngrid.shell;

import io.ngrid.spi.admin.Management;
import io.ngrid.spi.view.ScheduleView;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.api.console.CommandLine;
import org.apache.karaf.shell.api.console.Completer;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

@Service
public final class ScheduleNameCompleter implements Completer {
    @Reference(optional = true)
    private @Nullable Management management;

    @Override
    public int complete(Session session, CommandLine commandLine, List<String> candidates) {
        List<String> names = management == null
                ? List.of()
                : management.monitoring().schedules().stream()
                        .map(ScheduleView::name)
                        .toList();
        return new StringsCompleter(names).complete(session, commandLine, candidates);
    }
}
