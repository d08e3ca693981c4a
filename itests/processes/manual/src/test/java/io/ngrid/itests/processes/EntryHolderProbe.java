package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridNode;
import io.ngrid.testkit.ComponentJar;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A component that holds an entry and a lock until its bundle stops. */
public final class EntryHolderProbe {
    static final String MAP = "page-members";
    static final String LOCK = "order:4711 <b class=injected>&é";

    public EntryHolderProbe() {}

    static byte[] bundle(String name) throws IOException {
        return ComponentJar.of(name, List.of(EntryHolderProbe.class), Map.of(name, """
                <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0" name="holder" immediate="true">
                  <reference name="node" interface="io.ngrid.api.NGridNode" bind="setNode"/>
                  <implementation class="io.ngrid.itests.processes.EntryHolderProbe"/>
                </scr:component>
                """));
    }

    public void setNode(NGridNode node) throws InterruptedException {
        var _ = node.lock(LOCK).acquire();
        var _ = node.map(MAP, Codecs.string(), Codecs.string()).hold("member", "up", Duration.ofMinutes(1));
    }
}
