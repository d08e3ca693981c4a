package io.ngrid.node.backup;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.Selection;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The main class of {@code bin/ngrid-restore}. The last line of output begins with {@code restore: OK},
 * {@code restore: DAMAGED} or
 * {@code restore: FAILED}. The exit code is 0 only for {@code OK}.
 */
public final class RestoreCommand {
    private static final String USAGE = "usage: ngrid-restore [--node ID] [--token-floor N] BACKUP [DATA_DIRECTORY]";

    private RestoreCommand() {}

    /**
     * Creates the data directory of a new cluster. The script supplies defaults for omitted arguments as system
     * properties.
     */
    public static void main(String[] arguments) {
        System.exit(run(arguments, System.out) ? 0 : 1);
    }

    static boolean run(String[] arguments, PrintStream out) {
        try {
            Arguments parsed = Arguments.of(arguments, Set.of("--node", "--token-floor"), Set.of());
            String id =
                    parsed.option("--node") == null ? System.getProperty("ngrid.node", "") : parsed.option("--node");
            String from = parsed.positional(0, null);
            String to = parsed.positional(1, System.getProperty("ngrid.data"));
            if (from == null || to == null || parsed.positionals().size() > 2) {
                throw new IllegalArgumentException(USAGE);
            }
            if (id == null || id.isEmpty()) {
                throw new IllegalArgumentException("the node ID is unknown: specify its node.id with --node");
            }
            NodeId node = new NodeId(id);
            Path backup = UserPaths.of(from);
            Path directory = UserPaths.of(to).toAbsolutePath().normalize();
            StorageFactory storage = ExportCommand.storage();
            ProgressReporter progress = new ProgressReporter(line -> out.println(Printable.of(line)));
            Optional<String> lost;
            try (SavedGrid grid = SavedGrid.open(
                    storage, backup, true, file -> progress.reportIfDue(() -> "checking " + backup + ": " + file))) {
                out.println("restoring " + Printable.of(grid.origin()));
                IntactData data = Salvage.forRestore(grid, Selection.ALL, line -> out.println(Printable.of(line)));
                lost = data.lossSummary();
                ClusterBootstrap.restore(
                        storage,
                        withTokenFloor(data, parsed.option("--token-floor")),
                        node,
                        directory,
                        new SecureRandom());
            }
            String verdict = lost.map(summary -> "DAMAGED, " + Printable.of(summary) + ". ")
                    .orElse("OK ");
            out.println("restore: " + verdict + Printable.of(directory) + " is now the data directory of " + node
                    + ". Start it. If it has peers, they must list it too, and start with empty data directories");
            return lost.isEmpty();
        } catch (IllegalArgumentException | ConfigurationException | StorageException e) {
            out.println("restore: FAILED " + Printable.message(e.getMessage()));
            return false;
        }
    }

    private static IntactData withTokenFloor(IntactData data, @Nullable String floor) {
        if (floor == null) {
            return data;
        }
        if (!floor.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException(
                    "--token-floor " + Printable.value(floor) + " is not allowed: a whole number of up to 18 digits");
        }
        return data.withTokenFloor(Long.parseLong(floor));
    }
}
