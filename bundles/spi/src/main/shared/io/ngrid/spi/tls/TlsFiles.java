package io.ngrid.spi.tls;

import io.ngrid.spi.UserText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A snapshot of the configured TLS files. Errors name the setting and the file, but never reveal a secret. */
public final class TlsFiles {
    private static final int MAX_BYTES = 1 << 20;
    private static final String INCOMPLETE = " has an incomplete PEM block; write the whole file again";
    private final TlsSettings settings;
    private final Map<Path, byte[]> contents = new HashMap<>();

    private TlsFiles(TlsSettings settings) {
        this.settings = settings;
    }

    /** A private key and its certificate chain. */
    public record KeyEntry(PrivateKey key, List<X509Certificate> chain) {}

    /** Reads the files, without parsing them. */
    public static TlsFiles read(TlsSettings settings) throws IOException {
        TlsFiles files = new TlsFiles(settings);
        files.read("tls.certificate", settings.certificate());
        files.read("tls.key", settings.key());
        files.read("tls.trusted", settings.trusted());
        files.read("tls.password.file", settings.passwordFile());
        return files;
    }

    /** Reads only the trusted certificates, for an end that need not have a certificate. The result has no {@link #keyEntry}. */
    static TlsFiles readTrusted(Path trusted, @Nullable Path passwordFile) throws IOException {
        TlsFiles files =
                new TlsFiles(new TlsSettings(trusted, null, trusted, passwordFile, List.of(), List.of(), false));
        files.read("tls.trusted", trusted);
        files.read("tls.password.file", passwordFile);
        return files;
    }

    private void read(String setting, @Nullable Path file) throws IOException {
        if (file != null) {
            contents.put(file, bytes(setting + " = " + file, file));
        }
    }

    /** @param name the file as the error names it */
    static byte[] bytes(String name, Path file) throws IOException {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new IOException("it has more than " + MAX_BYTES + " bytes");
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            String reason = e instanceof NoSuchFileException
                    ? "there is no such file"
                    : e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage());
            throw new IOException(name + " cannot be read: " + reason, e);
        }
    }

    TlsSettings settings() {
        return settings;
    }

    boolean equalTo(TlsFiles other) {
        return contents.keySet().equals(other.contents.keySet())
                && contents.entrySet().stream()
                        .allMatch(file -> Arrays.equals(file.getValue(), other.contents.get(file.getKey())));
    }

    /** The secret files that users other than their owner can read. */
    List<Path> exposed() {
        Path certificate = settings.certificate();
        return Stream.of(settings.key() == null ? certificate : settings.key(), settings.passwordFile())
                .filter(Objects::nonNull)
                .filter(TlsFiles::isExposed)
                .toList();
    }

    private static boolean isExposed(Path file) {
        try {
            return isExposed(
                    Files.getPosixFilePermissions(file),
                    Files.getOwner(file).getName(),
                    System.getProperty("user.name", ""));
        } catch (IOException | UnsupportedOperationException e) {
            return false; // the file system has no POSIX permissions
        }
    }

    /** The group's access is how a node reads a file that root owns, such as a Kubernetes secret, so it is not reported. */
    static boolean isExposed(Set<PosixFilePermission> permissions, String owner, String user) {
        return permissions.contains(PosixFilePermission.OTHERS_READ)
                || (permissions.contains(PosixFilePermission.GROUP_READ)
                        && (!owner.equals("root") || user.equals("root")));
    }

    /** Parses the key and its certificate chain. */
    public KeyEntry keyEntry() throws IOException {
        Path certificate = settings.certificate();
        List<X509Certificate> chain = certificates("tls.certificate", certificate, true);
        Path file = settings.key() == null ? certificate : settings.key();
        String setting = settings.key() == null ? "tls.certificate" : "tls.key";
        for (X509Certificate later : chain.subList(1, chain.size())) {
            if (hasKeyOf(file, later) && !hasKeyOf(file, chain.getFirst())) {
                throw new IOException("tls.certificate = " + certificate + " is in the wrong order: it starts with "
                        + CertificateNames.subject(chain.getFirst()) + ", but the key belongs to "
                        + CertificateNames.subject(later) + ". Put that certificate first, followed by its issuers");
            }
        }
        PrivateKey key = parse(setting, file, () -> key(file, chain.getFirst()));
        return new KeyEntry(key, chain);
    }

    private boolean hasKeyOf(Path file, X509Certificate certificate) {
        try {
            return Credentials.matches(key(file, certificate), certificate);
        } catch (GeneralSecurityException e) {
            return false; // the key has another type, or a defect that the caller reports
        }
    }

    /** Parses the trusted certificates. */
    public Set<X509Certificate> trusted() throws IOException {
        Path file = settings.trusted();
        return file == null ? Set.of() : Set.copyOf(certificates("tls.trusted", file, false));
    }

    private List<X509Certificate> certificates(String setting, Path file, boolean withKey) throws IOException {
        List<X509Certificate> found = parse(setting, file, () -> {
            if (Pem.isPem(content(file))) {
                return new Pem(UserText.of(content(file))).certificates();
            }
            Pkcs12 store = Pkcs12.read(content(file), password());
            return withKey ? store.chain() : store.trusted(settings.betweenNodes());
        });
        if (found.isEmpty()) {
            throw new IOException(setting + " = " + file + missing(file, "certificate"));
        }
        return found;
    }

    private PrivateKey key(Path file, X509Certificate certificate) throws GeneralSecurityException {
        PrivateKey found = Pem.isPem(content(file))
                ? new Pem(UserText.of(content(file))).key(certificate.getPublicKey())
                : Pkcs12.read(content(file), password()).key(certificate.getPublicKey());
        if (found == null) {
            throw new GeneralSecurityException("it" + missing(file, "private key"));
        }
        return found;
    }

    private String missing(Path file, String what) {
        return Pem.isIncomplete(content(file)) ? INCOMPLETE : " has no " + what;
    }

    /** Describes each partially written PEM file, except those that are unchanged since {@code previous}. */
    List<String> incomplete(@Nullable TlsFiles previous) {
        return contents.keySet().stream()
                .filter(file -> previous == null || !Arrays.equals(content(file), previous.content(file)))
                .filter(file -> Pem.isIncomplete(content(file)))
                .map(file -> file + INCOMPLETE)
                .toList();
    }

    private char @Nullable [] password() throws GeneralSecurityException {
        Path file = settings.passwordFile();
        if (file == null) {
            return null;
        }
        String line = UserText.of(content(file)).lines().findFirst().orElse("");
        try {
            return UserText.checked(line).toCharArray();
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException(
                    "tls.password.file = " + file + " cannot be read, because " + e.getMessage(), e);
        }
    }

    private byte[] content(Path file) {
        return Objects.requireNonNull(contents.get(file));
    }

    private interface Parser<T> {
        T parse() throws GeneralSecurityException, IOException;
    }

    private static <T> T parse(String setting, Path file, Parser<T> parser) throws IOException {
        try {
            return parser.parse();
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException(setting + " = " + file + " cannot be used: " + e.getMessage(), e);
        }
    }
}
