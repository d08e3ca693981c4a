package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.runtime.EntryLeases.Owner;
import io.ngrid.runtime.EntryLeases.Renewal;
import java.util.List;
import java.util.UUID;

/** Actions on the owners of a map's held entries [Q55]. */
public sealed interface OwnerAction extends MapAction {

    /** Like {@link MapAction.Hold}, but the entry belongs to an owner. It expires after the owner's lease unless a renewal confirms it. */
    record Hold(MapAction.Put put, Owner owner) implements OwnerAction {
        @Override
        public String map() {
            return put.map();
        }

        @Override
        public long bytes() {
            return put.bytes();
        }

        @Override
        public Opcode opcode() {
            return Opcode.HOLD_OWNED;
        }

        @Override
        public Footprint footprint(StateView state) {
            return put.footprint(state);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            put.encodeFields(out);
            write(out, owner);
        }
    }

    /** Gives owners new deadlines, and confirms their listed entries. Returns {@link Result.Touched}, whose positions continue through all lists. */
    record Renew(String map, List<Renewal> renewals) implements OwnerAction {
        static Renew read(ByteReader in) {
            return new Renew(
                    in.string(),
                    in.list(
                            in.varint(),
                            each -> new Renewal(readOwner(each), each.varint(), MapAction.Touch.readLeases(each))));
        }

        @Override
        public long bytes() {
            return renewals.stream()
                    .flatMap(renewal -> renewal.entries().stream())
                    .mapToLong(lease -> lease.key().length)
                    .sum();
        }

        @Override
        public Opcode opcode() {
            return Opcode.RENEW_OWNERS;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            out.varint(renewals.size());
            for (Renewal renewal : renewals) {
                write(out, renewal.owner());
                out.varint(renewal.nanos());
                MapAction.Touch.write(out, renewal.entries());
            }
        }
    }

    /** Ends an owner. The entries that exceed one step are removed by the following log entries. Returns {@link Result.Done}. */
    record Release(String map, UUID owner) implements OwnerAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RELEASE_OWNER;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            out.uuid(owner);
        }
    }

    private static void write(ByteWriter out, Owner owner) {
        out.uuid(owner.id());
        out.string(owner.application());
        out.varint(owner.leaseNanos());
    }

    /** The decoder of an owner. */
    static Owner readOwner(ByteReader in) {
        return new Owner(in.uuid(), in.string(), in.varint());
    }
}
