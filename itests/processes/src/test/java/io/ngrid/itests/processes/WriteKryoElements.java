package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.itests.kryo.Elements;
import io.ngrid.node.NGridNodes;
import java.nio.file.Path;

/** Writes a data directory with the queue {@code stored}. Runs on the jars of an older {@link Release}. */
final class WriteKryoElements {
    private WriteKryoElements() {}

    /** Takes the data directory, the port and the text of the elements. */
    public static void main(String[] args) {
        NGridConfig config = NGridConfig.builder()
                .nodeId("node-1")
                .port(Integer.parseInt(args[1]))
                .dataDirectory(Path.of(args[0]))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            node.queue(
                            "stored",
                            Codecs.kryo(Elements.class.getClassLoader(), Elements.CLASSES.toArray(Class<?>[]::new)))
                    .addAll(Elements.of(args[2]));
        }
    }
}
