package io.ngrid.transport.tls;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.tls.Pem;
import io.ngrid.spi.tls.SetupFile;
import io.ngrid.spi.tls.TlsFiles;
import io.ngrid.spi.tls.TlsSettings;
import io.ngrid.spi.transport.CertificateGenerator;
import io.ngrid.transport.tls.Keytool.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;

/** A certificate authority stored in a directory. Writes each node's files to a subdirectory, and its setup file next to that. */
@Component(service = CertificateGenerator.class)
public final class CertificateAuthority implements CertificateGenerator {
    static final String CERTIFICATE = "certificate.pem";
    static final String KEY = "key.pem";
    static final String TRUSTED = "trusted.pem";
    private static final String AUTHORITY = "authority";
    private static final int AUTHORITY_DAYS = 3650;
    private static final int NODE_DAYS = 730;

    /** For OSGi. */
    public CertificateAuthority() {}

    @Override
    public List<String> generate(Path directory, List<String> nodes) {
        List<CertificateSubject> subjects =
                nodes.stream().map(CertificateSubject::parse).toList();
        if (subjects.isEmpty()) {
            throw new ConfigurationException("specify the nodes, as in node-1@10.0.0.1 node-2@10.0.0.2");
        }
        for (CertificateSubject subject : subjects) {
            if (subject.directory().equals(AUTHORITY) || subject.directory().matches("\\.+")) {
                throw new ConfigurationException(subject.name() + " is reserved and cannot be used as a node name");
            }
        }
        try {
            return generate(directory, subjects, Validity.fromNow(NODE_DAYS));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot generate certificates in " + directory + ": " + e.getMessage(), e);
        }
    }

    static List<String> generate(Path directory, List<CertificateSubject> subjects, Validity validity)
            throws IOException, GeneralSecurityException {
        List<String> lines = new ArrayList<>();
        Path home = directory.resolve(AUTHORITY);
        createDirectory(directory);
        try (Keytool keytool = new Keytool()) {
            TlsFiles.KeyEntry authority;
            if (Files.exists(home.resolve(KEY))) {
                TlsSettings files = new TlsSettings(
                        home.resolve(CERTIFICATE), home.resolve(KEY), null, null, List.of(), List.of(), true);
                authority = TlsFiles.read(files).keyEntry();
                keytool.add(AUTHORITY, authority);
                lines.add("Authority: " + home + ", reused");
            } else {
                // A unique name, so that messages can distinguish two authorities during a rotation.
                String name = "NGrid authority " + Integer.toHexString(new SecureRandom().nextInt());
                keytool.generateAuthority(AUTHORITY, name, Validity.fromNow(AUTHORITY_DAYS));
                authority = keytool.get(AUTHORITY);
                write(home, authority, null);
                lines.add("Authority: " + home + ". Anyone with its key.pem can add nodes: keep it off the nodes");
            }
            List<PeerAddress> peers =
                    subjects.stream().map(CertificateSubject::address).toList();
            for (CertificateSubject subject : subjects) {
                keytool.issue(AUTHORITY, "node-" + subject.name(), subject, validity);
                TlsFiles.KeyEntry own = keytool.get("node-" + subject.name());
                Path files = directory.resolve(subject.directory());
                write(files, own, authority.chain().getFirst());
                lines.add("Node " + subject.name() + ": " + files + ", for " + String.join(", ", subject.hosts())
                        + ", until " + own.chain().getFirst().getNotAfter().toInstant());
                if (subject.address().id() == null) {
                    lines.add("  It has no setup file, because it has no ID, as in node-1@" + subject.name());
                } else {
                    Path setup = directory.resolve(subject.directory() + SetupFile.SUFFIX);
                    X509Certificate issuer = authority.chain().getFirst();
                    write(
                            setup,
                            new SetupFile(
                                            subject.address(),
                                            peers,
                                            own.key(),
                                            own.chain().getFirst(),
                                            issuer)
                                    .text());
                    lines.add(
                            "  Copy " + setup + " to that node, and run there: ngrid:tls-apply " + setup.getFileName());
                }
            }
        }
        return lines;
    }

    private static void write(Path directory, TlsFiles.KeyEntry own, @Nullable X509Certificate trusted)
            throws IOException, GeneralSecurityException {
        createDirectory(directory);
        write(directory.resolve(KEY), Pem.of(own.key()));
        write(directory.resolve(CERTIFICATE), Pem.of(own.chain().subList(0, 1)));
        if (trusted != null) {
            write(directory.resolve(TRUSTED), Pem.of(List.of(trusted)));
        }
    }

    /** Writes atomically, because a running node may be reading the file. */
    private static void write(Path file, String text) throws IOException {
        Path written = Files.createTempFile(file.toAbsolutePath().getParent(), "new", ".pem"); // owner-only permissions
        Files.writeString(written, text);
        Files.move(written, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void createDirectory(Path directory) throws IOException {
        boolean posix = directory.getFileSystem().supportedFileAttributeViews().contains("posix");
        FileAttribute<?>[] owner = posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))
                }
                : new FileAttribute<?>[0];
        Files.createDirectories(directory, owner);
    }
}
