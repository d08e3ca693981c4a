package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.Ports;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

@Timeout(120)
class NodeVersionTest {
    @Test
    void aNodeReportsTheVersionOfItsPom(@TempDir Path directory) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new File("pom.xml"));
        String version = XPathFactory.newInstance()
                .newXPath()
                .evaluate("(/project/parent/version | /project/version)[last()]", pom);
        NGridConfig config = NGridConfig.builder()
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .operationTimeout(Duration.ofMinutes(1))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            assertThat(((NodeAdmin) node).status().version()).isEqualTo(version);
            node.queue("orders", Codecs.string()).add("ends the provisional state");
            assertThat(((NodeAdmin) node).statusNow().version()).isEqualTo(version);
        }
    }
}
