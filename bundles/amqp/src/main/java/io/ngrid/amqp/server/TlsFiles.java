package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The content of the PEM or PKCS12 files at one moment. Errors name the setting and the file, but no secret. */
final class TlsFiles {
    private static final int MAX_BYTES = 1 << 20;

    private final Content certificate;
    private final Content key;
    private final @Nullable Content trusted;
    private final char[] password;

    /** Latin-1 keeps each byte, and lets the record compare contents. */
    private record Content(String setting, Path file, String text) {
        static Content read(String setting, Path file) throws IOException {
            try {
                if (Files.size(file) > MAX_BYTES) {
                    throw new IOException("it has more than " + MAX_BYTES + " bytes");
                }
                return new Content(setting, file, Files.readString(file, StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                String reason = e instanceof NoSuchFileException
                        ? "there is no such file"
                        : e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
                throw new IOException(setting + " = " + file + " cannot be read: " + reason, e);
            }
        }

        byte[] bytes() {
            return text.getBytes(StandardCharsets.ISO_8859_1);
        }

        <T> T parse(Parser<T> parser) throws IOException {
            try {
                return parser.parse();
            } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
                throw new IOException(this + " cannot be used: " + e.getMessage(), e);
            }
        }

        @Override
        public String toString() {
            return setting + " = " + file;
        }
    }

    private interface Parser<T> {
        T parse() throws GeneralSecurityException, IOException;
    }

    TlsFiles(AmqpConfig config) throws IOException {
        certificate = Content.read("tls.certificate", config.tlsCertificate().orElseThrow());
        key = config.tlsKey().isPresent()
                ? Content.read("tls.key", config.tlsKey().get())
                : certificate;
        trusted = config.tlsTrusted().isPresent()
                ? Content.read("tls.trusted", config.tlsTrusted().get())
                : null;
        byte[] secret = config.tlsPasswordFile().isPresent()
                ? Content.read("tls.password.file", config.tlsPasswordFile().get())
                        .bytes()
                : new byte[0];
        password = new String(secret, StandardCharsets.UTF_8)
                .lines()
                .findFirst()
                .orElse("")
                .toCharArray();
    }

    boolean isSameAs(TlsFiles other) {
        return certificate.equals(other.certificate)
                && key.equals(other.key)
                && Objects.equals(trusted, other.trusted)
                && Arrays.equals(password, other.password);
    }

    KeyStore.PrivateKeyEntry identity() throws IOException {
        Certificate[] chain = certificate.parse(() -> Pem.isPem(certificate.text)
                ? Pem.certificates(certificate.text).toArray(Certificate[]::new)
                : keyEntry(certificate).getCertificateChain());
        PublicKey certified = chain[0].getPublicKey();
        return key.parse(() -> {
            PrivateKey found = Pem.isPem(key.text)
                    ? Pem.key(key.text, certified)
                    : keyEntry(key).getPrivateKey();
            requirePair(found, certified);
            return new KeyStore.PrivateKeyEntry(found, chain);
        });
    }

    List<Certificate> trusted() throws IOException {
        Content file = trusted;
        if (file == null) {
            return List.of();
        }
        return file.parse(() -> {
            if (Pem.isPem(file.text)) {
                return Pem.certificates(file.text);
            }
            KeyStore store = pkcs12(file);
            List<Certificate> found = new ArrayList<>();
            for (String alias : Collections.list(store.aliases())) {
                if (store.isCertificateEntry(alias)) {
                    found.add(store.getCertificate(alias));
                }
            }
            if (found.isEmpty()) {
                throw new GeneralSecurityException("it has no trusted certificate");
            }
            return found;
        });
    }

    private KeyStore.PrivateKeyEntry keyEntry(Content file) throws GeneralSecurityException, IOException {
        KeyStore store = pkcs12(file);
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                return (KeyStore.PrivateKeyEntry) store.getEntry(alias, new KeyStore.PasswordProtection(password));
            }
        }
        throw new GeneralSecurityException("it has no private key");
    }

    private KeyStore pkcs12(Content file) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(new ByteArrayInputStream(file.bytes()), password);
        } catch (IOException e) {
            throw new IOException("it is neither PEM, nor PKCS12 with the password of tls.password.file", e);
        }
        return store;
    }

    /** A renewal writes the key and the certificate one after the other, and the mix must not be used. */
    private static void requirePair(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
            case "DSA" -> "SHA256withDSA";
            default -> key.getAlgorithm();
        };
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update((byte) 0);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update((byte) 0);
        if (!signature.verify(signed)) {
            throw new GeneralSecurityException("its key does not belong to the certificate");
        }
    }
}
