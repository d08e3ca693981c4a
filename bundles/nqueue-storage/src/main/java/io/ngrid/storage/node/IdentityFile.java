package io.ngrid.storage.node;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.Restore;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.SmallFile;
import io.ngrid.storage.file.StorageFailures;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The {@code identity} file. It records the highest feature level that the other files may use [U1]. Versions that
 * support only the first level reject the second magic number as corruption, and so leave the directory untouched.
 *
 * <p>The mark of a restore comes last. Releases up to 1.9.0 ignore it, and remove it when they start on the directory [M10].
 */
public final class IdentityFile {
    public static final String NAME = "identity";
    private static final long MAGIC = 0x4e47_4944_454e_5431L; // NGIDENT1: first feature level
    private static final long MAGIC_WITH_LEVEL = 0x4e47_4944_454e_5432L; // NGIDENT2: the level is appended

    private IdentityFile() {}

    /** Returns null if the file does not exist. */
    public static @Nullable Identity read(Disk disk) throws IOException {
        return read(disk, "");
    }

    static @Nullable Identity read(Disk disk, String directory) throws IOException {
        String path = Segments.path(directory, NAME);
        if (!disk.exists(path)) {
            return null;
        }
        boolean hasLevel = SmallFile.beginsWith(disk, path, MAGIC_WITH_LEVEL);
        byte[] body = SmallFile.read(disk, path, hasLevel ? MAGIC_WITH_LEVEL : MAGIC);
        return StorageFailures.decode(path, () -> decode(body, hasLevel));
    }

    private static Identity decode(byte[] body, boolean hasLevel) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        NodeId node = new NodeId(in.readUTF());
        StorageId storage = new StorageId(new UUID(in.readLong(), in.readLong()));
        ClusterId cluster = in.readBoolean() ? new ClusterId(new UUID(in.readLong(), in.readLong())) : null;
        long start = in.readLong();
        int level = hasLevel ? in.readInt() : ReplayLevels.FIRST;
        Restore restore = in.available() == 0
                ? null
                : new Restore(new ClusterId(new UUID(in.readLong(), in.readLong())), in.readBoolean());
        return new Identity(node, storage, cluster, start, level, restore);
    }

    static void write(Disk disk, Identity identity) throws IOException {
        write(disk, "", identity);
    }

    static void write(Disk disk, String directory, Identity identity) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeUTF(identity.node().value());
        write(out, identity.storage().value());
        ClusterId cluster = identity.cluster();
        out.writeBoolean(cluster != null);
        if (cluster != null) {
            write(out, cluster.value());
        }
        out.writeLong(identity.start());
        boolean hasLevel = identity.level() != ReplayLevels.FIRST;
        if (hasLevel) {
            out.writeInt(identity.level());
        }
        Restore restore = identity.restore();
        if (restore != null) {
            write(out, restore.id().value());
            out.writeBoolean(restore.founded());
        }
        SmallFile.replace(disk, directory, NAME, hasLevel ? MAGIC_WITH_LEVEL : MAGIC, bytes.toByteArray());
    }

    private static void write(DataOutputStream out, UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }
}
