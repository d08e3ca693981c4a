package io.ngrid.spi.tls;

import io.ngrid.spi.UserText;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The blocks of a PEM file (RFC 7468). */
public final class Pem {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";

    private static final String BEGIN = "-----BEGIN ";
    private static final Pattern ENCRYPTION_HEADER = Pattern.compile("Proc-Type: *4,ENCRYPTED\\s+DEK-Info:.*");
    private static final String CONVERT_KEY = "convert it with `openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW`";

    private record Block(String label, String base64) {
        byte[] content() throws GeneralSecurityException {
            try {
                return Base64.getMimeDecoder().decode(base64);
            } catch (IllegalArgumentException e) {
                throw new GeneralSecurityException("its block " + label + " is damaged", e);
            }
        }
    }

    private final String text;
    private final List<Block> blocks;

    Pem(String text) {
        this.text = text;
        blocks = BLOCK.matcher(text)
                .results()
                .map(block -> new Block(block.group(1), block.group(2)))
                .toList();
    }

    /** Whether a block starts but does not end, as in a partially written file. */
    static boolean isIncomplete(byte[] file) {
        String text = ENCRYPTION_HEADER.matcher(UserText.of(file)).replaceAll("");
        String rest = BLOCK.matcher(text).replaceAll("");
        String lastLine = rest.substring(rest.lastIndexOf('\n') + 1);
        return rest.contains(BEGIN) || (isPem(file) && !lastLine.isEmpty() && BEGIN.startsWith(lastLine));
    }

    static boolean isPem(byte[] file) {
        return UserText.of(file).contains(BEGIN);
    }

    List<X509Certificate> certificates() throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks) {
            if (block.label().equals(CERTIFICATE)) {
                certificates.add(
                        (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.content())));
            }
        }
        if (certificates.isEmpty() && has("PKCS7")) {
            throw new GeneralSecurityException(
                    "it is PKCS7; convert it with `openssl pkcs7 -print_certs -in OLD -out NEW`");
        }
        if (certificates.isEmpty() && has("TRUSTED CERTIFICATE")) {
            throw new GeneralSecurityException(
                    "it has OpenSSL trust settings; convert it with `openssl x509 -in OLD -out NEW`");
        }
        return certificates;
    }

    private boolean has(String label) {
        return blocks.stream().anyMatch(block -> block.label().equals(label));
    }

    /** The first private key, which must have the type of the given public key, or null. */
    @Nullable
    PrivateKey key(PublicKey certified) throws GeneralSecurityException {
        for (Block block : blocks) {
            if (List.of(KEY, "RSA " + KEY, "EC " + KEY).contains(block.label())) {
                try {
                    return KeyFactory.getInstance(certified.getAlgorithm())
                            .generatePrivate(new PKCS8EncodedKeySpec(pkcs8(block, certified)));
                } catch (GeneralSecurityException e) {
                    throw new GeneralSecurityException(
                            "its block " + block.label() + " is not a valid key of type " + certified.getAlgorithm()
                                    + ", which the certificate requires (" + e.getMessage() + ")",
                            e);
                }
            }
        }
        if (has("ENCRYPTED " + KEY) || ENCRYPTION_HEADER.matcher(text).find()) {
            throw new GeneralSecurityException(
                    "its key is encrypted, which is supported only in PKCS12; " + CONVERT_KEY);
        }
        if (has("OPENSSH " + KEY)) {
            throw new GeneralSecurityException(
                    "it is an OpenSSH key; convert a copy with `ssh-keygen -p -N '' -m PKCS8 -f COPY`");
        }
        for (Block block : blocks) {
            if (block.label().endsWith(KEY)) {
                throw new GeneralSecurityException("its block " + block.label() + " is not supported; " + CONVERT_KEY);
            }
        }
        return null;
    }

    /** The JDK reads only PKCS#8, which wraps a PKCS#1 or SEC1 key together with its algorithm identifier. */
    private static byte[] pkcs8(Block block, PublicKey certified) throws GeneralSecurityException {
        if (block.label().equals(KEY)) {
            return block.content();
        }
        Der algorithm = Der.read(certified.getEncoded()).child(0);
        for (Der field : Der.read(block.content()).children()) {
            // The curve of a SEC1 key. The JDK reads only named curves, so explicit parameters yield to the
            // certificate's.
            if (field.tag() == Der.CONTEXT_0 && field.child(0).tag() == Der.OBJECT_IDENTIFIER) {
                algorithm = Der.sequence(algorithm.child(0), field.child(0));
            }
        }
        Der version = new Der(Der.INTEGER, new byte[1]);
        return Der.sequence(version, algorithm, new Der(Der.OCTET_STRING, block.content()))
                .encoded();
    }

    /** Encodes a key as an unencrypted PKCS#8 block. */
    public static String of(PrivateKey key) {
        return block(KEY, key.getEncoded());
    }

    /** Encodes each certificate as a block. */
    public static String of(Iterable<? extends Certificate> certificates) throws CertificateEncodingException {
        StringBuilder text = new StringBuilder();
        for (Certificate certificate : certificates) {
            text.append(block(CERTIFICATE, certificate.getEncoded()));
        }
        return text.toString();
    }

    private static String block(String label, byte[] content) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n";
    }
}
