package io.ngrid.node.command;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.spi.settings.Settings;

/** Actions that record what files and programs declare, and apply their edits [Q57]. They never create a queue or map. */
public sealed interface DeclarationAction extends Action {
    @Override
    default long bytes() {
        return 0;
    }

    @Override
    default Footprint footprint(StateView state) {
        return Footprint.NONE;
    }

    /** Declares settings of a queue or topic. Returns {@link Result.Declared}. At feature level 15, a refused edit returns {@link Result.Failed}, and changes only the record. */
    record DeclareQueue(QueueSettings settings, Declaration declaration) implements DeclarationAction {
        public DeclareQueue {
            settings = Settings.normalized(settings);
        }

        @Override
        public Opcode opcode() {
            return declaration.running().isEmpty() ? Opcode.DECLARE_QUEUE : Opcode.DECLARE_QUEUE_WITH_NODES;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            SettingsCodec.writeExtended(out, settings);
            declaration.write(out);
        }
    }

    /** Declares settings of a map, as {@link DeclareQueue} does for a queue. */
    record DeclareMap(MapSettings settings, Declaration declaration) implements DeclarationAction {
        @Override
        public Opcode opcode() {
            return declaration.running().isEmpty() ? Opcode.DECLARE_MAP : Opcode.DECLARE_MAP_WITH_NODES;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            SettingsCodec.writeExtended(out, settings);
            declaration.write(out);
        }
    }

    /** Replaces the record of a queue, topic or map that a restore has created. Returns {@link Result.Done}. */
    record Restore(boolean isMap, String name, DeclarationRecord record) implements DeclarationAction {
        @Override
        public Opcode opcode() {
            return Opcode.RESTORE_DECLARATIONS;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.bool(isMap);
            out.string(name);
            record.write(out);
        }
    }
}
