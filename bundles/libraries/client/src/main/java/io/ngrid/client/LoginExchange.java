package io.ngrid.client;

import io.ngrid.spi.login.ClientHandshake;
import io.ngrid.spi.login.ClientHandshake.Outcome;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** The client's side of the {@link ClientHandshake}. Both steps block, and throw {@link RefusedException} if a repetition would not help. */
final class LoginExchange {
    private LoginExchange() {}

    /** Exchanges the headers. It comes first, so that a server of another protocol never gets the password. */
    static void greet(Socket socket) throws IOException {
        byte[] header = ClientHandshake.header();
        byte[] answer;
        try {
            socket.getOutputStream().write(header);
            answer = socket.getInputStream().readNBytes(header.length);
        } catch (SSLException e) {
            // With TLS 1.3, the server checks the client's certificate after the client has finished its handshake.
            throw TlsHandshake.explained(e);
        }
        if (Arrays.equals(answer, header)) {
            return;
        }
        boolean isPlain = !(socket instanceof SSLSocket);
        if (isPlain && answer.length > 0 && answer[0] == ClientHandshake.tlsRequired()[0]) {
            throw new RefusedException("it requires TLS: remove amqp:// from the address");
        } else if (answer.length < header.length) {
            // A load balancer without servers does this, and so does a TLS port of 1.12.0.
            throw new EOFException("it has closed the connection without an answer"
                    + (isPlain ? "; check that this is its AMQP port, and remove amqp:// if it requires TLS" : ""));
        } else if (new String(answer, StandardCharsets.ISO_8859_1).startsWith("AMQP")) {
            throw new RefusedException("it speaks only AMQP, so it is NGrid 1.12.0 or older, or another broker:"
                    + " upgrade the servers to 1.13 or later, or use JMS");
        }
        throw new RefusedException("it is not the AMQP port of an NGrid node: correct the address");
    }

    static void logIn(Socket socket, Login login) throws IOException {
        socket.getOutputStream().write(login.frame());
        Outcome outcome;
        try {
            outcome = Outcome.read(new DataInputStream(socket.getInputStream()));
        } catch (EOFException e) {
            throw new IOException("it has closed the connection during the login", e);
        }
        switch (outcome.verdict()) {
            case ACCEPTED -> {}
            case REFUSED -> throw new RefusedException(outcome.reason());
            case UNAVAILABLE -> throw new IOException(outcome.reason());
        }
    }
}
