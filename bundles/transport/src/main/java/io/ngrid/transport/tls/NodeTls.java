package io.ngrid.transport.tls;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.api.Tls;
import io.ngrid.api.TlsVerify;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import javax.crypto.BadPaddingException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS of one node: what its files say, read again when they change. Thread-safe. */
public final class NodeTls {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
    private static final Duration WARN_BEFORE = Duration.ofDays(30);
    private static final Duration WARN_EVERY = Duration.ofDays(1);
    private static final int FLUSH_MILLIS = 100;

    private final NodeId node;
    private final @Nullable String ownHost;
    private final Tls settings;
    private final Executor workers;
    private TlsFiles files;
    private boolean acceptsItself;
    private String complaint = "";
    private volatile String refusal = "";
    private Instant nextWarning = Instant.MIN;
    private volatile Credentials credentials;

    private NodeTls(NodeId node, @Nullable String host, Tls settings, Executor workers) throws IOException {
        this.node = node;
        this.ownHost = host;
        this.settings = settings;
        this.workers = workers;
        this.files = TlsFiles.read(settings);
        this.credentials = Credentials.of(files, settings);
        // There are no previous credentials to keep at startup, and the files may work despite these problems.
        List<String> problems = new ArrayList<>(files.incomplete(null));
        String wrongName = ownMismatch(credentials);
        if (wrongName != null) {
            problems.add(wrongName);
        }
        problems.forEach(problem -> LOG.warn("node={}: {}", node, Printable.message(problem)));
        loaded(handshakeFailure(credentials));
    }

    /**
     * Reads the files.
     *
     * @param host the host that this node announces, or null to skip checking its certificate against it
     * @param workers does the slow steps of handshakes, off the thread that sends heartbeats
     * @throws IOException if they cannot be used; the message names the key and the file
     */
    public static NodeTls open(NodeId node, @Nullable String host, Tls settings, Executor workers) throws IOException {
        return new NodeTls(node, host, settings, workers);
    }

    /** Reads the files of a node whose host is unknown. */
    public static NodeTls open(NodeId node, Tls settings, Executor workers) throws IOException {
        return open(node, null, settings, workers);
    }

    /** TLS for one connection. */
    public SslHandler handler(boolean caller) {
        SslHandler handler = new SslHandler(credentials.engine(caller), false, workers);
        handler.setHandshakeTimeoutMillis(0); // the connection has a deadline for all of its handshake
        handler.setCloseNotifyFlushTimeoutMillis(
                FLUSH_MILLIS); // a peer that reads nothing must not keep it from ending
        return handler;
    }

    /**
     * Reloads the files if they have changed and are valid; otherwise keeps the current credentials.
     *
     * @return whether something changed
     */
    public synchronized boolean refresh() {
        try {
            TlsFiles now = TlsFiles.read(settings);
            boolean changed = !now.equalTo(files);
            if (changed) {
                reload(now);
            }
            complaint = "";
            refusal = "";
            return changed;
        } catch (IOException e) {
            complain(Printable.message(e.getMessage()));
            return false;
        } finally {
            warnOfEnd();
        }
    }

    /**
     * Validates, then swaps. A check that the current credentials also fail does not block the reload: a node works with an expired
     * root, or when it trusts only the certificates of its peers, and must still be able to renew its own.
     */
    private void reload(TlsFiles changed) throws IOException {
        List<String> incomplete = changed.incomplete(files);
        if (!incomplete.isEmpty()) {
            throw new IOException(String.join("; ", incomplete));
        }
        Credentials candidate = Credentials.of(changed, settings);
        Instant now = Instant.now();
        List<String> problems = new ArrayList<>(candidate.validityProblems(now));
        problems.removeAll(credentials.validityProblems(now));
        String wrongName = ownMismatch(candidate);
        if (wrongName != null && ownMismatch(credentials) == null) {
            problems.add(wrongName);
        }
        String failure = handshakeFailure(candidate);
        // Credentials that were not yet valid at startup may have become valid since.
        if (failure != null && (acceptsItself || handshakeFailure(credentials) == null)) {
            problems.add(failure);
        }
        if (!problems.isEmpty()) {
            throw new IOException("tls.certificate = " + settings.certificate() + " with tls.trusted = "
                    + settings.trusted() + " cannot be used: " + problems.get(0));
        }
        credentials = candidate;
        files = changed;
        loaded(failure);
    }

    private @Nullable String ownMismatch(Credentials own) {
        return mismatch(own.certificate(), ownHost, node);
    }

