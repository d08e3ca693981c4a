package io.ngrid.spi.tls;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Everything that one node needs to form a cluster with TLS. The file has two lines of settings, followed by the key and both
 * certificates in PEM, so a file that is cut off always lacks a block. A checksum of the settings reveals a line that is cut off; files up to
 * release 1.10.0 have none.
 *
 * @param self the node's address, which has an ID
 * @param peers all nodes, including this one
 */
public record SetupFile(
        PeerAddress self,
        List<PeerAddress> peers,
        PrivateKey key,
        X509Certificate certificate,
        X509Certificate authority) {
    /** The end of the file's name, after the node ID. */
    public static final String SUFFIX = ".setup";

    /** Matches the text without white space. No address contains any, so it does not matter where lines were wrapped or joined. */
    private static final Pattern SETTINGS =
            Pattern.compile("(?:checksum=([^=]*))?node=([^=]+)peers=([^=]*?)-----BEGIN");

    /** The node's ID. */
    public NodeId node() {
        return Objects.requireNonNull(self.id());
    }

    /** The value of the setting {@code peers}. */
    public String peerList() {
        return peers.stream().map(PeerAddress::toString).collect(Collectors.joining(", "));
    }

    /** Encodes the file. */
    public String text() throws CertificateEncodingException {
        return "# Apply this file on " + node() + " with ngrid:tls-apply. It contains the private key of that node.\n"
                + "checksum = " + checksum() + "\n"
                + "node = " + self + "\npeers = " + peerList() + "\n"
                + Pem.of(key) + Pem.of(List.of(certificate, authority));
    }

    private String checksum() {
        CRC32 checksum = new CRC32();
        checksum.update((self + " " + peerList()).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /**
     * Reads a file, and checks that its credentials are usable now.
     *
     * @throws IOException with a message that names the file, but does not reveal its key
     */
    public static SetupFile read(Path file) throws IOException {
        byte[] content = TlsFiles.bytes(file.toString(), file);
        SetupFile setup;
        try {
            setup = parse(withoutLayout(UserText.checked(UserText.of(content))));
        } catch (GeneralSecurityException | ConfigurationException e) {
            throw new IOException(
                    file + " is not a complete setup file, because " + e.getMessage() + ". Copy the node's " + SUFFIX
                            + " file from the directory of ngrid-tls-init",
                    e);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " cannot be read, because " + e.getMessage(), e);
        }
        List<String> problems =
                CertificatePath.validityProblems(List.of(setup.certificate, setup.authority), Instant.now());
        if (!problems.isEmpty()) {
            throw new IOException(file + " cannot be used: " + String.join("; ", problems));
        }
        return setup;
    }

    private static SetupFile parse(String text) throws GeneralSecurityException {
        String compact = text.replaceAll("\\s", "");
        Matcher settings = SETTINGS.matcher(compact);
        if (!settings.find()) {
            throw new GeneralSecurityException("it lacks the lines for node and peers");
        }
        String rest = compact.substring(0, settings.start()) + " " + compact.substring(settings.end());
        if (rest.contains("peers=") || rest.contains("checksum=")) {
            throw new GeneralSecurityException("its settings are repeated, or have other text between them");
        }
        Pem pem = new Pem(text);
        List<X509Certificate> chain = pem.certificates();
        PrivateKey key = chain.size() == 2 ? pem.key(chain.get(0).getPublicKey()) : null;
        if (key == null) {
            throw new GeneralSecurityException("it must have a key and two certificates");
        }
        if (!Credentials.matches(key, chain.get(0)) || !CertificatePath.isIssuedBy(chain.get(0), chain.get(1))) {
            throw new GeneralSecurityException("its key and certificates do not belong together");
        }
        if (settings.group(3).endsWith(",")) {
            throw new GeneralSecurityException("its list of peers ends with a comma");
        }
        List<PeerAddress> peers = Stream.of(settings.group(3).split(",", -1))
                .map(PeerAddress::parse)
                .toList();
        SetupFile setup = new SetupFile(PeerAddress.parse(settings.group(2)), peers, key, chain.get(0), chain.get(1));
        if (setup.self.id() == null || !peers.contains(setup.self)) {
            throw new GeneralSecurityException("its node " + setup.self + " has no ID, or is not among its peers");
        }
        if (settings.group(1) != null && !settings.group(1).equals(setup.checksum())) {
            throw new GeneralSecurityException("its lines for node and peers do not match their checksum");
        }
        return setup;
    }

    /** Removes the quotation marks of a reply and the special spaces of formatted mail. */
    private static String withoutLayout(String text) {
        return text.replaceAll("\\p{Cf}", "")
                .replaceAll("\\p{Zs}", " ")
                .replaceAll("(?m)^[> \\t]+", "")
                .replaceAll("-----(BEGIN|END)\\s+", "-----$1 ")
                .replaceAll("PRIVATE\\s+KEY", "PRIVATE KEY");
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "the setup file of " + self;
    }
}
