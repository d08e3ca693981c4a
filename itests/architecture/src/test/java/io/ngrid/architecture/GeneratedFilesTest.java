package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The committed files are those that the tables of settings and operations produce. {@code itests/bin/generate} rewrites them. */
class GeneratedFilesTest {
    @Test
    void generatedFilesAreCurrent() throws Exception {
        List<String> outdated = new ArrayList<>();
        for (Map.Entry<String, String> file : GeneratedFiles.all().entrySet()) {
            Path path = Manual.ROOT.resolve(file.getKey());
            if (Files.exists(path) && Manual.read(path).equals(file.getValue())) {
                continue;
            }
            if (Boolean.getBoolean("ngrid.generate")) {
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
                System.out.println("generate: wrote " + file.getKey());
            } else {
                outdated.add(file.getKey());
            }
        }

        assertThat(outdated)
                .as(
                        "outdated files: edit the table of settings or operations instead of them, and run itests/bin/generate")
                .isEmpty();
    }
}
