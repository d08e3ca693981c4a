package io.ngrid.node.management;

import io.ngrid.api.Printable;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.KeptFiles;
import io.ngrid.spi.view.NodeReport;
import java.util.List;

/** Binary encoding of the integrity and the kept files at the end of a report. */
final class DamageCodec {
    private DamageCodec() {}

    static void write(ByteWriter out, NodeReport report) {
        Integrity integrity = report.integrity();
        out.varint(integrity.lastCheckMillis());
        out.varint(integrity.repairedElements());
        out.varint(integrity.repairedFiles());
        out.varint(integrity.damagedFiles());
        out.string(Printable.message(integrity.firstDamage()));
        out.varint(integrity.missingElements());
        out.varint(integrity.lostElements());
        out.varint(integrity.lost().size());
        for (Integrity.Element element : integrity.lost()) {
            out.string(element.queue());
            out.varint(element.sequence());
        }
        out.varint(integrity.unasked().size());
        integrity.unasked().forEach(out::string);
        out.string(Printable.message(integrity.unrepairable()));
        out.varint(report.keptFiles().size());
        for (KeptFiles kept : report.keptFiles()) {
            out.string(kept.directory());
            out.string(kept.awaited().name());
        }
    }

    static Integrity integrity(ByteReader in) {
        return new Integrity(
                in.varint(),
                in.varint(),
                in.varint(),
                in.varint(),
                in.string(),
                in.varint(),
                in.varint(),
                in.list(in.varint(), each -> new Integrity.Element(each.string(), each.varint())),
                in.list(in.varint(), ByteReader::string),
                in.string());
    }

    static List<KeptFiles> keptFiles(ByteReader in) {
        return in.list(in.varint(), each -> new KeptFiles(each.string(), KeptFiles.Awaited.valueOf(each.string())));
    }
}
