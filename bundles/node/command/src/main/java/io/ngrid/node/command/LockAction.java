package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import java.util.UUID;

/** Actions on named locks [Q29]. A lock exists only while it is held or awaited, because all locks share one sequence of tokens. */
public sealed interface LockAction extends Action {
    long MIN_LEASE_NANOS = 1_000_000_000L;
    long MAX_LEASE_NANOS = DeliveryAction.MAX_LEASE_NANOS;

    /** Leaves room for any number of further tokens. */
    long MAX_TOKEN_FLOOR = 1L << 62;

    /** Maximum length of a lock's name, and of the description of its owner. */
    int MAX_TEXT = 256;

    /**
     * Acquires a lock that is free or expired. Returns {@link Result.Locked}.
     *
     * @param holder identifies the caller, so that a repeated call returns the same token and renews the lease
     * @param owner describes the caller to operators
     */
    record Acquire(String lock, UUID holder, String owner, long leaseNanos) implements LockAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.ACQUIRE_LOCK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(lock);
            out.uuid(holder);
            out.string(owner);
            out.varint(leaseNanos);
        }
    }

    /** Extends a lease to the given time from now. Returns {@link Result.Flag}: false if the token no longer holds the lock, or the lock is broken. */
    record Renew(String lock, long token, long leaseNanos) implements LockAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RENEW_LOCK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(lock);
            out.varint(token);
            out.varint(leaseNanos);
        }
    }

    /** Releases a lock. Returns {@link Result.Flag}: false if the token no longer held it. */
    record Release(String lock, long token) implements LockAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RELEASE_LOCK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(lock);
            out.varint(token);
        }
    }

    /** The condition of an atomic step that a token holds a lock. Returns {@link Result.Flag}. */
    record Check(String lock, long token) implements LockAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.CHECK_LOCK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(lock);
            out.varint(token);
        }
    }

    /** Makes all later tokens greater than a floor. Returns the last token as a {@link Result.Count}. */
    record RaiseTokens(long floor) implements LockAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RAISE_TOKENS;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.varint(floor);
        }
    }

    /**
     * Refuses all further renewals of a held lock. Returns {@link Result.Locked} with the holder's token and the rest of
     * its lease, or with token 0 if no such holder exists.
     *
     * @param token the holder's token, or {@link #ANY_HOLDER}
     */
    record Break(String lock, long token) implements LockAction {
        public static final long ANY_HOLDER = 0;

        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.BREAK_LOCK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(lock);
            out.varint(token);
        }
    }

    /**
     * An attempt of a caller that waits [Q54]. Returns {@link Result.Locked}.
     *
     * @param stays whether the node keeps waiting after a refusal. Otherwise it leaves the lock's queue, and ignores a reservation
     */
    record Await(Acquire acquire, boolean stays) implements LockAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.AWAIT_LOCK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            acquire.encodeFields(out);
            out.bool(stays);
        }
    }
}
