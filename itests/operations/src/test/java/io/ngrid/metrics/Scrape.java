package io.ngrid.metrics;

import io.ngrid.spi.admin.Monitoring;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Gives tests the text of the metrics endpoint without a servlet container. */
public final class Scrape {
    private Scrape() {}

    public static String of(Monitoring monitoring) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Exposition.write(monitoring, out);
        return out.toString(StandardCharsets.UTF_8);
    }
}
