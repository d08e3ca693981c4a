package io.ngrid.spi.tls;

import io.ngrid.api.Printable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port's credentials, which follow their files as long as those are valid. Thread-safe. */
public final class TlsLoader {
    private static final Logger LOG = LoggerFactory.getLogger(TlsLoader.class);
    private static final Duration WARN_BEFORE = Duration.ofDays(30);
    private static final Duration WARN_EVERY = Duration.ofDays(1);

    /** What a port requires in addition to valid files. The loader makes one call at a time, which may block. */
    public interface Checks {
        /** No further requirements. */
        Checks NONE = new Checks() {};

        /** Describes each reason to keep the current credentials. */
        default List<String> objections(Credentials current, Credentials candidate) {
            return List.of();
        }

        /** Receives the credentials that come into use, and describes each of their problems for the log. */
        default List<String> adopted(Credentials credentials) {
            return List.of();
        }
    }

    private final String owner;
    private final Checks checks;
    private TlsFiles files;
    private String lastError = "";
    private Instant nextWarning = Instant.MIN;
    private volatile String refusal = "";
    private volatile Credentials credentials;

    /**
     * Loads the files, and blocks for that. With no previous credentials to keep, an expired certificate or an
     * incomplete block is only logged.
     *
     * @param owner starts each line in the log, as in {@code node=node-1}
     * @throws IOException if the files cannot be used; the message names the setting and the file
     */
    public TlsLoader(String owner, TlsSettings settings, Checks checks) throws IOException {
        this.owner = owner;
        this.checks = checks;
        this.files = TlsFiles.read(settings);
        this.credentials = Credentials.of(files);
        warn(files.incomplete(null));
        adopted();
    }

    /** The credentials for new connections. It does not block. */
    public Credentials credentials() {
        return credentials;
    }

    /** Why the files on disk are not in use; empty if they are. It does not block. */
    public String refusal() {
        return refusal;
    }

    /**
     * Reloads the files if they have changed and are valid; otherwise keeps the current credentials. It blocks.
     *
     * @return whether the credentials have changed
     */
    public synchronized boolean refresh() {
        try {
            TlsFiles now = TlsFiles.read(files.settings());
            boolean changed = !now.equalTo(files);
            if (changed) {
                reload(now);
            }
            lastError = "";
            refusal = "";
            return changed;
        } catch (IOException e) {
            reportError(Printable.message(e.getMessage()));
            return false;
        } finally {
            warnOfExpiry();
        }
    }

    /**
     * Validates, then swaps. A problem that the current credentials also have does not block the reload: a port works
     * with an expired root, and must still be able to renew its own certificate.
     */
    private void reload(TlsFiles changed) throws IOException {
        List<String> incomplete = changed.incomplete(files);
        if (!incomplete.isEmpty()) {
            throw new IOException(String.join("; ", incomplete));
        }
        Credentials candidate = Credentials.of(changed);
        Instant now = Instant.now();
        List<String> problems = new ArrayList<>(candidate.validityProblems(now));
        problems.removeAll(credentials.validityProblems(now));
        problems.addAll(checks.objections(credentials, candidate));
        if (!problems.isEmpty()) {
            TlsSettings settings = changed.settings();
            throw new IOException("tls.certificate = " + settings.certificate()
                    + (settings.trusted() == null ? "" : " with tls.trusted = " + settings.trusted())
                    + " cannot be used: " + problems.getFirst());
        }
        credentials = candidate;
        files = changed;
        adopted();
    }

    /** Reports an error only on its second occurrence, because files that are replaced one by one are briefly inconsistent. */
    private void reportError(String message) {
        if (message.equals(lastError) && !message.equals(refusal)) {
            LOG.warn("{} keeps its current certificate and authorities: {}", owner, message);
            refusal = message;
        }
        lastError = message;
    }

    private void adopted() {
        LOG.info("{} tls=loaded {}", owner, credentials);
        files.exposed()
                .forEach(file -> LOG.warn(
                        "{} file={}: this secret is readable by other users; restrict it with chmod 600",
                        owner,
                        Printable.of(file)));
        warn(credentials.validityProblems(Instant.now()));
        warn(checks.adopted(credentials));
        nextWarning = Instant.MIN;
        warnOfExpiry();
    }

    private void warn(List<String> problems) {
        problems.forEach(problem -> LOG.warn("{}: {}", owner, Printable.message(problem)));
    }

    private void warnOfExpiry() {
        Instant now = Instant.now();
        Instant end = credentials.expires();
        if (end.minus(WARN_BEFORE).isBefore(now) && !now.isBefore(nextWarning)) {
            nextWarning = now.plus(WARN_EVERY);
            LOG.warn(
                    "{} certificate=\"{}\" expires={}: renew it; new connections may fail after that time",
                    owner,
                    CertificateNames.subject(credentials.firstToExpire()),
                    end);
        }
    }
}
