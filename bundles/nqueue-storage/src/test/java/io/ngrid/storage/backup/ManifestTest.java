package io.ngrid.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Identity;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ManifestTest {
    private static final String HASH = "0a".repeat(32);

    private static Manifest of(String file) {
        return new Manifest(
                new Identity(new NodeId("node-1"), new StorageId(new UUID(1, 2)), new ClusterId(new UUID(3, 4)), 1, 4),
                "ngrid",
                new LogPosition(2, 1416),
                "2026-01-02T03:04:05Z",
                77,
                List.of("queue orders = 702"),
                new TreeMap<>(java.util.Map.of("checkpoint-000000001416", HASH, file, HASH)));
    }

    /** Replaces the checksum with a valid one. Uses the JDK directly, because existing backups fix the algorithm. */
    private static String withValidChecksum(String text) throws NoSuchAlgorithmException {
        String lines = text.substring(0, text.lastIndexOf("# end "));
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(lines.getBytes(StandardCharsets.UTF_8));
        return lines + "# end " + HexFormat.of().formatHex(hash) + "\n";
    }

    @Property(tries = 1_000)
    void parsesOrCleanlyRejectsAnyText(@ForAll int at, @ForAll String inserted, @ForAll boolean validChecksum)
            throws NoSuchAlgorithmException {
        String good = of("queues/1/1.seg").text();
        assertThat(Manifest.parse("there", good).text()).isEqualTo(good).isEqualTo(withValidChecksum(good));
        int position = Math.floorMod(at, good.lastIndexOf("# end "));
        String bad = good.substring(0, position)
                + inserted
                + good.substring(Math.min(position + 3, good.lastIndexOf("# end ")));
        try {
            Manifest.parse("there", validChecksum ? withValidChecksum(bad) : bad);
        } catch (CorruptionException | IllegalArgumentException e) {
            assertThat(e).hasMessageStartingWith("there ");
        }
    }
}
