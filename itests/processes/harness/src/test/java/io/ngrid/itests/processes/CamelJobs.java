package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The bundle {@code jobs} with two clustered Camel routes, and the journals that they write in all containers. */
final class CamelJobs {
    static final List<String> NAMESPACES = List.of("policy", "master");

    /** The beginning or end of an exchange. */
    record Entry(long token, String container) {}

    private final Path directory;

    CamelJobs(Path parent) throws IOException {
        directory = Files.createDirectory(parent.resolve("journals"));
    }

    Path bundle(int leaseSeconds, List<String> jars) throws IOException {
        String source = Files.readString(Path.of("../harness/src/test/resources/ClusteredJobs.java.txt"))
                .replace("$JOURNALS", directory.toAbsolutePath().toString())
                .replace("$LEASE", "" + leaseSeconds);
        return JmsPage.bundle("jobs", List.of(source), directory, jars);
    }

    /** Returns the next entry. */
    Entry awaitWork(String namespace) throws IOException {
        int before = entries(namespace).size();
        return eventually()
                .alias("work in " + namespace)
                .until(() -> entries(namespace), entries -> entries.size() > before)
                .get(before);
    }

    void awaitTokenAbove(String namespace, long token) {
        eventually()
                .alias("a new holder of " + namespace)
                .until(() -> entries(namespace).stream().anyMatch(entry -> entry.token() > token));
    }

    List<String> activations() throws IOException {
        return lines("activations");
    }

    /** An overlap would put a token after a higher one, and an exchange without the lock has the token 0. */
    void assertNoRouteRanTwice() throws IOException {
        for (String namespace : NAMESPACES) {
            List<Entry> holders = entries(namespace).stream().distinct().toList();
            assertThat(holders.stream().map(Entry::token))
                    .doesNotHaveDuplicates()
                    .doesNotContain(0L);
            assertThat(entries(namespace).stream().map(Entry::token).collect(toList()))
                    .as(namespace)
                    .isSorted();
            System.out.println(namespace + " was held by " + holders);
        }
    }

    private List<Entry> entries(String namespace) throws IOException {
        return lines(namespace).stream()
                .map(line -> line.split(" ", 2))
                .map(words -> new Entry(Long.parseLong(words[0]), words[1]))
                .toList();
    }

    /** Omits a line that is still being written. */
    private List<String> lines(String journal) throws IOException {
        Path file = directory.resolve(journal);
        String text = Files.exists(file) ? Files.readString(file) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }
}
