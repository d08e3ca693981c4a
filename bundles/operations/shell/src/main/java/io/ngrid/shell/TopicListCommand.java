package io.ngrid.shell;

import io.ngrid.spi.admin.TopicSummary;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "topic-list", description = "Lists the topics")
public final class TopicListCommand extends TableCommand {
    @Override
    void run(Output out) {
        monitoring().statusNow();
        List<TopicSummary> topics = monitoring().topics();
        report(out, topics, TopicTables.list(topics));
    }
}
