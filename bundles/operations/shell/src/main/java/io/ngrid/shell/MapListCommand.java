package io.ngrid.shell;

import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-list", description = "Lists the maps")
public final class MapListCommand extends TableCommand {

    @Override
    void run(Output out) {
        NodeStatus status = monitoring().statusNow();
        List<MapSummary> maps = monitoring().maps();
        report(out, maps, MapTable.of(status, maps));
    }
}
