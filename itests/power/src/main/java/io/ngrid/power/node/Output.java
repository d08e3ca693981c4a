package io.ngrid.power.node;

import java.nio.charset.StandardCharsets;

/** Sends events to the controlling process. The pipe is not on the image, so an event survives the cut. */
final class Output {
    private Output() {}

    /** Uses one write for the line, so that a kill does not leave half an acknowledgement. */
    static synchronized void send(String event) {
        byte[] line = (event.replace('\n', ' ') + "\n").getBytes(StandardCharsets.UTF_8);
        System.out.write(line, 0, line.length);
        System.out.flush();
    }
}
