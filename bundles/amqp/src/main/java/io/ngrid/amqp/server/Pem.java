package io.ngrid.amqp.server;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and unencrypted keys from PEM text (RFC 7468). */
final class Pem {
    private static final String BEGIN = "-----BEGIN ";
    private static final Pattern BLOCK = Pattern.compile(BEGIN + "([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;

    private Pem() {}

    static boolean isPem(String text) {
        return text.contains(BEGIN);
    }

    static List<Certificate> certificates(String text) throws GeneralSecurityException {
        if (BLOCK.matcher(text).replaceAll("").contains(BEGIN + "CERTIFICATE")) {
            throw new GeneralSecurityException("it has an incomplete PEM block; write the whole file again");
        }
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Certificate> found = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(text); block.find(); ) {
            if (block.group(1).equals("CERTIFICATE")) {
                found.add(factory.generateCertificate(new ByteArrayInputStream(content(block))));
            }
        }
        if (found.isEmpty()) {
            throw new GeneralSecurityException("it has no certificate");
        }
        return found;
    }

    static PrivateKey key(String text, PublicKey certified) throws GeneralSecurityException {
        for (Matcher block = BLOCK.matcher(text); block.find(); ) {
            if (block.group(1).matches("(RSA |EC )?PRIVATE KEY")) {
                byte[] key = block.group(1).equals("PRIVATE KEY") ? content(block) : pkcs8(content(block), certified);
                return KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(key));
            }
        }
        throw new GeneralSecurityException("it has no unencrypted private key; an encrypted one must be in PKCS12");
    }

    private static byte[] content(Matcher block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    /** The JDK reads only PKCS#8: a version, the algorithm as in the public key, and the PKCS#1 or SEC1 key. */
    private static byte[] pkcs8(byte[] key, PublicKey certified) {
        byte[] publicKey = certified.getEncoded();
        int start = publicKey[1] >= 0 ? 2 : 2 + (publicKey[1] & 0x7f);
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        fields.writeBytes(new byte[] {2, 1, 0});
        fields.write(publicKey, start, 2 + (publicKey[start + 1] & 0x7f));
        fields.writeBytes(der(OCTET_STRING, key));
        return der(SEQUENCE, fields.toByteArray());
    }

    private static byte[] der(int tag, byte[] content) {
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.length > 0xff) {
            value.write(0x82);
            value.write(content.length >> 8);
        } else if (content.length > 0x7f) {
            value.write(0x81);
        }
        value.write(content.length);
        value.writeBytes(content);
        return value.toByteArray();
    }
}
