package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes responses. As a last resort, it replaces one that cannot be sent with an error for its call, so that the node keeps serving [R7]. */
public final class ResponseEncoder {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseEncoder.class);

    /** More than the transport adds to a body. */
    private static final int FRAMING_BYTES = 128;

    private ResponseEncoder() {}

    public static byte[] encode(Response response, SizeLimits limits) {
        String problem;
        try {
            byte[] body = ClientCodec.encode(response);
            if (body.length + FRAMING_BYTES <= limits.frameBytes()) {
                return body;
            }
            problem = "it has " + body.length + " bytes, and a frame is limited to " + limits.frameBytes();
        } catch (IllegalArgumentException e) {
            problem = String.valueOf(e.getMessage());
        }
        LOG.error(
                "event=response_not_sent type={} reason=\"{}\"; only its call fails",
                response.getClass().getSimpleName(),
                problem);
        return ClientCodec.encode(failure(response, problem));
    }

    /** A write has been applied, so its caller must not see it as not executed [S4]. */
    private static Response failure(Response response, String problem) {
        return switch (response) {
            case Response.Answered answered -> {
                String message =
                        "the leader cannot send the answer: " + problem + ". Request less, or call on the leader";
                yield new Response.Answered(
                        answered.read(), new Answer.Failed(Result.Reason.BAD_COMMAND, message), List.of());
            }
            case Response.Executed executed -> new Response.Settled(executed.session(), executed.sequence());
            case Response.Abridged abridged -> failure(abridged.response(), problem);
            case Response.Part part -> new Response.Settled(part.session(), part.sequence());
            // A result of this size is alone in its response.
            case Response.Results results -> new Response.Settled(results.session(), results.first());
            case Response.Opened _,
                    Response.Unreadable _,
                    Response.ReadEmpty _,
                    Response.Settled _,
                    Response.Gap _,
                    Response.SessionUnknown _,
                    Response.NotExecuted _,
                    Response.NotAnswered _,
                    Response.Wake _ ->
                throw new IllegalStateException("cannot send " + response.getClass() + ": " + problem);
        };
    }

    /** Whether a response has elements or values. Those without may overtake it [R8]. */
    public static boolean hasData(Response response) {
        return switch (response) {
            case Response.Executed executed -> !executed.bodies().isEmpty();
            case Response.Answered _, Response.Part _ -> true;
            case Response.Abridged _ -> true; // it must not overtake the earlier parts of its result
            case Response.Results _,
                    Response.Opened _,
                    Response.Unreadable _,
                    Response.ReadEmpty _,
                    Response.Settled _,
                    Response.Gap _,
                    Response.SessionUnknown _,
                    Response.NotExecuted _,
                    Response.NotAnswered _,
                    Response.Wake _ -> false;
        };
    }
}