    private static @Nullable String handshakeFailure(Credentials own) {
        try {
            Rehearsal.run(own);
            return null;
        } catch (SSLException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Why the files on disk are not in use; empty if they are. Any thread. */
    public String refusal() {
        return refusal;
    }

    /** Once, and not at the first look: files that are being replaced one by one do not belong together for a moment. */
    private void complain(String message) {
        if (message.equals(complaint)) {
            LOG.warn("node={} keeps its present certificate and authorities: {}", node, message);
            complaint = message + '!';
            refusal = message + "; the node keeps its current credentials until it restarts";
        } else if (!complaint.equals(message + '!')) {
            complaint = message;
        }
    }

    private void loaded(@Nullable String handshakeFailure) {
        acceptsItself = handshakeFailure == null;
        LOG.info("node={} tls=loaded {}", node, credentials);
        files.exposed()
                .forEach(file -> LOG.warn(
                        "node={} file={}: others than its owner can read this secret; change that by chmod 600",
                        node,
                        Printable.of(file)));
        if (handshakeFailure != null) {
            LOG.warn(
                    "node={}: nodes with the same tls.trusted will refuse this one: {}",
                    node,
                    Printable.message(handshakeFailure));
        }
        nextWarning = Instant.MIN;
        warnOfEnd();
    }

    private void warnOfEnd() {
        Instant now = Instant.now();
        Instant end = credentials.expires();
        if (end.minus(WARN_BEFORE).isBefore(now) && !now.isBefore(nextWarning)) {
            nextWarning = now.plus(WARN_EVERY);
            LOG.warn(
                    "node={} certificate=\"{}\" expires={}: renew it; peers may refuse this node's chain after that time",
                    node,
                    CertificateNames.subject(credentials.firstToExpire()),
                    end);
        }
    }

    /** Whether a chain that was accepted is accepted now, too; that it has expired meanwhile does not count. */
    public boolean stillAccepts(List<X509Certificate> chain) {
        return credentials.stillAccepts(chain);
    }

    /**
     * Whether a node is the one that its certificate names.
     *
     * @param host where it was called, or says that it is; null if that is not known
     * @param id its ID, or null if that is not known
     * @return what is wrong, or null
     */
    public @Nullable String mismatch(X509Certificate certificate, @Nullable String host, @Nullable NodeId id) {
        String name = "the certificate " + CertificateNames.subject(certificate);
        if (settings.verify() == TlsVerify.NODE_ID) {
            return id == null || CertificateNames.namesNode(certificate, id.value())
                    ? null
                    : name + " is not that of " + id + ": its common name (CN) has to be the node ID";
        }
        return host == null || CertificateNames.namesHost(certificate, host)
                ? null
                : name + " is for " + CertificateNames.hosts(certificate) + ", and not for " + host
                        + ": it has to name the host of its node, and every address in peers that leads there";
    }

    /** Why a connection could not be protected, as one sentence; null if the other end only went away. */
    public @Nullable String reason(Throwable failure) {
        if (PeerTrust.cause(failure, NotSslRecordException.class) != null) {
            return "the other end answers without TLS: set tls.certificate there, too";
        }
        CertificateException refused = PeerTrust.cause(failure, CertificateException.class);
        if (refused != null) {
            return String.valueOf(refused.getMessage());
        }
        SSLException cause = PeerTrust.cause(failure, SSLHandshakeException.class);
        if (cause == null) {
            cause = PeerTrust.cause(failure, SSLException.class);
        }
        String text = cause == null ? "" : String.valueOf(cause.getMessage());
        String alert = text.replaceFirst("^(\\(\\w+\\) )?Received fatal alert: ", "");
        if (cause == null || text.contains("closed") || PeerTrust.cause(failure, BadPaddingException.class) != null) {
            return null; // the last of these is what the JDK makes of a caller that gives up in the middle
        }
        if (text.contains("Empty client certificate chain") || text.contains("no client certificate")) {
            return "the other end showed no certificate";
        }
        if (!alert.equals(text) && alert.toLowerCase(Locale.ROOT).matches(".*(certificate|_ca|access).*")) {
            return refusedThere(alert);
        }
        return "no TLS connection came about (" + text + "): compare tls.protocols and tls.ciphers of both nodes";
    }

    private String refusedThere(String alert) {
        Credentials mine = credentials;
        String name = "the other end refuses this node's certificate " + CertificateNames.subject(mine.certificate());
        Instant now = Instant.now();
        Instant end = mine.certificate().getNotAfter().toInstant();
        if (end.isBefore(now)) {
            return name + ", which has expired (" + end + "): give this node a new one";
        }
        List<String> causes = new ArrayList<>(mine.validityProblems(now));
        causes.add("it was issued by " + CertificateNames.issuer(mine.certificate())
                + ", which has to be in tls.trusted there");
        return name + " (" + alert + "): " + String.join("; ", causes);
    }
}
