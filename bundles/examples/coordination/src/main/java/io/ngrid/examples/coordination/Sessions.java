package io.ngrid.examples.coordination;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.NGridNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Login sessions that end when they are idle. The entry {@code session/ID} has the user, and the keys
 * {@code user/USER/ID} are an index.
 *
 * <p>Two calls of {@code touch} are not atomic. An index entry is therefore extended first and lasts longer, so that
 * a crash between them cannot hide a session from {@link #logOutEverywhere}.
 */
public final class Sessions {
    private final NGridNode node;
    private final DistributedMap<String, String> entries;
    private final Duration idleTimeout;
    private final Duration indexTimeout;

    public Sessions(NGridNode node, DistributedMap<String, String> entries, Duration idleTimeout) {
        this.node = node;
        this.entries = entries;
        this.idleTimeout = idleTimeout;
        this.indexTimeout = idleTimeout.multipliedBy(2);
    }

    /** Starts a session, and returns its ID. */
    public String logIn(String user) {
        String id = UUID.randomUUID().toString();
        node.atomically(
                entries.putting(sessionKey(id), user, Expiry.after(idleTimeout)),
                entries.putting(indexPrefix(user) + id, id, Expiry.after(indexTimeout)));
        return id;
    }

    /** Extends a session, and returns its user. Unlike a put, a touch cannot undo a concurrent logout. */
    public Optional<String> access(String id) {
        return Optional.ofNullable(entries.get(sessionKey(id))).filter(user -> extend(user, id));
    }

    /** Returns the IDs of a user's live sessions. */
    public List<String> of(String user) {
        return indexed(user).filter(id -> entries.containsKey(sessionKey(id))).toList();
    }

    /** Ends all current sessions of a user. */
    public void logOutEverywhere(String user) {
        indexed(user)
                .forEach(id ->
                        node.atomically(entries.removing(sessionKey(id)), entries.removing(indexPrefix(user) + id)));
    }

    private boolean extend(String user, String id) {
        return entries.touch(indexPrefix(user) + id, indexTimeout) && entries.touch(sessionKey(id), idleTimeout);
    }

    private Stream<String> indexed(String user) {
        return entries.entriesWithPrefix(indexPrefix(user)).map(Map.Entry::getValue);
    }

    private static String sessionKey(String id) {
        return "session/" + id;
    }

    /** The name is encoded, because a slash in it would match the prefix of another user. */
    private static String indexPrefix(String user) {
        return "user/" + URLEncoder.encode(user, StandardCharsets.UTF_8) + "/";
    }
}
