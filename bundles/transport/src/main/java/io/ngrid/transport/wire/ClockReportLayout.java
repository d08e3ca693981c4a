package io.ngrid.transport.wire;

import io.ngrid.spi.message.ClockReport;

final class ClockReportLayout implements Layout<ClockReport> {
    @Override
    public void write(ClockReport value, BodyWriter out) {
        out.u8(1)
                .varint(value.epoch())
                .varint(value.measured())
                .varint(value.syncedEpoch())
                .varint(value.timeline())
                .varint(value.estimate())
                .bool(value.running());
    }

    @Override
    public ClockReport read(BodyReader in) {
        in.version();
        return new ClockReport(in.epoch(), time(in), in.epoch(), in.epoch(), time(in), in.bool());
    }

    private static long time(BodyReader in) {
        long time = in.number();
        if (time > ClockReport.MAX_TIME) {
            throw new FrameException("a log time is " + time + ", expected 0 to " + ClockReport.MAX_TIME);
        }
        return time;
    }
}
