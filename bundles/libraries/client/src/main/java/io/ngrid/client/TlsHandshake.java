package io.ngrid.client;

import io.ngrid.spi.tls.Causes;
import io.ngrid.spi.tls.ClientTls;
import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Starts TLS on a socket, and explains the failures that another attempt would not remedy. */
final class TlsHandshake {
    private TlsHandshake() {}

    static SSLContext load(ClientTls files) throws RefusedException {
        try {
            return files.load();
        } catch (IOException e) {
            throw new RefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Blocks until the server has proved that it has a trusted certificate for the host of the address. */
    static SSLSocket perform(SSLContext context, Wire wire, Address address) throws IOException {
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(wire, address.host(), address.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        try {
            socket.startHandshake();
            return socket;
        } catch (SSLException e) {
            if (wire.hasReceivedPlainText()) {
                throw new RefusedException(
                        "it does not use TLS: check that this is its AMQP port. If so, set tls.certificate on the server, or select plain text with "
                                + new Address(false, address.host(), address.port()),
                        e);
            }
            throw explained(e);
        }
    }

    /** Returns a {@link RefusedException} if one end has refused the other, and otherwise the failure itself. */
    static IOException explained(SSLException failure) {
        CertificateException invalid = Causes.find(failure, CertificateException.class);
        if (Causes.find(failure, CertPathBuilderException.class) != null) {
            return new RefusedException(
                    "its certificate is not trusted (" + failure.getMessage()
                            + "): set the client's tls.trusted to the file with the server's certificate authority",
                    failure);
        } else if (invalid != null) {
            return new RefusedException(
                    "its certificate is not valid for this address (" + invalid.getMessage()
                            + "): use a host that the certificate contains, or give the server a new certificate",
                    failure);
        } else if (failure instanceof SSLHandshakeException
                // The JDK has the same type for a connection that was lost during the handshake.
                && String.valueOf(failure.getMessage()).contains("Received fatal alert")) {
            return new RefusedException(
                    "it has refused the TLS handshake (" + failure.getMessage()
                            + "): if the server sets tls.trusted, set the client's tls.certificate to one that it trusts."
                            + " The server's log has the reason",
                    failure);
        }
        return failure;
    }
}
