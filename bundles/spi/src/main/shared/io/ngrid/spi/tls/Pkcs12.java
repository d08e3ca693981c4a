package io.ngrid.spi.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/** A PKCS12 file (RFC 7292), as keytool or OpenSSL writes it. */
final class Pkcs12 {
    private static final String CONVERT = "convert it to PEM with `openssl pkcs12 -nodes -in OLD -out NEW`";
    private static final String ENCRYPTED_DATA = "2a864886f70d010706"; // 1.2.840.113549.1.7.6
    private static final String CERTIFICATE_BAG = "2a864886f70d010c0a0103"; // 1.2.840.113549.1.12.10.1.3
    private static final String PBES2 = "2a864886f70d01050d"; // 1.2.840.113549.1.5.13

    private final byte[] file;
    private final char[] password;
    private final KeyStore store;

    private Pkcs12(byte[] file, char @Nullable [] password) throws GeneralSecurityException, IOException {
        this.file = file;
        this.password = password == null ? new char[0] : password;
        this.store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(file), password);
    }

    static Pkcs12 read(byte[] file, char @Nullable [] password) throws GeneralSecurityException {
        try {
            return new Pkcs12(file, password == null ? new char[0] : password);
        } catch (IOException e) {
            try {
                // One password file serves all files, and some may not need it. A null password reads what is not
                // encrypted.
                Pkcs12 unprotected = new Pkcs12(file, password == null ? null : new char[0]);
                if (password != null || !unprotected.entries(true).isEmpty()) {
                    return unprotected;
                }
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw new GeneralSecurityException(explain(file, password, e), e);
        }
    }

    private static String explain(byte[] file, char @Nullable [] password, IOException failure) {
        if (failure.getCause() instanceof UnrecoverableKeyException cause) {
            if (isUnsupported(cause)) {
                return "this JDK cannot decrypt it (" + cause.getMessage() + "); " + CONVERT;
            }
            if (password == null) {
                return "it needs a password; set tls.password.file";
            }
            String line = new String(password);
            return "the password in tls.password.file is wrong"
                    + (line.equals(line.strip()) ? "" : "; the blanks at the ends of its line count as a part of it");
        }
        try {
            Der value = Der.read(file);
            if (value.child(0).tag() == Der.SEQUENCE) {
                return value.child(1).tag() == Der.OCTET_STRING
                        ? "it is an encrypted DER key; convert it with `openssl pkcs8 -inform DER -in OLD -out NEW`"
                        : "it is a DER certificate; convert it with `openssl x509 -inform DER -in OLD -out NEW`";
            }
            return switch (value.child(0).hex()) { // the version, or the content type of PKCS7
                case "00", "01" -> "it is a DER key; convert it with `openssl pkey -inform DER -in OLD -out NEW`";
                case "2a864886f70d010702" ->
                    "it is PKCS7; convert it with `openssl pkcs7 -inform DER -print_certs -in OLD -out NEW`";
                default ->
                    "this JDK cannot read it as PKCS12 (" + failure.getMessage() + "); check tls.password.file, or "
                            + CONVERT;
            };
        } catch (GeneralSecurityException e) {
            return file.length == 0
                    ? "it is empty"
                    : "it is neither PEM nor a complete PKCS12 file. Save a PEM file in UTF-8, not in UTF-16";
        }
    }

    /** Whether the JDK does not support the algorithm or the password's characters, rather than the password being wrong. */
    private static boolean isUnsupported(UnrecoverableKeyException failure) {
        String text = String.valueOf(failure.getMessage());
        return text.contains("not ASCII") || text.contains(NoSuchAlgorithmException.class.getName());
    }

    /** The key for a certificate, or else the last one, because a key may be stored without its certificate. */
    @Nullable
    PrivateKey key(PublicKey certified) throws GeneralSecurityException {
        PrivateKey found = null;
        for (String alias : Collections.list(store.aliases())) {
            try {
                if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                    found = (PrivateKey) store.getKey(alias, password);
                    Certificate certificate = store.getCertificate(alias);
                    if (certificate != null && certificate.getPublicKey().equals(certified)) {
                        break;
                    }
                }
            } catch (UnrecoverableKeyException e) {
                throw new GeneralSecurityException(
                        "its key cannot be decrypted; check tls.password.file, or " + CONVERT, e);
            }
        }
        return found;
    }

    /** The certificate chain of the first private key. */
    List<X509Certificate> chain() throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            Certificate[] chain = store.getCertificateChain(alias);
            if (chain != null) {
                return Arrays.stream(chain).map(X509Certificate.class::cast).toList();
            }
        }
        throw new GeneralSecurityException(
                "it has no private key with a certificate, or the key is unencrypted, which the JDK cannot read; "
                        + CONVERT);
    }

    /**
     * The certificates to trust: the entries that the JDK sees, or all if it sees none, as in openssl's trust stores. The issuers of a key
     * are not entries: trusting them would open a cluster that pins one shared certificate to every holder of one from that authority.
     *
     * @param withKeys whether the certificates of keys count even if other entries are marked as trusted
     */
    List<X509Certificate> trusted(boolean withKeys) throws GeneralSecurityException {
        List<X509Certificate> entries = entries(withKeys);
        if (entries.isEmpty()) {
            entries = entries(true);
        }
        try {
            return entries.isEmpty() ? allCertificates() : entries;
        } catch (GeneralSecurityException | IOException e) {
            throw new GeneralSecurityException(
                    "its certificates cannot be read (" + e.getMessage() + "); " + CONVERT, e);
        }
    }

    private List<X509Certificate> entries(boolean withKeys) throws GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if ((withKeys || store.isCertificateEntry(alias))
                    && store.getCertificate(alias) instanceof X509Certificate certificate) {
                found.add(certificate);
            }
        }
        return found;
    }

    /** KeyStore hides certificates that have neither a key nor Java's trust attribute, which OpenSSL omits. */
    private List<X509Certificate> allCertificates() throws GeneralSecurityException, IOException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> found = new ArrayList<>();
        Der authenticatedSafe = Der.read(value(Der.read(file).child(1)).content());
        for (Der safe : authenticatedSafe.children()) {
            byte[] bags = hasType(safe, ENCRYPTED_DATA)
                    ? decrypt(value(safe).child(1))
                    : value(safe).content();
            for (Der bag : Der.read(bags).children()) {
                if (hasType(bag, CERTIFICATE_BAG)) {
                    byte[] encoded = value(value(bag)).content();
                    found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded)));
                }
            }
        }
        return found;
    }

    private static boolean hasType(Der typed, String identifier) throws GeneralSecurityException {
        return typed.child(0).hex().equals(identifier);
    }

    /** ContentInfo, SafeBag and CertBag all consist of a type and an explicitly tagged value. */
    private static Der value(Der typed) throws GeneralSecurityException {
        return typed.child(1).child(0);
    }

    private byte[] decrypt(Der encryptedContent) throws GeneralSecurityException, IOException {
        Der algorithm = encryptedContent.child(1);
        Der data = new Der(Der.OCTET_STRING, encryptedContent.child(2).content());
        // This class is the JDK's only public parser of password-based algorithm identifiers.
        EncryptedPrivateKeyInfo info =
                new EncryptedPrivateKeyInfo(Der.sequence(algorithm, data).encoded());
        AlgorithmParameters parameters = info.getAlgParameters();
        String name = hasType(algorithm, PBES2) ? parameters.toString() : info.getAlgName();
        Cipher cipher = Cipher.getInstance(name);
        cipher.init(
                Cipher.DECRYPT_MODE,
                SecretKeyFactory.getInstance("PBE").generateSecret(new PBEKeySpec(password)),
                parameters);
        return cipher.doFinal(data.content());
    }
}
